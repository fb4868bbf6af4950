// Uses the built site as a reader does. `make site-test` runs it.
"use strict";

const assert = require("node:assert/strict");
const fs = require("node:fs");
const http = require("node:http");
const path = require("node:path");
const { after, before, test } = require("node:test");
const { chromium } = require("playwright-core");

const root = "bin/site";
const prefix = "/ddsctl/"; // GitHub Pages serves a project below its name
const devices = { laptop: [1366, 768], phone: [390, 844] };
const types = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".svg": "image/svg+xml", ".png": "image/png" };

function serve(request, response) {
  const name = path.join(root, new URL(request.url, "http://site").pathname.slice(prefix.length) || "index.html");
  fs.readFile(name, (error, content) => {
    response.writeHead(error ? 404 : 200, { "Content-Type": types[path.extname(name)] ?? "application/octet-stream" });
    response.end(content);
  });
}

function pagesIn(folder) {
  return fs.readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const name = path.join(folder, entry.name);
    return entry.isDirectory() ? pagesIn(name) : name.endsWith(".html") && entry.name !== "404.html" ? [name] : [];
  });
}

const guidesOfLabs = () => pagesIn(path.join(root, "labs")).filter((name) => name.endsWith("guide.html"));

const server = http.createServer(serve);
let browser;

before(async () => {
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
});

after(async () => {
  await browser.close();
  server.close();
});

// open returns a page of a size. The test fails if it asks another host, misses a file, or has an error in a script.
async function open(t, width, height) {
  const base = `http://127.0.0.1:${server.address().port}${prefix}`;
  const page = await browser.newPage({ viewport: { width, height }, baseURL: base });
  const problems = [];
  await page.route((url) => !url.href.startsWith(base), (route) => {
    problems.push(`asks for ${route.request().url()}`);
    return route.abort();
  });
  page.on("response", (r) => r.status() >= 400 && problems.push(`misses ${r.url()}`));
  page.on("pageerror", (error) => problems.push(String(error)));
  t.after(async () => {
    await page.close();
    assert.deepEqual(problems, []);
  });
  return page;
}

async function assertAccessible(page) {
  await page.addScriptTag({ path: require.resolve("axe-core/axe.min.js") });
  const { violations } = await page.evaluate("axe.run({ runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'] })");
  assert.deepEqual(violations.map((v) => `${page.url()}: ${v.id}: ${v.nodes[0].html}: ${v.nodes[0].failureSummary}`), []);
}

async function assertInView(page, part) {
  const box = await part.boundingBox();
  assert.ok(box.y >= 0 && box.y + box.height <= page.viewportSize().height + 1, `out of view: ${await part.innerText()}`);
}

// waitForQuestion waits until the player of a lab's page shows the picture for its question.
async function waitForQuestion(page) {
  await page.locator(".run .ap-term", { hasText: "ddsctl" }).waitFor();
}

// assertHoldsAMoment checks that a player ends with the sentence of one of a lab's moments, as its golden frames have it.
async function assertHoldsAMoment(frame, lab) {
  const sentences = fs.readFileSync(`testdata/recordings/${lab}.txt`, "utf8").match(/^▶ [^\n]*/gm);
  const text = await frame.innerText();
  assert.ok(sentences.some((sentence) => withoutSpace(text).includes(withoutSpace(sentence))), text);
}

const withoutSpace = (text) => text.replace(/\s/g, "");

test("every page fits a phone, meets WCAG AA, has its own preview, and has links that lead somewhere", async (t) => {
  const page = await open(t, ...devices.phone);
  const described = new Map();
  const meta = (name) => page.locator(`meta[property="${name}"], meta[name="${name}"]`).getAttribute("content");
  for (const name of pagesIn(root)) {
    await page.goto(path.relative(root, name));
    assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), `${name} is too wide`);
    for (const link of await page.evaluate("[...document.links].filter(a => a.host == location.host).map(a => a.pathname)")) {
      assert.ok(fs.existsSync(path.join(root, link.slice(prefix.length))), `${name} links to ${link}`);
    }
    const description = await meta("description");
    assert.ok(description.length >= 20, `${name} is described as "${description}"`);
    assert.equal(await meta("og:description"), description);
    assert.equal(described.get(description), undefined, `${name} has the description of another page`);
    described.set(description, name);
    const image = path.join(root, new URL(await meta("og:image")).pathname.slice(prefix.length));
    assert.ok(fs.existsSync(image), `${name} has the preview ${image}`);
    assert.ok(!name.endsWith("guide.html") || path.dirname(image) === path.dirname(name), `${name} has another lab's preview`);
    await assertAccessible(page);
  }
});

for (const [device, size] of Object.entries(devices)) {
  test(`on a ${device}, every lab asks, plays up to its moment, and then plays its cure`, { concurrency: 5 }, async (t) => {
    const guides = guidesOfLabs();
    assert.equal(guides.length, fs.readdirSync("testdata/recordings").filter((name) => /^[^.]+\.txt$/.test(name)).length);
    await Promise.all(guides.map((name) => t.test(name, async (t) => {
      const lab = path.basename(path.dirname(name));
      const page = await open(t, ...size);
      const picture = (state) => page.screenshot({ path: `bin/site-pictures/${device}/${lab}-${state}.png` });
      const frame = page.locator(".run .ap-term");
      const question = page.locator(".run-question");
      await page.goto(path.relative(root, name));

      await waitForQuestion(page);
      await page.locator(".run").evaluate((run) => run.scrollIntoView());
      await picture("question");
      const rows = (await frame.innerText()).split("\n").filter((row) => /\w/.test(row));
      assert.ok(rows.length >= 3, `the picture of the question is empty: ${rows}`);
      assert.doesNotMatch(rows.join("\n"), /^▶/m, "the picture of the question has the result");
      assert.ok(await page.locator(".run-result").isHidden());
      await assertInView(page, frame);
      await assertInView(page, question);

      await question.locator("input, .run-choice").first().focus();
      if (await question.locator("input").count() > 0) {
        await page.keyboard.type("1");
      }
      await page.keyboard.press("Enter");
      await page.locator(".run-guess").waitFor({ timeout: 120_000 });
      await picture("moment");
      await assertHoldsAMoment(frame, lab);
      await assertInView(page, frame);
      assert.match(await page.locator(".run-result").innerText(), /The whole run measured|The right answer is/);

      const fix = page.getByRole("button", { name: "Now fix it" });
      assert.equal(await fix.count() === 1, fs.existsSync(path.join(path.dirname(name), "cure.cast")));
      if (await fix.count() === 1) {
        await fix.click();
        const cured = page.locator(".cure .ap-term");
        await cured.filter({ hasText: "held" }).waitFor({ timeout: 120_000 });
        await picture("cure");
        await assertHoldsAMoment(cured, lab);
        await assertInView(page, cured);
        assert.notEqual(await cured.innerText(), await frame.innerText());
      }
    })));
  });
}

for (const [lab, guess, verdict, remark] of [
  ["ch03-ambassadors/sharded-redis", "33", "✗ Too low. You answered: 33 %", /the product that everyone wants/],
  ["ch03-ambassadors/sharded-redis", "44", "✓ Right. You answered: 44 %", null],
  ["ch03-ambassadors/sharded-redis", "50", "✓ Close. You answered: 50 %", null],
  ["ch03-ambassadors/sharded-redis", "100", "✗ Too high. You answered: 100 %", /a separate connection to each shard/],
  ["ch04-adapters/mysql-health", "[data-right]", "✓ Right.", null],
  ["ch04-adapters/mysql-health", ".run-choice:not([data-right])", "✗ Wrong.", /\w/],
]) {
  test(`in ${lab}, the guess ${guess} gets "${verdict}"`, async (t) => {
    const page = await open(t, ...devices.laptop);
    await page.emulateMedia({ colorScheme: remark ? "light" : "dark" });
    await page.goto(`labs/${lab}/guide.html`);
    await waitForQuestion(page);
    await assertAccessible(page);
    if (/^\d/.test(guess)) {
      await page.getByLabel("Your guess").fill(guess);
      await page.getByRole("button", { name: "Show me" }).click();
    } else {
      await page.locator(guess).first().click();
    }
    assert.ok(await page.locator(".run-result").isHidden(), "the result must wait for the moment");
    await page.locator(".run-guess", { hasText: verdict }).waitFor();
    assert.match(await page.locator(".run-question:visible").innerText(), /\?\s*$/, "the question stays, without its form");
    assert.match((await page.locator("[data-mistake]:visible").allInnerTexts()).join(""), remark ?? /^$/);
    await assertAccessible(page);
  });
}

for (const [device, size] of Object.entries(devices)) {
  test(`on a ${device}, a search finds a lab by its explanation, and its page leads on`, async (t) => {
    const page = await open(t, ...size);
    await page.goto("");
    await page.locator("header .md-search__button:visible, header label[for=__search]:visible").first().click();
    await page.getByPlaceholder("Search").pressSequentially("MapReduce", { delay: 30 });
    await page.locator("a[href*='reduce-count/guide']:has(mark)").first().click();
    await page.waitForURL(/reduce-count/);
    await page.goto("labs/ch03-ambassadors/sharded-redis/guide.html");
    for (const [heading, result] of [["#a-shard-dies", "ERR Host is down"], ["#why", "Errors or misses."]]) {
      const folded = page.locator(`${heading} ~ details`).first();
      assert.ok(await folded.getByText(result).first().isHidden(), `${result} is not folded`);
      await folded.locator("summary").click();
      await folded.getByText(result).first().waitFor();
    }
    await page.locator("#next-lab + p a").click();
    await page.getByRole("link", { name: "Install ddsctl" }).click();
    await page.locator("code:has-text('git clone')").waitFor();
  });
}

for (const [device, [width, height]] of Object.entries(devices)) {
  test(`on a ${device}, the home page plays a run, and leads to a lab and to the installation`, async (t) => {
    const page = await open(t, width, height);
    await page.goto("");
    const run = page.locator(".home-run");
    await run.filter({ hasText: "What percentage" }).waitFor();
    await page.screenshot({ path: `bin/site-pictures/${device}-home-question.png` });
    for (const text of ["Your guess: 33 %", "kill redis-2", "33 % is too low"]) {
      await run.filter({ hasText: text }).waitFor();
    }
    await page.screenshot({ path: `bin/site-pictures/${device}-home.png` });
    await assertInView(page, run.locator(".ap-term"));
    const follow = async (name) => {
      await page.goto("");
      const link = page.locator("article").getByRole("link", { name, exact: true });
      await assertInView(page, link);
      await link.click();
    };
    await follow("Watch a lab break");
    await waitForQuestion(page);
    await page.screenshot({ path: `bin/site-pictures/${device}-invited.png` });
    assert.doesNotMatch(page.url(), /sharded-redis/);
    await assertInView(page, page.locator(".run"));
    await follow("Install");
    await page.locator("code:has-text('git clone')").waitFor();
    await page.screenshot({ path: `bin/site-pictures/${device}-install.png` });
  });

  test(`on a ${device}, the list of labs is a gallery, whose pictures lead to the labs`, async (t) => {
    const page = await open(t, width, height);
    await page.goto("docs/labs.html");
    const pictures = page.locator(".gallery a img");
    assert.equal(await pictures.count(), guidesOfLabs().length);
    await pictures.nth(4).evaluate((image) => image.scrollIntoView({ block: "center" }));
    await page.waitForFunction((image) => image.naturalWidth > 0, await pictures.nth(4).elementHandle());
    await page.screenshot({ path: `bin/site-pictures/${device}-gallery.png` });
    await pictures.nth(4).click();
    await waitForQuestion(page);
  });
}

for (const [fate, answer] of [
  ["takes long to load", (route) => setTimeout(() => route.continue(), 4000)],
  ["cannot be loaded", (route) => route.abort()],
]) {
  test(`a guess gets its result although the run ${fate}`, async (t) => {
    const page = await open(t, ...devices.phone);
    await page.route("**/*.cast", answer);
    await page.goto("labs/ch03-ambassadors/sharded-redis/guide.html");
    await page.getByLabel("Your guess").fill("44");
    await page.keyboard.press("Enter");
    await page.locator(".run-guess", { hasText: "✓ Right." }).waitFor();
    assert.match(await page.locator(".run .run-player").innerText(), /dead shard|could not be loaded/);
  });
}

test("a copy button copies neither the prompt nor the output", async (t) => {
  const page = await open(t, 1280, 900);
  await page.context().grantPermissions(["clipboard-read"]);
  for (const [name, shown, copied] of [
    ["docs/troubleshooting.html", "$ ddsctl doctor", /^ddsctl doctor$/],
    ["docs/learning.html", "$ ddsctl lab init", /^ddsctl lab init .*\nddsctl lab lint .*$/],
    ["docs/install.html", "git clone", /^git clone .*\ncd ddsctl$/],
  ]) {
    await page.goto(name);
    await page.locator("pre", { hasText: shown }).getByRole("button").click();
    assert.match(await page.evaluate("navigator.clipboard.readText()"), copied);
  }
});

test("the page for a wrong address finds its styles and the way home", async (t) => {
  const page = await open(t, 1280, 900);
  await page.goto("404.html");
  await page.getByRole("link", { name: "Home", exact: true }).click();
  await page.locator(".home-run").waitFor();
});

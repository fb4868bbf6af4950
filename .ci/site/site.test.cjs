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
const devices = { laptop: [1280, 900], phone: [390, 844] };
const types = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".svg": "image/svg+xml" };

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

// playToQuestion starts the run of a lab's page, and waits until it asks.
async function playToQuestion(page) {
  await page.locator(".run-player .ap-overlay-start").click();
  await page.locator(".run-question").waitFor();
}

// sentenceOf returns the beginning of the sentence of a lab's main moment, as its golden frame has it.
function sentenceOf(lab) {
  const frame = fs.readFileSync(`testdata/recordings/${lab}.txt`, "utf8").split("# At the main moment")[1].split("\n# ")[0];
  return frame.match(/^▶ .*/gm).at(-1);
}

const withoutSpace = (text) => text.replace(/\s/g, "");

test("every page fits a phone and meets WCAG AA, and its links lead somewhere", async (t) => {
  const page = await open(t, ...devices.phone);
  for (const name of pagesIn(root)) {
    await page.goto(path.relative(root, name));
    assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), `${name} is too wide`);
    for (const link of await page.evaluate("[...document.links].filter(a => a.host == location.host).map(a => a.pathname)")) {
      assert.ok(fs.existsSync(path.join(root, link.slice(prefix.length))), `${name} links to ${link}`);
    }
    await assertAccessible(page);
  }
});

for (const [device, size] of Object.entries(devices)) {
  test(`on a ${device}, the run of every lab stops, asks, and ends at its moment`, { concurrency: 5 }, async (t) => {
    const guides = pagesIn(path.join(root, "labs")).filter((name) => name.endsWith("guide.html"));
    assert.equal(guides.length, fs.readdirSync("testdata/recordings").filter((name) => /^[^.]+\.txt$/.test(name)).length);
    await Promise.all(guides.map((name) => t.test(name, async (t) => {
      const lab = path.basename(path.dirname(name));
      const page = await open(t, ...size);
      const picture = (state) => page.screenshot({ path: `bin/site-pictures/${device}/${lab}-${state}.png` });
      const frame = page.locator(".run-player .ap-term");
      const question = page.locator(".run-question");
      await page.goto(path.relative(root, name));

      await playToQuestion(page);
      await picture("question");
      const rows = (await frame.innerText()).split("\n").filter((row) => /\w/.test(row));
      assert.ok(rows.length >= 3, `the frame at the stop is empty: ${rows}`);
      assert.ok(!withoutSpace(rows.join("")).includes(withoutSpace(sentenceOf(lab))), "the stop gives the result away");
      await assertInView(page, question);
      assert.equal(await question.locator(":focus").count(), 1);

      if (await question.locator("input").count() > 0) {
        await page.keyboard.type("1");
      }
      await page.keyboard.press("Enter");
      await page.locator(".run-guess").waitFor({ timeout: 120_000 });
      await picture("moment");
      assert.ok(withoutSpace(await frame.innerText()).includes(withoutSpace(sentenceOf(lab))), await frame.innerText());
      await assertInView(page, frame);
      assert.match(await page.locator(".run-result").innerText(), /This run measured|The right answer is/);
    })));
  });
}

for (const [lab, guess, verdict, remark] of [
  ["ch03-ambassadors/sharded-redis", "33", "✗ Too low. You answered: 33 %", /all keys are requested equally often/],
  ["ch03-ambassadors/sharded-redis", "44", "✓ Right. You answered: 44 %", null],
  ["ch03-ambassadors/sharded-redis", "100", "✗ Too high. You answered: 100 %", /a separate connection to each shard/],
  ["ch04-adapters/mysql-health", "[data-right]", "✓ Right.", null],
  ["ch04-adapters/mysql-health", ".run-choice:not([data-right])", "✗ Wrong.", /\w/],
]) {
  test(`in ${lab}, the guess ${guess} gets "${verdict}"`, async (t) => {
    const page = await open(t, ...devices.laptop);
    await page.emulateMedia({ colorScheme: remark ? "light" : "dark" });
    await page.goto(`labs/${lab}/guide.html`);
    await playToQuestion(page);
    await assertAccessible(page);
    if (/^\d/.test(guess)) {
      await page.getByLabel("Your guess").fill(guess);
      await page.getByRole("button", { name: "Show me" }).click();
    } else {
      await page.locator(guess).first().click();
    }
    assert.ok(await page.locator(".run-result").isHidden(), "the result must wait for the moment");
    await page.locator(".run-guess", { hasText: verdict }).waitFor();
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
    const [clock] = (await run.filter({ hasText: "replay" }).innerText()).match(/replay [\d:]+/);
    await run.filter({ hasText: "replay", hasNotText: clock }).waitFor();
    await page.screenshot({ path: `bin/site-pictures/${device}-home.png` });
    for (const [name, content] of [["Watch a lab break", ".run-player"], ["Install", "code:has-text('git clone')"]]) {
      await page.goto("");
      const link = page.locator("article").getByRole("link", { name, exact: true });
      const box = await link.boundingBox();
      assert.ok(box.y + box.height <= height, `${name} is not on the first screen`);
      await link.click();
      await page.locator(content).waitFor();
    }
    await page.screenshot({ path: `bin/site-pictures/${device}-install.png` });
  });
}

test("a run that takes long to load can be started", async (t) => {
  const page = await open(t, ...devices.phone);
  await page.route("**/*.cast", (route) => setTimeout(() => route.continue(), 4000));
  const loaded = page.waitForResponse("**/*.cast");
  await page.goto("labs/ch03-ambassadors/sharded-redis/guide.html");
  await loaded;
  await playToQuestion(page);
  await assertInView(page, page.locator(".run-question"));
});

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

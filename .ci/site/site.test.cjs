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
const schemes = { light: "default", dark: "slate" };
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
  page.setDefaultTimeout(180_000); // it only ends a failed test, also on a busy machine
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

// replayState is the part of the dashboard's header that stays at every width.
const replayState = "▸";

// waitForQuestion waits until the player of a lab's page shows the picture for its question.
async function waitForQuestion(page) {
  await page.locator(".run .ap-term", { hasText: replayState }).waitFor();
}

// cardOf matches the sentence of one of a lab's cards, as its golden frames have it. The sign before that sentence is
// not enough, because the topology's arrows end with it too.
function cardOf(lab) {
  const sentences = fs.readFileSync(`testdata/recordings/${lab}.txt`, "utf8").match(/^▶ [^\n]*/gm);
  const withAnySpace = (sentence) => [...withoutSpace(sentence)].map(RegExp.escape).join("\\s*");
  return new RegExp(sentences.map(withAnySpace).join("|"));
}

async function assertShowsACard(frame, lab) {
  assert.match(await frame.innerText(), cardOf(lab));
}

// answer submits a right or a wrong answer to a question.
async function answer(question, right) {
  const input = question.locator("input");
  if (await input.count() === 0) {
    await question.locator(right ? "[data-right]" : ".run-choice:not([data-right])").first().click();
    return;
  }
  const { rightFrom, rightTo, high } = await input.evaluate(({ dataset }) => ({ ...dataset }));
  await input.fill(String(right ? (Number(rightFrom) + Number(rightTo)) / 2 : Number(high) + 1));
  await input.press("Enter");
}

// skipToResult presses the button without asking whether it is still there, because a short run ends by itself.
async function skipToResult(scene) {
  await scene.locator(".run-skip:visible, .run-result:visible").waitFor();
  await scene.locator(".run-skip").dispatchEvent("click");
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
  test(`on a ${device}, every lab asks, plays up to its result card, and then plays its cure`, { concurrency: 5 }, async (t) => {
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
      assert.doesNotMatch(await frame.innerText(), cardOf(lab), "the picture of the question has the result");
      assert.ok(await page.locator(".run-result").isHidden());
      await assertInView(page, frame);
      await assertInView(page, question);

      await question.locator("input, .run-choice").first().focus();
      if (await question.locator("input").count() > 0) {
        await page.keyboard.type("1");
      }
      await page.keyboard.press("Enter");
      await page.locator(".run-guess").waitFor();
      await picture("moment");
      await assertShowsACard(frame, lab);
      for (const part of [frame, question, page.locator(".run-guess")]) {
        await assertInView(page, part);
      }
      assert.match(await page.locator(".run-result").innerText(), /The lab measured|The right answer is/);
      if (await question.locator("input").count() > 0) {
        const [, measured] = (await page.locator(".run-result").innerText()).match(/The lab measured (.*)\./);
        assert.match(withoutSpace(await frame.innerText()), /yourprediction:1\D/);
        assert.ok(withoutSpace(await frame.innerText()).includes(withoutSpace(`measured: ${measured}`)));
      }

      const fix = page.getByRole("button", { name: "Now fix it" });
      assert.equal(await fix.count() === 1, fs.existsSync(path.join(path.dirname(name), "cure.cast")));
      if (await fix.count() === 1) {
        await fix.click();
        const cured = page.locator(".cure .ap-term");
        await cured.filter({ hasText: cardOf(lab) }).waitFor();
        await picture("cure");
        await assertShowsACard(cured, lab);
        await assertInView(page, cured);
        assert.notEqual(await cured.innerText(), await frame.innerText());
      }
    })));
  });
}

for (const [lab, guess, verdict, remark] of [
  ["ch03-ambassadors/sharded-redis", "33", "✗ Too low. You answered: 33 %", /the product that everyone wants/],
  ["ch03-ambassadors/sharded-redis", "data-right-to", "✓ Right.", null],
  ["ch03-ambassadors/sharded-redis", "data-high", "✓ Close.", null],
  ["ch03-ambassadors/sharded-redis", "100", "✗ Too high. You answered: 100 %", /The other two shards keep working/],
  ["ch04-adapters/mysql-health", "[data-right]", "✓ Right.", null],
  ["ch04-adapters/mysql-health", ".run-choice:not([data-right])", "✗ Wrong.", /\w/],
]) {
  test(`in ${lab}, the guess ${guess} gets "${verdict}"`, async (t) => {
    const page = await open(t, ...devices.laptop);
    await page.emulateMedia({ colorScheme: remark ? "light" : "dark" });
    await page.goto(`labs/${lab}/guide.html`);
    await waitForQuestion(page);
    await assertAccessible(page);
    const input = page.getByLabel("Your guess");
    if (await input.count() > 0) {
      await input.fill(await input.getAttribute(guess) ?? guess);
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
    await page.getByRole("banner").getByRole("button", { name: "Search" }).click();
    await page.getByPlaceholder("Search").pressSequentially("MapReduce", { delay: 30 });
    await page.locator("a[href*='reduce-count/guide']:has(mark)").first().click();
    await page.waitForURL(/reduce-count/);
    await page.goto("labs/ch03-ambassadors/sharded-redis/guide.html");
    for (const [heading, result] of [["#a-shard-dies", "ERR Host is down"], ["#why", "Errors or empty reads."]]) {
      const folded = page.locator(`${heading} ~ details`).first();
      assert.ok(await folded.getByText(result).first().isHidden(), `${result} is not folded`);
      await folded.locator("summary").click();
      await folded.getByText(result).first().waitFor();
    }
    await page.locator("#next-lab + p a").click();
    await page.getByRole("link", { name: "Install ddsctl" }).click();
    await page.locator("pre code:has-text('sudo make setup')").waitFor();
  });
}

for (const [device, [width, height]] of Object.entries(devices)) {
  test(`on a ${device}, the home page leads through the short path, and keeps the score`, async (t) => {
    const page = await open(t, width, height);
    await page.emulateMedia({ colorScheme: device === "phone" ? "dark" : "light" });
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    const picture = (name) => page.screenshot({ path: `bin/site-pictures/${device}-home-${name}.png` });
    const step = page.locator(".tour-step:visible");
    const [frame, question, verdict] = [".run .ap-term", ".run-question", ".run-guess"].map((part) => step.locator(part));
    const shortPath = [...fs.readFileSync("docs/labs.md", "utf8").matchAll(/^- \*\*\[([\w-]+)\]/gm)].map((found) => found[1]);
    const tour = [...new Set(["sharded-redis", ...shortPath])];
    await page.goto("");
    let points = 0;
    for (const [i, lab] of tour.entries()) {
      await frame.filter({ hasText: lab }).waitFor();
      await picture(`${i + 1}-question`);
      await assertInView(page, frame);
      await assertInView(page, question);
      const asked = await question.locator("p").first().innerText();
      const right = i % 3 !== 0;
      await answer(question, right);
      points += Number(right);
      if (i > 0) {
        await skipToResult(step);
      }
      await verdict.filter({ hasText: right ? "✓ Right." : "✗" }).waitFor();
      await frame.filter({ hasText: cardOf(lab) }).waitFor();
      await picture(`${i + 1}-verdict`);
      await assertShowsACard(frame, lab);
      assert.equal((await question.innerText()).trim(), asked);
      for (const part of [frame, question, verdict]) {
        await assertInView(page, part);
      }
      assert.equal(await page.locator(".tour-score").innerText(), `Score: ${points} of ${i + 1}`);
      assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), "the page is too wide");
      if (i === 0) {
        await assertAccessible(page);
        await step.getByRole("button", { name: "Now fix it" }).click();
        await step.locator(".cure .ap-term", { hasText: "the control" }).waitFor();
        await picture("cure");
      }
      await step.getByRole("button", { name: i + 1 < tour.length ? "Next question" : "See your score" }).click();
    }
    const total = page.getByText(`You got ${points} of ${tour.length}.`);
    await assertInView(page, total);
    await picture("score");
    await assertAccessible(page);
    await page.getByRole("button", { name: "Copy your score" }).click();
    await page.getByRole("button", { name: "Copied" }).waitFor();
    assert.match(await page.evaluate("navigator.clipboard.readText()"), new RegExp(`${points} of ${tour.length}\n🟥🟩🟩🟥.*\nhttp.*${prefix}$`));

    await page.locator(".tour-end li a").first().click();
    await page.waitForURL(/sharded-redis/);
    await page.goBack();
    await total.waitFor();
    await page.getByRole("button", { name: "Play again" }).click();
    await frame.filter({ hasText: tour[0] }).waitFor();
    assert.equal(await page.locator(".tour-score").innerText(), "");
    await page.locator("article").getByRole("link", { name: "Install", exact: true }).click();
    await page.waitForURL(/install/);
  });

  test(`on a ${device}, a card of the gallery has its question above a legible picture, and leads to its scene`, async (t) => {
    const page = await open(t, width, height);
    await page.goto("docs/labs.html");
    const cards = await page.locator(".card").evaluateAll((all) => all.map((card) => {
      const [title, image] = ["h3 a", "img"].map((part) => card.querySelector(part));
      const box = image.getBoundingClientRect();
      const letters = 20 * box.width / image.getAttribute("width"); // they are drawn with 20 pixels
      return { title: title.textContent, above: title.getBoundingClientRect().bottom <= box.top, letters };
    }));
    assert.equal(cards.length, guidesOfLabs().length);
    assert.deepEqual(cards.filter((card) => !card.title.endsWith("?") || !card.above || card.letters < 10), []);
    const card = page.locator(".card").nth(5);
    await card.evaluate((element) => element.scrollIntoView({ block: "center" }));
    await page.waitForFunction((image) => image.naturalWidth > 0, await card.locator("img").elementHandle());
    const picture = (name) => page.screenshot({ path: `bin/site-pictures/${device}-gallery-${name}.png`, animations: "disabled" });
    await picture("light");
    await page.getByTitle("Switch to dark").click();
    await page.locator(`body[data-md-color-scheme=${schemes.dark}]`).waitFor();
    await picture("dark");
    await assertAccessible(page);
    await card.click();
    await waitForQuestion(page);
    assert.ok((await page.locator(".run-question").textContent()).includes(cards[5].title));
    await assertInView(page, page.locator(".run-question"));
  });

  test(`on a ${device}, the site has its logo, a link to the source, and a switch for light and dark`, async (t) => {
    const page = await open(t, width, height);
    const shows = (scheme) => page.locator(`body[data-md-color-scheme=${schemes[scheme]}]`).waitFor();
    await page.goto("");
    await page.getByTitle("Switch to dark").click();
    await shows("dark");
    await page.goto("docs/install.html");
    await shows("dark");
    await page.locator(".md-option").first().focus();
    await page.keyboard.press("Enter");
    await shows("light");
    if (device === "phone") {
      await page.getByRole("banner").getByRole("button", { name: "Navigation" }).click();
    }
    const source = page.locator(".site-source:visible").first();
    await source.click({ trial: true });
    assert.equal(await source.getAttribute("href"), `https://${fs.readFileSync("go.mod", "utf8").match(/^module (.*)/m)[1]}`);
    assert.ok(await page.locator(".md-logo img[src$='logo.svg']:visible").first().evaluate((logo) => logo.naturalWidth > 0));
  });
}

for (const [fate, respond] of [
  ["takes long to load", (route) => setTimeout(() => route.continue(), 4000)],
  ["cannot be loaded", (route) => route.abort()],
]) {
  test(`a guess gets its result although the run ${fate}`, async (t) => {
    const page = await open(t, ...devices.phone);
    await page.route("**/*.cast", respond);
    await page.goto("labs/ch03-ambassadors/sharded-redis/guide.html");
    await answer(page.locator(".run-question"), true);
    await page.locator(".run-guess", { hasText: "✓ Right." }).waitFor();
    assert.match(await page.locator(".run .run-player").innerText(), /dead shard|could not be loaded/);
  });
}

test("on a small phone, each guide has its whole diagram, a link to its pattern, and its folded pictures", async (t) => {
  const page = await open(t, 360, 740);
  for (const name of guidesOfLabs()) {
    await page.goto(path.relative(root, name));
    const cutOff = await page.locator("pre.diagram > code").evaluateAll((all) => all.filter((code) => code.scrollWidth > code.clientWidth).length);
    assert.equal(cutOff, 0, `${name} has a diagram that is cut off`);
    assert.ok(await page.locator("#the-pattern-measured ~ p a[href*='patterns.html#']").first().isVisible(), name);
    const folded = page.locator("#the-pattern-measured ~ details").first();
    const picture = folded.locator("img[src*='patterns/']").first();
    assert.ok(await picture.isHidden(), `${name} gives its figures away`);
    await folded.locator("summary").click();
    await page.waitForFunction((image) => image.naturalWidth > 0, await picture.elementHandle());
  }
  await page.goto("labs/ch16-common-failures/retry-storm/guide.html");
  assert.ok(await page.locator("pre.diagram").count() > 0);
});

/* global document, innerWidth, getComputedStyle */

// tableProblems runs in a page. It returns the cells that are off the screen, that have lost their heading, or that
// break a word of code although the page has room for it.
function tableProblems() {
  const problems = [];
  for (const cell of document.querySelectorAll(".md-content td:not(:empty)")) {
    const report = (problem) => problems.push(`${problem}: ${cell.textContent.slice(0, 40)}`);
    const table = cell.closest("table");
    const content = document.createRange();
    content.selectNodeContents(cell);
    if ([cell, content].some((part) => part.getBoundingClientRect().right > innerWidth)) {
      report("off the screen");
    }

    const heading = table.rows[0].cells[cell.cellIndex];
    const label = getComputedStyle(cell, "::before").content.replaceAll("\\", "");
    if (!heading.checkVisibility() && !label.includes(heading.textContent)) {
      report("no heading");
    }

    for (const { firstChild: text } of cell.querySelectorAll("code")) {
      for (const word of text.textContent.matchAll(/\b\w{2,20}\b/g)) {
        content.setStart(text, word.index);
        content.setEnd(text, word.index + word[0].length);
        if (content.getClientRects().length > 1 && cell.offsetWidth < table.offsetWidth / 2) {
          report(`${word[0]} is broken`);
        }
      }
    }
  }
  return problems;
}

test("on a small phone, every table fits the screen, and on a laptop it keeps its columns", async (t) => {
  const page = await open(t, 360, 740);
  const names = pagesIn(root).filter((name) => fs.readFileSync(name, "utf8").includes("<table"));
  assert.ok(names.length > 0);
  const problems = [];
  const rendered = () => page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))");
  for (const name of names) {
    await page.setViewportSize({ width: 360, height: 740 });
    await page.goto(path.relative(root, name));
    await page.locator(".md-content details").evaluateAll((all) => all.forEach((folded) => folded.open = true));
    await rendered();
    problems.push(...(await page.evaluate(tableProblems)).map((problem) => `${name}: ${problem}`));

    await page.setViewportSize({ width: devices.laptop[0], height: devices.laptop[1] });
    await rendered();
    const hidden = await page.locator(".md-content thead:not(:visible)").allTextContents();
    problems.push(...hidden.map((headings) => `${name}: no columns on a laptop: ${headings}`));
  }
  assert.deepEqual(problems, []);
});

test("a copy button copies neither the prompt nor the output", async (t) => {
  const page = await open(t, 1280, 900);
  await page.context().grantPermissions(["clipboard-read"]);
  for (const [name, shown, copied] of [
    ["docs/troubleshooting.html", "$ ddsctl doctor", /^ddsctl doctor$/],
    ["docs/exercises.html", "$ ddsctl lab init", /^ddsctl lab init .*\nddsctl lab lint .*$/],
    ["docs/install.html", "sudo make setup", /^sudo make setup\nsudo usermod .*$/],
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
  await page.locator(".tour").waitFor();
});

// Plays sharded-redis as a lecturer and a student do, with the live lab and without an engine. Then it
// tries the slips of a lecture hall: restarts, stray keys, double clicks and slow networks.
"use strict";

const assert = require("node:assert/strict");
const { execFileSync, spawn } = require("node:child_process");
const { once } = require("node:events");
const fs = require("node:fs");
const http = require("node:http");
const os = require("node:os");
const { test } = require("node:test");
const { chromium } = require("playwright-core");

const pictures = "bin/lecture-pictures";

const noEngine = `--host 'unix://${process.cwd()}/bin/no-engine'`;

// lecturer returns a function that starts a lecture on a terminal, and answers each of its questions. That returns the
// keyboard and the addresses. All lectures of one lecturer share a state folder, which is empty at first.
function lecturer(t) {
  const state = fs.mkdtempSync(`${os.tmpdir()}/ddsctl-lecture-test-`);
  const env = { ...process.env, TERM: "xterm", NO_COLOR: "1", XDG_STATE_HOME: state };
  const running = new Set();
  t.after(async () => {
    for (const quit of running) await quit();
    fs.rmSync(state, { recursive: true });
  });

  return async (args, answers = []) => {
    const command = `stty cols 80 rows 24; exec bin/ddsctl lecture ${args}`;
    const terminal = spawn("script", ["-qec", command, "/dev/null"], { env });
    const ended = once(terminal, "exit");
    const press = (keys) => terminal.stdin.write(keys);
    const quit = async (keys = "\x03\x03") => {
      running.delete(quit);
      if (terminal.exitCode === null) press(keys);
      assert.equal((await ended)[0], 0);
    };
    running.add(quit);

    let printed = "";
    let answered = 0;
    await new Promise((resolve, reject) => {
      ended.then(() => reject(new Error(printed)));
      terminal.stdout.on("data", (text) => {
        printed += text;
        const asked = printed.match(/\[y\/n\]|start a new lecture\]/gi)?.length ?? 0;
        if (asked > answers.length) reject(new Error(printed));
        else if (asked > answered) press(answers[answered++]);
        if (printed.includes("\x1b[?1049h")) resolve(); // the slides have their own screen
      });
    });
    assert.equal(answered, answers.length, printed);
    return { press, quit, address: printed.match(/vote at (\S+);/)[1], slides: printed.match(/slides at (\S+)/)[1] };
  };
}

async function launch(t) {
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
  t.after(() => browser.close());
  return browser;
}

const listen = async (server) => (await once(server.listen(0, "127.0.0.1"), "listening"), server.address().port);

async function freePort() {
  const spare = http.createServer();
  const port = await listen(spare);
  spare.close();
  return port;
}

// open returns a page. Its requests to other hosts and the errors of its scripts are added to problems.
async function open(browser, address, options, problems) {
  const page = await browser.newPage(options);
  page.setDefaultTimeout(300_000);
  page.on("request", (request) => request.url().startsWith(address) || problems.push(`asks for ${request.url()}`));
  page.on("pageerror", (error) => problems.push(String(error)));
  page.on("console", (message) => /Content Security Policy/.test(message.text()) && problems.push(message.text()));
  await page.goto(address);
  return page;
}

// shows ignores spaces, because each word of a slide can be an element of its own.
async function shows(page, pattern) {
  const spaced = (source) => new RegExp(source.replaceAll(" ", "\\s*"));
  const failure = "has given no result";
  await page.locator("body").filter({ hasText: spaced(`${pattern.source}|${failure}`) }).waitFor();
  assert.doesNotMatch(await page.textContent("body"), spaced(failure));
}

async function inspect(page, name) {
  await page.screenshot({ path: `${pictures}/${name}.png` });
  await page.evaluate(require("axe-core").source);
  const { violations } = await page.evaluate("axe.run({ preload: false, runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'] })");
  assert.deepEqual(violations.map((v) => `${name}: ${v.id}: ${v.nodes[0].html}: ${v.nodes[0].failureSummary}`), []);
  assert.ok(await page.evaluate("document.documentElement.scrollWidth <= innerWidth"), `${name} is too wide`);
}

// others casts the votes of the rest of the room.
async function others(address, votes) {
  for (const body of Object.entries(votes).flatMap(([text, count]) => Array(count).fill(text))) {
    const headers = { cookie: (await fetch(address, { method: "HEAD" })).headers.get("set-cookie") };
    const { poll } = await (await fetch(`${address}/state`, { headers })).json();
    assert.ok((await (await fetch(`${address}/vote?poll=${poll}`, { method: "PUT", headers, body })).json()).vote);
  }
}

async function attend(t, { flags, colorScheme, lab, running, source }) {
  const browser = await launch(t);
  const { press, quit, address, slides } = await lecturer(t)(`sharded-redis --listen 127.0.0.1:${flags}`);
  const problems = [];
  const projector = await open(browser, slides, { colorScheme, viewport: { width: 1280, height: 720 } }, problems);
  await shows(projector, lab);
  await inspect(projector, `${colorScheme}-projector-join`);
  await projector.getByText("the clicker work in the terminal").waitFor();
  await projector.evaluate("document.hasFocus = () => false"); // a headless page always has the focus
  await projector.getByText("the clicker work in the terminal").waitFor({ state: "hidden" });
  const code = `${pictures}/${colorScheme}-projector-join.png`;
  const scanned = execFileSync("zbarimg", ["--quiet", "--raw", "--nodbus", code]).toString().trim();
  assert.equal(scanned, address);
  const phone = await open(browser, scanned, { colorScheme, viewport: { width: 360, height: 720 }, isMobile: true }, problems);
  const both = async (name, onProjector, onPhone) => {
    await shows(projector, onProjector);
    await projector.screenshot({ path: `${pictures}/${colorScheme}-projector-${name}.png` });
    await shows(phone, onPhone);
    await inspect(phone, `${colorScheme}-phone-${name}`);
  };
  const vote = async (text, status) => {
    await phone.getByRole("textbox").fill(text);
    await phone.getByRole("button", { name: "Vote" }).click();
    await shows(phone, status);
  };
  await both("join", /1 phone connected/, /You have joined/);

  press("\r");
  await both("diagram", /twemproxy/, /You have joined/);
  press("\r");
  await vote("many", /Not counted: "many" is not a number/);
  await vote("1/4", /Your vote has arrived: 25 %/);
  await phone.context().setOffline(true);
  await vote("33 percent", /not confirmed yet/);
  await inspect(phone, `${colorScheme}-phone-offline`);
  await phone.context().setOffline(false);
  await shows(phone, /Your vote has arrived: 33 %/);
  await phone.reload();
  await others(address, { 0: 9, 10: 3, 20: 5, "a third": 52, 40: 11, 50: 8, 66: 4, 100: 7 });
  await both("vote", /first vote is open: 100 votes/, /Your vote has arrived: 33 %/);
  press("\r");
  await shows(projector, /33 % [█ ]+53/);
  await both("answers", /neighbour/, /The vote is closed/);
  press("\x1b[5~");
  await shows(phone, /33 %. You can still change it/);
  press("\r\r");
  await shows(phone, /Your first vote was 33 %/);
  await vote("44", /Your vote has arrived: 44 %/);
  await others(address, { 0: 2, 20: 2, 33: 27, 42: 43, 47: 19, 60: 4, 100: 1 });
  press("\r");
  await shows(projector, running);
  await shows(projector, /Now redis-2 is down/);
  await projector.screenshot({ path: `${pictures}/${colorScheme}-projector-running.png` });
  await both("card", /room.s median/, source);
  press("\r");
  await both("result", source, /first vote, 33 %, was too low. Your second vote, 44 %, was close enough/);
  await shows(phone, source);
  await shows(projector, /commonest mistake: too low/);
  press("e");
  await both("why", /[Hh]ashing/, /[Hh]ashing/);

  press("b\r");
  await phone.getByRole("button", { name: "no response" }).click();
  await others(address, { A: 4, B: 9, C: 6, D: 2 });
  await both("choices", /22 votes/, /Your vote has arrived/);
  press("\r\r");
  await shows(phone, /Your first vote was/);
  await others(address, { A: 2, B: 12, C: 5, D: 3 });
  press("\r");
  await shows(projector, /From (the live lab|a recording)/);
  press("\r");
  await both("chosen", /of 22 right/, /was wrong. The proxy has no queue/);

  press("nn");
  await shows(projector, /takes a dead shard off the ring/);
  await both("change", /auto_eject_hosts: true/, /You have joined/);
  press("\r");
  await both("fix", /a fixed ring/, /You have joined/);

  press("\x03");
  await shows(projector, /End the lecture/);
  await quit("q");
  await both("over", /The lecture has ended/, /The lecture is over/);
  assert.deepEqual(problems, []);
}

test("without an engine, and behind a proxy, the recording decides", async (t) => {
  const port = await freePort();
  const proxy = http.createServer((request, response) => {
    const { method, url: path, headers } = request;
    const onward = http.request({ host: "127.0.0.1", port, method, path, headers }, (reply) => {
      reply.pipe(response.writeHead(reply.statusCode, reply.headers));
    });
    request.pipe(onward.on("error", () => response.destroy()));
  });
  t.after(() => proxy.close());
  const flags = `${port} --url http://127.0.0.1:${await listen(proxy)} ${noEngine}`;
  await attend(t, { flags, colorScheme: "light", lab: /No live lab/, running: /RECORDING/, source: /A recorded run measured \d\d %/ });
});

test("the live lab decides", (t) =>
  attend(t, { flags: "0", colorScheme: "dark", lab: /The lab is ready/, running: /LIVE/, source: /The lab measured \d\d %/ }));

// hall returns what the tests of slips share: recorded lectures at one address, and pages that outlast them.
async function hall(t) {
  const browser = await launch(t);
  const start = lecturer(t);
  const port = await freePort();
  const problems = [];
  const page = async (address, width, height) => {
    const opened = await open(browser, address, { viewport: { width, height } }, problems);
    opened.setDefaultTimeout(60_000);
    return opened;
  };
  return {
    problems,
    give: (what, answers) => start(`${what} --listen 127.0.0.1:${port} ${noEngine}`, answers),
    newPhone: (width = 360) => page(`http://127.0.0.1:${port}`, width, 720),
    newProjector: ({ slides }, width = 1280, height = 720) => page(slides, width, height),
  };
}

async function predict(phone, text) {
  await phone.getByRole("textbox").fill(text);
  await phone.getByRole("button", { name: "Vote" }).dblclick();
}

const failingRequests = "sharded-redis/failing-requests";

test("a phone has one vote after reloads, another lecture and a stray key", async (t) => {
  const { give, newPhone, newProjector, problems } = await hall(t);
  let lecture = await give(failingRequests);
  const [phone, silent, projector] = [await newPhone(), await newPhone(1280), await newProjector(lecture)];
  lecture.press("\r\r");
  await predict(phone, "20");
  await shows(projector, /is open: 1 vote/);
  await lecture.quit();
  await shows(silent, /The lecture is over/);

  lecture = await give("rate-limiting/refused");
  lecture.press("\r\r");
  await shows(phone, /You have not voted yet/);
  await phone.reload();
  await predict(phone, "70");
  await shows(phone, /Your vote has arrived: 70/);
  await lecture.quit();
  await shows(silent, /The lecture is over/);

  lecture = await give(failingRequests, ["\x1b[6~\r", "n\r"]);
  await shows(phone, /You have joined/);
  await lecture.quit();
  await shows(silent, /The lecture is over/);

  const statuses = [];
  silent.on("response", (response) => statuses.push(response.status()));
  await silent.clock.install(); // so that the phone gets only one more turn
  await silent.waitForEvent("requestfailed");
  await silent.clock.pauseAt(Date.now() + 60_000);
  lecture = await give(failingRequests, ["y\r"]);
  await silent.clock.runFor(1000);
  await shows(silent, /The vote is open. You have not voted yet/);
  assert.ok(statuses.includes(403), "the resumed lecture has not known this phone");
  await silent.screenshot({ path: `${pictures}/resumed-phone-1280.png` });

  await shows(phone, /Your vote has arrived: 20 %/);
  await phone.reload();
  await predict(phone, "30");
  await shows(phone, /Your vote has arrived: 30 %/);
  lecture.press("s");
  await shows(projector, /first vote: 1 vote 30 %/);
  assert.deepEqual(problems, []);
});

test("a late vote does not hide the round that is open, and one after the answer is kept apart", async (t) => {
  const { give, newPhone, newProjector, problems } = await hall(t);
  const lecture = await give(failingRequests);
  const [phone, projector] = [await newPhone(), await newProjector(lecture)];
  lecture.press("\r\r");
  await shows(phone, /You have not voted yet/);
  await others(lecture.address, { 33: 1 });
  await phone.context().setOffline(true);
  await predict(phone, "20");
  lecture.press("sv");
  await shows(projector, /second vote is open: 0 votes/);
  await phone.context().setOffline(false);
  await shows(phone, /second vote[^]*The vote is open. You have not voted yet. Your last vote came too late/);
  await inspect(phone, "late-phone");

  await predict(phone, "20");
  await others(lecture.address, { 80: 1 });
  await shows(phone, /Your vote has arrived: 20 %. You can still change it.\s*$/);
  lecture.press("p");
  await shows(projector, /room.s median: 50 %/);
  lecture.press("v");
  await shows(phone, /vote after the answer/);
  await predict(phone, "44");
  await shows(projector, /after the answer is open: 1 vote/);
  lecture.press("s\r\r");
  await shows(projector, /second vote: 0 of 2 right[^]*Equally common/);
  await projector.screenshot({ path: `${pictures}/tie-projector.png` });
  await phone.reload();
  await shows(phone, /second vote, 20 %, was too low. Your vote after the answer, 44 %, was close enough/);
  await inspect(phone, "after-the-answer-phone");
  lecture.press("\r");
  await shows(projector, /vote after the answer: 1 of 1 right/);
  await projector.screenshot({ path: `${pictures}/after-the-answer-projector.png` });
  assert.deepEqual(problems, []);
});

test("phones get a result together with the projector, and from the same source", async (t) => {
  const { give, newPhone, newProjector, problems } = await hall(t);
  const lecture = await give("sharded-redis/when-it-dies");
  const [phone, projector] = [await newPhone(), await newProjector(lecture)];
  lecture.press("\r\r");
  await phone.getByRole("button", { name: "no response" }).dblclick();
  await shows(projector, /is open: 1 vote/);
  lecture.press("pj");
  await shows(projector, /Predict on your phone/);
  await phone.waitForTimeout(17_000); // longer than any recording
  await shows(phone, /The vote is closed/);

  lecture.press("\r");
  await shows(projector, /From a recording/);
  await shows(phone, /A recorded run measured/);
  await inspect(phone, "choice-phone");
  assert.deepEqual(problems, []);
});

test("the projector continues after a quit on the first slide, and its hint covers nothing", async (t) => {
  const { give, newProjector, problems } = await hall(t);
  let lecture = await give("retry-storm");
  const projector = await newProjector(lecture);
  for (const keys of ["", "\r"]) {
    lecture.press(keys);
    await lecture.quit();
    await shows(projector, /this page continues/);
    lecture = await give("retry-storm");
    await shows(projector, /Predict on your phone/);
  }

  lecture.press("\rnnnn");
  await projector.locator("svg image").first().waitFor();
  await shows(projector, /Measured earlier/);
  for (const [width, height] of [[360, 720], [1280, 720], [1920, 1080]]) {
    await projector.setViewportSize({ width, height });
    const [slide, hint] = [await projector.locator("svg").boundingBox(), await projector.locator("#clicker").boundingBox()];
    assert.ok(slide.y + slide.height <= hint.y && hint.y + hint.height <= height, `at ${width} px`);
    await inspect(projector, `curve-projector-${width}`);
  }
  assert.deepEqual(problems, []);
});

test("a vote beside the measurement is right, on any keyboard, and the fix states its problem", async (t) => {
  const { give, newPhone, newProjector, problems } = await hall(t);
  const lecture = await give("caching-layer/gathered");
  const [phone, projector] = [await newPhone(), await newProjector(lecture)];
  lecture.press("\r\r");
  await predict(phone, "１／３");
  await shows(phone, /Your vote has arrived: 0\.333 requests/);
  await predict(phone, "٠٫٢٧");
  await shows(phone, /Your vote has arrived: 0\.27 requests/);

  lecture.press("sb");
  await shows(projector, /To go back, press/);
  await shows(phone, /The vote is closed/);
  lecture.press("p");
  await shows(projector, /measured: 0\.28/);
  await shows(phone, /0\.27 requests.s, was close enough[^]*between 0\.25 and 0\.5/);
  await inspect(phone, "beside-phone");

  lecture.press("n");
  await shows(projector, /The problem: Each time the front page expires/);
  await projector.screenshot({ path: `${pictures}/problem-projector.png` });
  assert.deepEqual(problems, []);
});

test("the projector draws curves as charts, in both colour schemes", async (t) => {
  const { give, newProjector, problems } = await hall(t);
  for (const lab of ["deadlines", "queue-autoscaling"]) {
    const lecture = await give(lab);
    const projector = await newProjector(lecture);
    const chart = projector.locator("svg image").first();
    lecture.press("\rnnn");
    const { width, drawing } = await chart.evaluate(async ({ href }) => {
      const image = Object.assign(new globalThis.Image(), { src: href.baseVal });
      await image.decode(); // it fails if the page's policy refuses the image
      return { width: image.width, drawing: atob(href.baseVal.split(",")[1]) };
    });
    assert.ok(width > 0);
    assert.match(drawing, /<path class="curve/);
    for (const [colorScheme, paper] of [["light", "#f"], ["dark", "#1"]]) {
      await projector.emulateMedia({ colorScheme });
      await projector.locator(`svg > rect[fill^="${paper}"]`).waitFor();
      await inspect(projector, `${colorScheme}-projector-${lab}`);
    }
    await lecture.quit();
  }
  assert.deepEqual(problems, []);
});

// nginx starts a proxy that has only the default settings, and returns its address.
async function nginx(t, target) {
  const folder = fs.mkdtempSync(`${os.tmpdir()}/ddsctl-lecture-nginx-`);
  const address = `127.0.0.1:${await freePort()}`;
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((name) => `${name}_temp_path ${name};`).join(" ");
  fs.writeFileSync(`${folder}/nginx.conf`, `daemon off; master_process off; pid nginx.pid; events {}
    http { access_log off; ${temporary} server { listen ${address}; location / { proxy_pass ${target}; } } }`);
  const server = spawn("nginx", ["-p", folder, "-c", "nginx.conf", "-e", "stderr"], { stdio: "inherit" });
  const ended = once(server, "exit");
  t.after(async () => {
    server.kill();
    await ended;
    fs.rmSync(folder, { recursive: true });
  });

  while (!(await fetch(`http://${address}/state`).catch(() => null))) assert.equal(server.exitCode, null);
  return `http://${address}`;
}

test("a browser with twenty tabs votes through nginx", async (t) => {
  const { give, newProjector } = await hall(t);
  const lecture = await give(failingRequests);
  const [projector, address] = [await newProjector(lecture), await nginx(t, lecture.address)];
  const context = await (await launch(t)).newContext();
  context.setDefaultTimeout(60_000);
  let tab;
  for (let i = 0; i < 20; i++) {
    await tab?.evaluate("Object.defineProperty(document, 'hidden', { value: true })"); // a headless tab is never hidden
    tab = await context.newPage();
    await tab.goto(address);
    await shows(tab, /You have joined/);
    await tab.waitForTimeout(1000); // a browser may send five requests per second
  }

  lecture.press("\r\r");
  await predict(tab, "44");
  await shows(tab, /Your vote has arrived: 44/);
  await shows(projector, /is open: 1 vote/);
});

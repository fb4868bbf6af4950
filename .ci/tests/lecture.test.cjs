// Plays sharded-redis as a lecturer and a student do, with the live lab and without an engine.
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

// lecture starts ddsctl on a terminal, and returns its keyboard and the addresses that it prints.
async function lecture(t, flags) {
  const command = `stty cols 80 rows 24; exec bin/ddsctl lecture sharded-redis --listen 127.0.0.1:${flags}`;
  const state = fs.mkdtempSync(`${os.tmpdir()}/ddsctl-lecture-test-`); // so that there is nothing to resume
  const terminal = spawn("script", ["-qec", command, "/dev/null"], { env: { ...process.env, TERM: "xterm", NO_COLOR: "1", XDG_STATE_HOME: state } });
  const ended = once(terminal, "exit");
  const press = (keys) => terminal.stdin.write(keys);
  t.after(async () => {
    if (terminal.exitCode === null) press("qq");
    assert.equal((await ended)[0], 0);
    fs.rmSync(state, { recursive: true });
  });
  let printed = "";
  await new Promise((resolve, reject) => {
    ended.then(() => reject(new Error(printed)));
    terminal.stdout.on("data", (text) => {
      printed += text;
      if (printed.includes("[y/N]")) reject(new Error(printed));
      if (printed.includes("Predict on your phone")) resolve();
    });
  });
  return { press, address: printed.match(/vote at (\S+);/)[1], slides: printed.match(/slides at (\S+)/)[1] };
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
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM });
  t.after(() => browser.close());
  const { press, address, slides } = await lecture(t, flags);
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
  press("q");
  await both("over", /The lecture has ended/, /The lecture is over/);
  assert.deepEqual(problems, []);
}

test("without an engine, and behind a proxy, the recording decides", async (t) => {
  const listen = async (server) => (await once(server.listen(0, "127.0.0.1"), "listening"), server.address().port);
  const spare = http.createServer();
  const port = await listen(spare);
  const proxy = http.createServer((request, response) => {
    const { method, url: path, headers } = request;
    const onward = http.request({ host: "127.0.0.1", port, method, path, headers }, (reply) => {
      reply.pipe(response.writeHead(reply.statusCode, reply.headers));
    });
    request.pipe(onward.on("error", () => response.destroy()));
  });
  t.after(() => proxy.close());
  const flags = `${port} --url http://127.0.0.1:${await listen(proxy)} --host 'unix://${process.cwd()}/bin/no-engine'`;
  spare.close();
  await attend(t, { flags, colorScheme: "light", lab: /No live lab/, running: /RECORDING/, source: /A recorded run measured \d\d %/ });
});

test("the live lab decides", (t) =>
  attend(t, { flags: "0", colorScheme: "dark", lab: /The lab is ready/, running: /LIVE/, source: /The lab measured \d\d %/ }));

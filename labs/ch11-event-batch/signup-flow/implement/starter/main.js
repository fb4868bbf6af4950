// A stage of a pipeline. CONTRACT.md describes what this program must do.
"use strict";

const { setTimeout: sleep } = require("node:timers/promises");
const { redis } = require("./redis.js");
const { call } = require("./web.js");

/** Sends a command such as command("GET", "a") to Redis, and returns the reply: a string, an array or null. */
const command = (...words) => redis("redis", words, { timeout: 5000 });

/** Returns the next events after an ID as { id, user, number }, or none if none arrives within a second. */
async function read(after) {
  const reply = await command("XREAD", "COUNT", 100, "BLOCK", 1000, "STREAMS", "events", after);
  return (reply?.[0][1] ?? []).map(([id, fields]) => ({ id, user: fields[1], number: Number(fields[3]) }));
}

/** Asks mail once for a letter, and returns the status, or 0 if there is no response. */
function post({ id, user, number }, headers) {
  const options = { body: { event: id, user, number }, headers, timeout: 6000 };
  return call("POST", "http://mail:8080/letters", options).then(({ status }) => status, () => 0);
}

async function main() {
  for (const event of await read("0")) console.log("sending a letter is not written yet:", event);
  for (;;) await sleep(1000); // a mailer never exits
}

main();

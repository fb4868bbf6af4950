// A solution of signup-flow, with the starter's redis.js and web.js.
"use strict";

const { setTimeout: sleep } = require("node:timers/promises");
const { redis } = require("./redis.js");
const { call } = require("./web.js");

const command = (...words) => redis("redis", words, { timeout: 5000 });

async function send(event, user, number) {
  const options = { body: { event, user, number }, headers: { "Idempotency-Key": event }, timeout: 6000 };
  const post = () => call("POST", "http://mail:8080/letters", options).then(({ status }) => status < 300, () => false);
  while (!(await post())) await sleep(200);
}

async function main() {
  const latest = new Map(); // the last letter of each user
  let saved;
  for (let position = (await command("GET", "position")) ?? "0"; ; ) {
    const reply = await command("XREAD", "BLOCK", 1000, "STREAMS", "events", position);
    for (const [id, [, user, , number]] of reply?.[0][1] ?? []) {
      latest.set(user, Promise.resolve(latest.get(user)).then(() => send(id, user, Number(number))));
      saved = Promise.all([saved, latest.get(user)]).then(() => command("SET", "position", id));
      position = id;
    }
  }
}

main();

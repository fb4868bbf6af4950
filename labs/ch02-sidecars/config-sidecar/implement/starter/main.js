// A configuration sidecar. CONTRACT.md describes what this program must do.
"use strict";

const { setTimeout: sleep } = require("node:timers/promises");
const { call } = require("./web.js");

const KEY = Buffer.from("app/config").toString("base64");
const FILE = "/data/app.conf";

/** Sends a request such as post("http://app:8080/reload"), and returns the body. Only 200 is no error. */
async function post(url, body) {
  const response = await call("POST", url, { body, timeout: 1000 });
  if (response.status !== 200) throw new Error(`${url} answered with ${response.status}`);
  return response.body;
}

async function readKey() {
  const response = JSON.parse(await post("http://etcd:2379/v3/kv/range", { key: KEY }));
  return Buffer.from(response.kvs[0].value ?? "", "base64");
}

async function main() {
  console.log("the key contains", String(await readKey()));
  console.log("copying it to", FILE, "is not written yet");
  for (;;) await sleep(1000); // a sidecar never exits
}

main();

// A lock with a lease in etcd. CONTRACT.md describes what this program must do.
"use strict";

const os = require("node:os");
const { call, serve } = require("./web.js");

const encode = (text) => Buffer.from(text).toString("base64");
const NAME = os.hostname();
const KEY = encode("locks/vault");

/** Sends a request such as etcd("kv/range", { key: KEY }), and returns the response. It throws if etcd fails. */
async function etcd(path, request) {
  const { status, body } = await call("POST", `http://etcd:2379/v3/${path}`, { body: request, timeout: 2000 });
  // 404 is the answer about a lease that has expired.
  if (status !== 200 && status !== 404) throw new Error(`etcd answered ${path} with ${status}`);
  return JSON.parse(body);
}

async function acquire() {
  return { status: 501, body: "acquire is not written yet" };
}

async function release() {
  return { status: 501, body: "release is not written yet" };
}

// An exception becomes the status 500.
serve(({ path }) => (path === "/acquire" ? acquire() : release()));

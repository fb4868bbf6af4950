// The manager of a work queue. CONTRACT.md describes what this program must do.
"use strict";

const { call, serve } = require("./web.js");

/** Returns the body at a path of the source, such as "/api/v1/items". */
async function source(path) {
  const { status, body } = await call("GET", "http://source:8080" + path, { timeout: 2000 });
  if (status !== 200) throw new Error(`the source answered ${path} with ${status}`);
  return body;
}

async function take() {
  return { status: 501, body: "take is not written yet" };
}

async function done(token) {
  return { status: 501, body: "done is not written yet" };
}

async function renew(token) {
  return { status: 501, body: "renew is not written yet" };
}

serve(({ path }) => {
  const [, , token, action] = path.split("/"); // /tasks, or /tasks/TOKEN/ACTION
  if (!action) return take();
  return action === "done" ? done(token) : renew(token);
});

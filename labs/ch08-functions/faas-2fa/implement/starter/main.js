// Two-factor login. CONTRACT.md describes what this program must do.
"use strict";

const { redis } = require("./redis.js");
const { call, serve } = require("./web.js");

/** Sends a command such as codes("GET", "key") to Redis. It returns a single reply as text, or null. */
const codes = (...words) => redis("codes", words, { timeout: 2000 });

/** Asks the gateway to send a code. It throws unless the gateway responds with 2xx. */
async function sendSms(user, code, headers) {
  const { status } = await call("POST", "http://sms:8080/sms", { body: { user, code }, headers, timeout: 2000 });
  if (status >= 300) throw new Error(`the gateway responded with ${status}`);
}

async function login({ id, user }) {
  return { status: 501, body: "login is not written yet" };
}

async function verify({ user, code }) {
  return { status: 501, body: "verify is not written yet" };
}

// An exception becomes the status 500.
serve(({ path, body }) => (path === "/events/login" ? login(JSON.parse(body)) : verify(JSON.parse(body))));

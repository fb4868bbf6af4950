// A client that retries. CONTRACT.md describes what this program must do.
"use strict";

const { call, serve } = require("./web.js");

/** Makes one attempt, and returns { status, body }. It throws if there is no response. */
function callStock(path) {
  return call("GET", "http://stock:8080" + path);
}

/** Returns the response for the user. */
async function answer(path) {
  return { status: 501, body: "answer is not written yet" };
}

serve((request) => answer(request.path));

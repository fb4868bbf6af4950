// A circuit breaker. CONTRACT.md describes what this program must do.
"use strict";

const { call, serve } = require("./web.js");

/** Sends a payment, and returns { status, body }. It throws if there is no response. */
function callPayments(payment) {
  const headers = { "Content-Type": "application/json" };
  return call("POST", "http://payments:8080/payments", { body: payment, headers });
}

/** Returns the response for the shop. */
async function pay(payment) {
  return { status: 501, body: "pay is not written yet" };
}

serve((request) => pay(request.body));

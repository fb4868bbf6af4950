// A barrier with a reduce. CONTRACT.md describes what this program must do.
"use strict";

const { call, serve } = require("./web.js");

/** Sends a report to the next stage once. It returns the status, or 0 if there was no response. */
function post(report, headers) {
  const options = { body: report, headers, timeout: 1000 };
  return call("POST", "http://reports:8080/reports", options).then(({ status }) => status, () => 0);
}

async function create(name, parts) {
  return { status: 501, body: "create is not written yet" };
}

async function add(name, part, value) {
  return { status: 501, body: "add is not written yet" };
}

serve(({ method, path, query, body }) => {
  if (method === "POST") return create(query.get("name"), query.get("parts").split(",")); // /joins?name=JOIN&parts=A,B
  const [, , name, , part] = path.split("/"); // /joins/JOIN/parts/PART
  return add(name, part, Number(body));
});

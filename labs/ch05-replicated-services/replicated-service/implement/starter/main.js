// A load balancer. CONTRACT.md describes what this program must do.
"use strict";

const { call, serve } = require("./web.js");

const REPLICAS = ["dictionary-1", "dictionary-2", "dictionary-3"];

/** Returns { status, body } of a replica's response. The status is 502 if there is none after timeout milliseconds. */
function get(replica, path, timeout) {
  const failed = (error) => ({ status: 502, body: `${replica}: ${error}` });
  return call("GET", `http://${replica}:8080${path}`, { timeout }).catch(failed);
}

async function lookUp(path) {
  return { status: 501, body: "the lookup is not written yet" };
}

serve((request) => lookUp(request.path));

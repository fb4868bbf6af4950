// A consistent sharding proxy. CONTRACT.md describes what this program must do.
"use strict";

const { call, serve } = require("./web.js");

const FIRST_SHARDS = ["shard-1", "shard-2", "shard-3"];

/** Fetches a page from a shard, as { status, body, headers }. The status is 502 if there is no response. */
function get(shard, key) {
  const failed = (error) => ({ status: 502, body: `${shard}: ${error}` });
  return call("GET", `http://${shard}:8080/pages/${key}`, { timeout: 1000 }).catch(failed);
}

async function page(key) {
  return { status: 501, body: "page is not written yet" };
}

function setShards(shards) {
  return { status: 501, body: "setShards is not written yet" };
}

serve(({ method, path, body }) => (method === "PUT" ? setShards(JSON.parse(body)) : page(path.replace("/pages/", ""))));

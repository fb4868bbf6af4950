// The root of a search. CONTRACT.md describes what this program must do.
"use strict";

const { call, serve } = require("./web.js");

const SHARDS = { "0/2": ["leaf-1", "leaf-2"], "1/2": ["leaf-3", "leaf-4"] };

/** Returns a leaf's results, such as { total: 27, hits: [...] }. It throws if the leaf fails. timeout is optional. */
async function askLeaf(leaf, shard, query, timeout) {
  const url = `http://${leaf}:8080/search?${new URLSearchParams({ q: query, shard })}`;
  const response = await call("GET", url, { timeout });
  if (response.status !== 200) throw new Error(`${leaf} responded with ${response.status}`);
  return JSON.parse(response.body);
}

async function search(query) {
  return { status: 501, body: "search is not written yet" };
}

serve(({ query }) => search(query.get("q") ?? ""));

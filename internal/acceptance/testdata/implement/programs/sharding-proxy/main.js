// A solution of sharding-proxy with fetch, which is slow until it is warm, and a short timeout.
"use strict";

const { createHash } = require("node:crypto");
const { serve } = require("./web.js");

let shards = ["shard-1", "shard-2", "shard-3"];

// Rendezvous hashing: a key prefers the shards in an order that only their names determine.
const weight = (shard, path) => createHash("sha256").update(shard + path).digest().readUInt32BE();

async function page(path) {
  for (const shard of shards.toSorted((a, b) => weight(a, path) - weight(b, path))) {
    try {
      const response = await fetch(`http://${shard}:8080${path}`, { signal: AbortSignal.timeout(800) });
      const headers = { "X-Shard": response.headers.get("X-Shard") };
      const body = await response.text();
      if (response.status < 500) return { status: response.status, body, headers };
    } catch (error) {
      console.log(shard, "has failed:", error.message);
    }
  }
  return { status: 503, body: "no shard can answer" };
}

serve(({ method, path, body }) => {
  if (method !== "PUT") return page(path);
  shards = JSON.parse(body);
  return { status: 204 };
});

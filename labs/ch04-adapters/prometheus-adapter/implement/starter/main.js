// An exporter from Redis to Prometheus. CONTRACT.md describes what this program must do.
"use strict";

const { redis } = require("./redis.js");
const { serve } = require("./web.js");

async function metrics() {
  const info = await redis("redis", ["INFO"]);
  console.log("Redis answered INFO with", info.length, "bytes");
  return { status: 501, body: "metrics is not written yet" };
}

serve(({ path }) => (path === "/metrics" ? metrics() : { status: 404, body: "not found\n" }));

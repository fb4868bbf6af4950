// A solution of etcd-locks, written from the contract in its guide.md alone.
"use strict";

const http = require("node:http");
const os = require("node:os");

const base64 = (text) => Buffer.from(text).toString("base64");
const KEY = base64("locks/vault");
const NAME = base64(os.hostname());

// The lease under which this contender believes it owns the lock, or null.
let held = null;
let latest = null;

async function etcd(path, request) {
  const response = await fetch(`http://etcd:2379/v3/${path}`, {
    method: "POST",
    body: JSON.stringify(request),
    signal: AbortSignal.timeout(2000),
  });
  const body = await response.json();
  if (!response.ok && response.status !== 404) {
    throw new Error(`${path}: status ${response.status}`);
  }
  return body;
}

async function acquire() {
  // The ID stays a string: it has 64 bits, and a number has only 53.
  const { ID } = await etcd("lease/grant", { TTL: 2 });
  const txn = await etcd("kv/txn", {
    compare: [{ key: KEY, target: "CREATE", create_revision: 0 }],
    success: [{ request_put: { key: KEY, value: NAME, lease: ID } }],
  });
  if (!txn.succeeded) {
    await etcd("lease/revoke", { ID });
    return [409, {}];
  }
  held = latest = ID;
  return [200, { token: Number(txn.header.revision) }];
}

// Revoking deletes only the key of our own lease, never that of a later owner.
async function release() {
  const ID = latest;
  held = null;
  if (ID) await etcd("lease/revoke", { ID });
  return [200, {}];
}

async function renew() {
  const ID = held;
  if (!ID) return;
  const { result } = await etcd("lease/keepalive", { ID });
  if (result && !result.TTL && held === ID) held = null;
}

const routes = { "POST /acquire": acquire, "POST /release": release };

setInterval(() => renew().catch(console.error), 500);

http
  .createServer(async (request, response) => {
    const route = routes[`${request.method} ${request.url}`];
    const [status, body] = route
      ? await route().catch((error) => [503, { error: error.message }])
      : [404, {}];
    response.writeHead(status, { "Content-Type": "application/json" });
    response.end(JSON.stringify(body));
  })
  .listen(8080);

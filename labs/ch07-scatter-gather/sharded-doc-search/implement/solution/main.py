"""The root of a search."""

import http.client
import json
import time
from concurrent.futures import ThreadPoolExecutor, as_completed, wait
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qs, urlencode, urlsplit

SHARDS = {"0/2": ["leaf-1", "leaf-2"], "1/2": ["leaf-3", "leaf-4"]}
DEADLINE = 1.0
HEDGE_AFTER = 0.1  # much longer than a healthy leaf needs, so hedges are rare

# Tasks for shards wait for tasks for leaves. In a single pool, they could occupy all its threads.
shard_pool = ThreadPoolExecutor(32)
leaf_pool = ThreadPoolExecutor(256)  # a request to a silent leaf keeps its thread after the query has ended


def ask_leaf(leaf: str, shard: str, query: str, timeout: float | None = None) -> Any:
    """Returns a leaf's results, such as {"total": 27, "hits": [...]}. It raises an exception if the leaf fails."""
    connection = http.client.HTTPConnection(leaf, 8080, timeout=timeout)
    try:
        connection.request("GET", "/search?" + urlencode({"q": query, "shard": shard}))
        response = connection.getresponse()
        if response.status != 200:
            raise OSError(f"{leaf} responded with {response.status}")
        return json.load(response)
    finally:
        connection.close()


def ask_shard(shard: str, query: str, deadline: float) -> Any:
    """Returns the results of the copy that responds first, or None if there are none by the deadline."""
    first, second = SHARDS[shard]
    asked = [leaf_pool.submit(ask_leaf, first, shard, query, deadline - time.monotonic())]
    done, _ = wait(asked, HEDGE_AFTER)
    if not done or asked[0].exception():
        # The first request stays open: if both copies are slow, it has a head start.
        asked.append(leaf_pool.submit(ask_leaf, second, shard, query, deadline - time.monotonic()))
    with suppress(TimeoutError):
        for request in as_completed(asked, deadline - time.monotonic()):
            if not request.exception():
                return request.result()
    return None


def search(query: str) -> tuple[int, object]:
    # All requests share one deadline, so their timeouts do not add up.
    deadline = time.monotonic() + DEADLINE
    # The shards are asked at the same time, so a silent one cannot use up the time of the other.
    responses = shard_pool.map(lambda shard: ask_shard(shard, query, deadline), SHARDS)
    parts = [part for part in responses if part is not None]
    if not parts:
        return 503, "no shard has responded"
    # Each of the best ten hits is also among the best ten of its own shard.
    hits = sorted((hit for part in parts for hit in part["hits"]), key=lambda hit: (-hit["score"], hit["number"]))
    total = sum(part["total"] for part in parts)
    return 200, {"total": total, "hits": hits[:10], "complete": len(parts) == len(SHARDS)}


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        status, result = search(parse_qs(urlsplit(self.path).query).get("q", [""])[0])
        body = json.dumps(result).encode()
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("", 8080), Handler).serve_forever()

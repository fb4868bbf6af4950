"""The manager of a work queue."""

import http.client
import json
import os
import secrets
import threading
import time
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import urlsplit


def source(path: str) -> str:
    """Returns the body at a path of the source, such as "/api/v1/items"."""
    connection = http.client.HTTPConnection("source", 8080, timeout=2)
    try:
        connection.request("GET", path)
        response = connection.getresponse()
        if response.status != 200:
            raise OSError(f"the source answered {path} with {response.status}")
        return response.read().decode()
    finally:
        connection.close()


LEASE = 2  # seconds
JOURNAL = Path("/data/finished")


@dataclass
class Lease:
    token: str
    expires: float


lock = threading.Lock()
# The source knows which items exist, and a forgotten lease only repeats some work. So only finished items are saved.
journal = JOURNAL.open("ab", buffering=0)
finished = set(JOURNAL.read_text().split())
leases: dict[str, Lease] = {}  # the latest attempt of each unfinished item


def waiting(item: str) -> bool:
    # A dead worker reports nothing, so its item has to come back by itself.
    return item not in finished and (item not in leases or leases[item].expires < time.monotonic())


def item_of(token: str) -> str | None:
    return next((item for item, lease in leases.items() if lease.token == token), None)


def take() -> tuple[int, object]:
    items = json.loads(source("/api/v1/items"))["items"]
    # The choice and the lease are one step, so no other worker can come between them.
    with lock:
        item = next(filter(waiting, items), None)
        if item is None:
            return 204, None
        # The token names the attempt and not the item. It is random, because a counter would start over at a restart.
        token = secrets.token_hex(8)
        leases[item] = Lease(token, time.monotonic() + LEASE)
    data = source(f"/api/v1/items/{item}")  # if this fails, the lease expires
    renew(token)  # a slow source must not use up the worker's time
    return 200, {"token": token, "item": item, "data": data}


def done(token: str) -> tuple[int, object]:
    with lock:
        item = item_of(token)
        if item is None:
            return 409, "the token is not valid"
        # On disk before the response: the worker will not report this item again.
        journal.write(f"{item}\n".encode())
        os.fsync(journal.fileno())
        finished.add(item)
        del leases[item]
    return 200, "finished"


def renew(token: str) -> tuple[int, object]:
    with lock:
        item = item_of(token)
        if item is None:
            return 409, "the token is not valid"
        leases[item].expires = time.monotonic() + LEASE
    return 200, "renewed"


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        match urlsplit(self.path).path.split("/")[1:]:
            case ["tasks"]:
                try:
                    status, result = take()
                except (OSError, http.client.HTTPException) as error:
                    status, result = 502, str(error)
            case ["tasks", token, "done"]:
                status, result = done(token)
            case ["tasks", token, "renew"]:
                status, result = renew(token)
            case _:
                status, result = 404, "no such path"
        body = b"" if status == 204 else json.dumps(result).encode()
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("", 8080), Handler).serve_forever()  # each request runs in its own thread

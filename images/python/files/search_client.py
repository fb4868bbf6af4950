"""A search root's client for one leaf, with what it knows about that leaf's health."""

import asyncio
import json
import socket
import time
from typing import Any

from search_connections import Address, Cancel, Pool, Receive, Reply
from search_meter import Meter

RESOLVE_TIMEOUT = 2  # seconds

Holding = dict[str, list[str]]  # the shards of "documents" and of "words", such as 3/20


async def addresses_of(name: str) -> list[Address]:
    """Resolves HOST:PORT. The result is sorted, and empty if the host is unknown."""
    host, _, port = name.rpartition(":")
    lookup = asyncio.get_running_loop().getaddrinfo(host, None, family=socket.AF_INET, type=socket.SOCK_STREAM)
    try:
        found = await asyncio.wait_for(lookup, RESOLVE_TIMEOUT)
    except OSError:
        return []
    return sorted({(str(entry[4][0]), int(port)) for entry in found})


class Client:
    """Only the thread of search_loop calls its methods."""

    def __init__(self, name: str, meter: Meter, timeout: float | None, suspend_after: int) -> None:
        """The name is HOST:PORT. The leaf is suspended after that many failures in a row; 0 means never."""
        self.name = name
        self.pool = Pool(("", 0))
        self.suspended = True  # until it holds its shards
        self.needs_check = True
        self.requests = self.failures = 0

        self._meter, self._timeout, self._suspend_after = meter, timeout, suspend_after
        self._failures_in_a_row = 0

    def get(self, path: str, trace: str, receive: Receive) -> Cancel:
        """Calls receive once, later, unless the request is cancelled first."""
        began = time.monotonic()
        self.requests += 1
        self._meter.count("search_leaf_requests_total")

        def note(reply: Reply) -> None:
            if isinstance(reply, ConnectionError):
                self.note_failure()
            else:
                self.suspended, self._failures_in_a_row = False, 0
                self._meter.count("search_leaf_bytes_total", len(reply))
                self._meter.count_response("leaf", began)
            receive(reply)

        return self.pool.send(self._message(f"GET {path}", f"Traceparent: {trace}"), self._timeout, note)

    def note_failure(self) -> None:
        self.failures += 1
        self._failures_in_a_row += 1
        self._meter.count("search_leaf_failures_total")
        self.suspended |= 0 < self._suspend_after <= self._failures_in_a_row
        self.needs_check = True

    async def hold(self, holding: Holding, timeout: float) -> Any:
        """Looks up the leaf's address, and tells it what to hold. Returns its status, or raises ConnectionError."""
        addresses = await addresses_of(self.name)
        if not addresses:
            raise ConnectionError(f"{self.name}: its host name has no address")
        if self.pool.address not in addresses:
            self.pool.close()
            self.pool = Pool(addresses[0])

        body = json.dumps(holding)
        reply: asyncio.Future[Reply] = asyncio.Future()
        self.pool.send(self._message("PUT /hold", f"Content-Length: {len(body)}", body), timeout, reply.set_result)
        status = await reply
        if isinstance(status, ConnectionError):
            raise status

        self.suspended, self.needs_check, self._failures_in_a_row = False, False, 0
        return json.loads(status)

    def _message(self, line: str, header: str, body: str = "") -> bytes:
        return f"{line} HTTP/1.1\r\nHost: {self.name}\r\n{header}\r\n\r\n{body}".encode()

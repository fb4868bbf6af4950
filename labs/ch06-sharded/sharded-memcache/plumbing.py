"""The application's routes, and its clients for the cache and the store. You need not read this to solve the task."""

import argparse
import functools
import math
import re
import socket
import sys
import threading
import time
from collections import deque
from collections.abc import Callable
from io import BufferedIOBase
from typing import TypeVar
from urllib.parse import quote

from serving import Failure, Metric, Request, Server, read_bytes, read_headers, read_line

CACHE_TIMEOUT = 0.25  # seconds
STORE_TIMEOUT = 2
DNS_TTL = 1
MAX_IDLE = 128  # connections to each server

Response = TypeVar("Response")


class Pool:
    """The connections to one server. Each carries one request at a time."""

    def __init__(self, address: str, timeout: float) -> None:
        self.host, _, port = address.rpartition(":")
        self.port, self.timeout = int(port), timeout
        self.idle: deque[socket.socket] = deque()
        self.ip, self.ip_expires = "", 0.0

    def exchange(self, request: bytes, read: Callable[[BufferedIOBase], Response]) -> Response:
        """Sends a request and returns its response, or raises ConnectionError."""
        try:
            while connection := self.take_idle():
                try:
                    return self.use(connection, request, read)
                except ConnectionError:
                    continue  # the server has closed it in the meantime
            return self.use(socket.create_connection((self.resolve(), self.port), self.timeout), request, read)
        except OSError as error:
            raise ConnectionError(f"no response from {self.host}: {error}") from None

    def resolve(self) -> str:
        if time.monotonic() > self.ip_expires:
            self.ip = socket.gethostbyname(self.host)
            self.ip_expires = time.monotonic() + DNS_TTL
        return self.ip

    def take_idle(self) -> socket.socket | None:
        try:
            return self.idle.pop()
        except IndexError:
            return None

    def use(self, connection: socket.socket, request: bytes, read: Callable[[BufferedIOBase], Response]) -> Response:
        try:
            connection.sendall(request)
            with connection.makefile("rb") as stream:
                response = read(stream)
        except BaseException:
            connection.close()
            raise

        if len(self.idle) < MAX_IDLE:
            self.idle.append(connection)
        else:
            connection.close()
        return response


class Lookup(threading.local):
    """The last cache lookup of the request that a thread is handling."""

    result = ""  # HIT, MISS or ERROR


_lookup = Lookup()
_lookups = Metric("cache_requests_total")


def _read_memcached(stream: BufferedIOBase) -> tuple[str, bytes]:
    """Returns the first line of a response, and its value if it has one."""
    line = read_line(stream)
    if not line.startswith("VALUE "):
        return line, b""

    end = b"\r\nEND\r\n"
    return "VALUE", read_bytes(stream, int(line.split()[3]) + len(end)).removesuffix(end)


class Cache:
    """A client for memcached's text protocol. It fills each value up with dots, to the size of a real page."""

    pool: Pool
    page_size: int

    def call(self, command: bytes, *expected: str) -> tuple[str, bytes]:
        line, value = self.pool.exchange(command + b"\r\n", _read_memcached)
        if line not in expected:
            raise ConnectionError(f"{self.pool.host} returned {line}")
        return line, value

    def get(self, key: str) -> str | None:
        _lookup.result = "ERROR"
        try:
            line, value = self.call(f"get {key}".encode(), "VALUE", "END")
            _lookup.result = "HIT" if line == "VALUE" else "MISS"
        finally:
            _lookups.count(_lookup.result)
        return value.rstrip(b".").removesuffix(b"\n").decode(errors="replace") if line == "VALUE" else None

    def set(self, key: str, page: str, ttl: float = 0) -> None:
        value = (page + "\n").encode().ljust(self.page_size, b".")
        self.call(f"set {key} 0 {math.ceil(ttl)} {len(value)}\r\n".encode() + value, "STORED")

    def delete(self, key: str) -> None:
        self.call(f"delete {key}".encode(), "DELETED", "NOT_FOUND")


def _read_http(stream: BufferedIOBase) -> tuple[int, str]:
    status = int(read_line(stream).split()[1])
    body = read_bytes(stream, int(read_headers(stream)["content-length"]))
    return status, body.decode().removesuffix("\n")


class Store:
    """A client for store.py."""

    pool: Pool

    def call(self, method: str, key: str, body: bytes = b"") -> str:
        head = f"{method} /page/{quote(key, safe='')} HTTP/1.1\r\nHost: {self.pool.host}\r\nContent-Length: {len(body)}"
        status, text = self.pool.exchange(head.encode() + b"\r\n\r\n" + body, _read_http)
        if status != 200:
            raise ConnectionError(f"{self.pool.host} returned {status}: {text}")
        return text

    def get(self, key: str) -> str:
        return self.call("GET", key)

    def put(self, key: str, page: str) -> None:
        self.call("PUT", key, page.encode())


cache, store = Cache(), Store()


@functools.lru_cache(maxsize=16)
def _log(failure: str, _second: int) -> None:
    """Logs a failure, unless it was already logged within the same second."""
    sys.stderr.write(f"a request has failed: {failure}\n")


def _checked(key: str) -> str:
    if not re.fullmatch(r"[!-~]{1,250}", key):
        raise Failure(400, "a key has at most 250 ASCII characters and no spaces")
    return key


def serve(read_page: Callable[[str], str], write_page: Callable[[str, str], None]) -> None:
    """Calls read_page for each GET /page/KEY, and write_page for each PUT."""
    parser = argparse.ArgumentParser()
    parser.add_argument("--cache", required=True, help="HOST:PORT of memcached, or of a proxy in front of several")
    parser.add_argument("--store", required=True, help="the URL of the store")
    parser.add_argument("--size", type=int, required=True, help="the bytes that a page takes in the cache")
    parser.add_argument("--port", type=int, default=8080)
    options = parser.parse_args()
    cache.pool, cache.page_size = Pool(options.cache, CACHE_TIMEOUT), options.size
    store.pool = Pool(options.store.removeprefix("http://"), STORE_TIMEOUT)

    def dispatch(request: Request) -> str:
        match [request.method, *request.path]:
            case ["GET", "page", key]:
                return read_page(_checked(key))
            case ["PUT", "page", key]:
                write_page(_checked(key), request.body)
                return "saved"
            case ["GET", "metrics"]:
                return _lookups.text()
            case ["GET", "healthz"]:
                return "ok"
        raise Failure(404, "the routes are GET and PUT /page/KEY, GET /metrics and GET /healthz")

    def route(request: Request) -> str:
        _lookup.result = ""
        try:
            return dispatch(request)
        except ConnectionError as error:
            _log(str(error), int(time.monotonic()))
            raise Failure(502, str(error)) from None
        finally:
            if _lookup.result:
                request.response_headers["X-Cache"] = _lookup.result

    Server(options.port, route).run()

"""The HTTP server of the application and of the store. You need not read this to solve the task.

It does little work for each request and each connection, so that it keeps up while the store is overloaded.
"""

import socket
import sys
import threading
import traceback
from collections import Counter
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from http import HTTPStatus
from io import BufferedIOBase
from urllib.parse import unquote

MAX_BODY = 8000  # bytes, so that an edited page takes no more space in the cache than any other
MAX_LINE, MAX_HEADERS = 8192, 100
MIN_SPARE, MAX_SPARE = 16, 256  # threads that wait for a connection


class Failure(Exception):
    """Ends a request with an error status."""

    def __init__(self, status: int, text: str) -> None:
        super().__init__(text)
        self.status = status


@dataclass
class Request:
    method: str
    path: list[str]
    body: str
    response_headers: dict[str, str] = field(default_factory=dict)


Route = Callable[[Request], str]  # returns the text of the response, or raises Failure


@dataclass
class Metric:
    """A Prometheus counter with the label result."""

    name: str
    counts: Counter[str] = field(default_factory=Counter)
    mutex: threading.Lock = field(default_factory=threading.Lock)

    def count(self, result: str) -> None:
        with self.mutex:
            self.counts[result] += 1

    def text(self) -> str:
        with self.mutex:
            lines = [f'{self.name}{{result="{result}"}} {n}' for result, n in self.counts.items()]
        return "\n".join([f"# TYPE {self.name} counter", *lines])


def read_line(stream: BufferedIOBase) -> str:
    line = stream.readline(MAX_LINE)
    if not line.endswith(b"\n"):
        raise ConnectionError("the connection was closed")
    return line.decode(errors="replace").strip()


def read_bytes(stream: BufferedIOBase, length: int) -> bytes:
    data = stream.read(length)
    if len(data) < length:
        raise ConnectionError("the connection was closed")
    return data


def read_headers(stream: BufferedIOBase) -> dict[str, str]:
    """Returns the headers of a request or a response, in lower case."""
    headers: dict[str, str] = {}
    while line := read_line(stream):
        name, _, value = line.lower().partition(":")
        headers[name] = value.strip()
        if len(headers) > MAX_HEADERS:
            raise Failure(400, "there are too many headers")
    return headers


def _read_request(stream: BufferedIOBase) -> tuple[Request, bool]:
    """Returns the next request, and whether the client wants to keep the connection."""
    words, headers = read_line(stream).split(), read_headers(stream)
    length = headers.get("content-length", "0")
    if not length.isdecimal() or int(length) > MAX_BODY or "transfer-encoding" in headers:
        raise Failure(400, f"a body needs a Content-Length of at most {MAX_BODY} bytes")

    try:
        method, target, version = words
        body = read_bytes(stream, int(length)).decode()
    except ValueError:
        raise Failure(400, "a request must be HTTP/1, and its body text in UTF-8") from None
    path = [unquote(part) for part in target.partition("?")[0].split("/")[1:]]
    return Request(method, path, body), version == "HTTP/1.1" and headers.get("connection") != "close"


def _response(status: int, text: str, headers: dict[str, str], with_body: bool = True) -> bytes:
    body = f"{text}\n".encode()
    lines = [f"HTTP/1.1 {status} {HTTPStatus(status).phrase}", "Content-Type: text/plain; charset=utf-8"]
    lines += [f"Content-Length: {len(body)}", *(f"{name}: {value}" for name, value in headers.items()), "", ""]
    return "\r\n".join(lines).encode() + (body if with_body else b"")


def _respond(route: Route, request: Request) -> bytes:
    with_body = request.method != "HEAD"
    if not with_body:
        request.method = "GET"

    try:
        status, text = 200, route(request)
    except Failure as failure:
        status, text = failure.status, str(failure)
    except Exception as error:
        sys.stderr.write(traceback.format_exc())
        status, text = 500, repr(error)
    return _response(status, text, request.response_headers, with_body)


def _has_left(client: socket.socket) -> bool:
    try:
        return not client.recv(1, socket.MSG_PEEK | socket.MSG_DONTWAIT)
    except BlockingIOError:
        return False


def _converse(route: Route, client: socket.socket) -> None:
    with suppress(OSError), client, client.makefile("rb") as stream:  # a client may go away at any time
        keep_open = True
        while keep_open:
            try:
                request, keep_open = _read_request(stream)
            except Failure as failure:
                client.sendall(_response(failure.status, str(failure), {"Connection": "close"}))
                return
            if keep_open and _has_left(client):  # after a freeze, old requests must not delay the new ones
                return
            client.sendall(_respond(route, request))


class Server:
    """Gives each connection a thread of its own. The threads are started in advance, and reused."""

    def __init__(self, port: int, route: Route) -> None:
        self.listener, self.route = socket.create_server(("", port), backlog=1024), route
        self.spare = 0
        self.mutex = threading.Lock()

    def run(self) -> None:
        # A thread that waits for the interpreter wakes up at this interval. With the default of 5 ms, hundreds of them
        # would use all the CPU time for that, and an overload would never end.
        sys.setswitchinterval(0.5)
        for _ in range(MIN_SPARE):
            self.add_thread()
        threading.Event().wait()

    def count_spare(self, change: int) -> int:
        with self.mutex:
            self.spare += change
            return self.spare

    def add_thread(self) -> None:
        self.count_spare(+1)
        try:
            threading.Thread(target=self.work, daemon=True).start()
        except RuntimeError:  # the container allows no more threads
            self.count_spare(-1)

    def work(self) -> None:
        while True:
            client, _ = self.listener.accept()
            if self.count_spare(-1) < MIN_SPARE:
                self.add_thread()
            _converse(self.route, client)

            if self.count_spare(+1) > MAX_SPARE:
                self.count_spare(-1)
                return

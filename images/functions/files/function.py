"""Runtime for Python functions: python3 -m function FILE runs the file's `handle` function.

    from typing import Any

    from function import answer, call

    def handle(request: dict[str, Any]) -> dict[str, str]:
        return {"hello": request["data"]["name"]}

`request` comes from the host. It has id, type, attempt, time and data, plus method, path, query and headers if a
caller is waiting for the response. `handle` returns the response; use `answer(...)` to add a status, headers or
follow-up events. Anything it prints goes to its log. An exception is a failure, and the host retries the event. Raise
`Refused` if every retry would fail too.
"""

import json
import os
import runpy
import signal
import sys
import traceback
from collections.abc import Callable, Iterable, Iterator
from typing import Any, BinaryIO, TextIO

Headers = dict[str, str]
Events = list[tuple[str, Any]]

SUSPICIOUS = 0.2  # seconds of CPU time; a request needs a few milliseconds


class Refused(Exception):
    """A permanent failure: retrying this request will not help."""


class Answer:
    def __init__(
        self, body: Any = None, status: int = 200, headers: Headers | None = None, emit: Events | None = None
    ) -> None:
        self.body, self.status, self.headers, self.emit = body, status, headers or {}, emit or []


def answer(body: Any = None, status: int = 200, headers: Headers | None = None, emit: Events | None = None) -> Answer:
    """emit is a list of (type, data): events that are accepted atomically with the completion of this one."""
    return Answer(body, status, headers, emit)


def call(
    method: str, url: str, data: Any = None, headers: Headers | None = None, timeout: float = 2.0
) -> tuple[int, Any]:
    """Calls another service with JSON over HTTP. Returns (status, data); raises OSError if there is no response."""
    import http.client  # imported here so that only functions that make calls pay for it
    from urllib.parse import urlsplit

    parts = urlsplit(url)
    if parts.hostname is None:
        raise ValueError(f"the URL {url} names no host")
    connection = http.client.HTTPConnection(parts.hostname, parts.port or 80, timeout=timeout)
    try:
        body = None if data is None else json.dumps(data)
        path = parts.path or "/"
        if parts.query:
            path += "?" + parts.query
        connection.request(method, path, body, {"Content-Type": "application/json", **(headers or {})})
        response = connection.getresponse()
        text = response.read().decode()
    except http.client.HTTPException as error:
        raise ConnectionError(f"{method} {url}: {error or type(error).__name__}") from error
    finally:
        connection.close()
    try:
        return response.status, json.loads(text)
    except ValueError:
        return response.status, text


def redis(address: str, *words: object, timeout: float = 2.0) -> Any:
    """Sends one command to the Redis server at HOST:PORT. Returns a str, an int, None or a list of those."""
    import socket

    host, _, port = address.partition(":")
    with socket.create_connection((host, int(port or 6379)), timeout=timeout) as connection:
        coded = [str(word).encode() for word in words]
        connection.sendall(b"*%d\r\n" % len(coded) + b"".join(b"$%d\r\n%s\r\n" % (len(w), w) for w in coded))
        return _reply(connection.makefile("rb"))


def _reply(stream: BinaryIO) -> Any:
    line = stream.readline()
    if not line.endswith(b"\r\n"):
        raise ConnectionError("redis hung up")
    kind, text = line[:1], line[1:-2].decode()
    if kind == b"+":
        return text
    if kind == b"-":
        raise RuntimeError("redis: " + text)
    if kind == b":":
        return int(text)
    if kind == b"$":
        if text == "-1":
            return None
        return stream.read(int(text) + 2)[:-2].decode()
    if kind == b"*":
        return None if text == "-1" else [_reply(stream) for _ in range(int(text))]
    raise RuntimeError("redis said " + repr(line))


def serve(handle: Callable[[dict[str, Any]], object], requests: Iterable[str], out: TextIO) -> None:
    for line in requests:
        try:
            given = handle(json.loads(line))
            if not isinstance(given, Answer):
                given = Answer(given)
            said = {
                "status": given.status,
                "body": given.body,
                "headers": given.headers,
                "emit": [{"type": kind, "data": data} for kind, data in given.emit],
            }
        except Refused as refused:
            said = {"status": 422, "error": str(refused) or "refused", "final": True}
        except Exception as error:
            traceback.print_exc()
            said = {"status": 500, "error": f"{type(error).__name__}: {error}"}
        out.write(json.dumps(said) + "\n")
        out.flush()


def _giving_way(requests: Iterable[str]) -> Iterator[str]:
    """Lowers the priority of a process that may be in an endless loop, so that the host and its checks get the CPU."""
    signal.signal(signal.SIGVTALRM, lambda *_: os.nice(19))
    for request in requests:
        signal.setitimer(signal.ITIMER_VIRTUAL, SUSPICIOUS)
        yield request
    signal.setitimer(signal.ITIMER_VIRTUAL, 0)


def main(path: str) -> None:
    import function  # import this module as the learner's file does, so that both use the same Refused class

    sys.stdout.reconfigure(line_buffering=True)  # type: ignore[union-attr]  # it is always a TextIOWrapper here
    with os.fdopen(3, "w") as out:
        handle = runpy.run_path(path)["handle"]
        out.write("ready\n")
        out.flush()
        function.serve(handle, _giving_way(sys.stdin), out)


if __name__ == "__main__":
    main(sys.argv[1])

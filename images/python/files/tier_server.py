"""python3 -m tier_server PROGRAM [NAME] runs a program as a service in a chain, with its queue and its metrics."""

import contextlib
import http.client
import random
import re
import resource
import selectors
import socket
import sys
import threading
import time
import traceback
from collections import defaultdict, deque
from collections.abc import Iterator
from dataclasses import dataclass, field
from email.message import Message
from http import HTTPStatus

import tier_settings
from runaway import EndlessLoop, Guard
from tier import Call, CallFailed, Failure, Handle, Request, TooLate, load
from tier_client import Client, is_closed
from tier_settings import CallSettings, Settings

PORT = 8080
READ_TIMEOUT = 10  # seconds for a request that has begun to arrive
MAX_OPEN_FILES = 10_000
TRACE_PARENT = re.compile(r"00-([0-9a-f]{32})-[0-9a-f]{16}-([0-9a-f]{2})")

METRIC_TYPES = {
    "tier_requests_total": "counter",
    "tier_calls_total": "counter",
    "tier_vain_total": "counter",
    "tier_incomplete_total": "counter",
    "tier_worked_total": "counter",
    "tier_request_seconds": "summary",
    "tier_waiting": "gauge",
    "tier_blocked_workers": "gauge",
}


class Metrics:
    """Has the names of `ddsctl node tier`, so that ddsctl reads both in the same way."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._values: defaultdict[str, float] = defaultdict(float)

    def add(self, series: str, amount: float = 1) -> None:
        with self._lock:
            self._values[series] += amount

    @contextlib.contextmanager
    def counting(self, series: str) -> Iterator[None]:
        self.add(series)
        try:
            yield
        finally:
            self.add(series, -1)

    def page(self) -> str:
        with self._lock:
            lines = [f"{series} {value}\n" for series, value in sorted(self._values.items())]
        return "".join(
            f"# TYPE {name} {kind}\n" + "".join(own)
            for name, kind in METRIC_TYPES.items()
            if (own := [line for line in lines if line.startswith(name)])
        )


class QueueFull(Failure):
    status = 503


class Workers:
    """Lets a limited number of requests proceed, in order of arrival. A limit of 0 means none."""

    def __init__(self, workers: int, queue: int, metrics: Metrics) -> None:
        self._free, self._queue_limit, self._metrics = workers or sys.maxsize, queue or sys.maxsize, metrics
        self._lock = threading.Lock()
        self._queue: deque[threading.Event] = deque()

    def acquire(self) -> None:
        with self._lock:
            if self._free:
                self._free -= 1
                return
            if len(self._queue) >= self._queue_limit:
                raise QueueFull("too many requests are waiting")
            self._queue.append(turn := threading.Event())

        with self._metrics.counting("tier_waiting"):
            turn.wait()

    def release(self) -> None:
        with self._lock:
            if self._queue:
                self._queue.popleft().set()
            else:
                self._free += 1


@dataclass
class Response:
    status: int
    text: str
    headers: dict[str, str] = field(default_factory=dict)


def trace_headers(incoming: Message) -> dict[str, str]:
    """Returns the header that gives the calls of a request its trace ID."""
    parent = TRACE_PARENT.fullmatch(incoming.get("Traceparent", ""))
    trace, flags = parent.groups() if parent else (f"{random.getrandbits(128):032x}", "00")
    return {"Traceparent": f"00-{trace}-{random.getrandbits(64):016x}-{flags}"}


class Service:
    def __init__(self, name: str, settings: Settings, handle: Handle) -> None:
        self._name, self._settings, self._handle = name, settings, handle
        self.metrics = Metrics()
        self._workers = Workers(settings.workers, settings.queue, self.metrics)
        self._clients = {call.url: Client(call.url) for call in settings.calls}
        self._guard = Guard()
        self._next_report = 0.0

        for series in "waiting", "vain_total", "incomplete_total", "request_seconds_sum", "request_seconds_count":
            self.metrics.add(f"tier_{series}", 0)
        for caller in "waits", "left":
            self.metrics.add(f'tier_worked_total{{caller="{caller}"}}', 0)

    def respond(self, headers: Message, caller: socket.socket) -> Response:
        arrived, rejected = time.monotonic(), False
        try:
            missing = self._run(headers, caller, arrived)
            self.metrics.add("tier_incomplete_total", bool(missing))
            text = "ok" + "".join(f", {host}: missing" for host in missing)
            response = Response(200, text, {"X-Missing": ", ".join(missing) or "nothing"})
        except Failure as failure:
            response, rejected = Response(failure.status, str(failure)), isinstance(failure, TooLate)
        except (Exception, EndlessLoop) as error:
            self._report(error)
            response = Response(500, f"{type(error).__name__}: {error}")

        self.metrics.add(f'tier_requests_total{{code="{response.status}"}}')
        self.metrics.add("tier_request_seconds_sum", time.monotonic() - arrived)
        self.metrics.add("tier_request_seconds_count")
        if not rejected and is_closed(caller):
            self.metrics.add("tier_vain_total")

        response.headers["X-Served-By"] = self._name
        response.text = f"{self._name}: {response.text}\n"
        return response

    def _run(self, headers: Message, caller: socket.socket, arrived: float) -> list[str]:
        """Runs the program when a worker is free, and returns the services of which no call has succeeded."""
        trace = trace_headers(headers) if self._settings.tracing else {}
        answered: set[str] = set()

        def call_for(settings: CallSettings) -> Call:
            def attempt(timeout: float, own: dict[str, str]) -> None:
                self._attempt(settings, timeout, trace | own)
                answered.add(settings.host)

            return Call(settings.host, settings.timeout, settings.attempts, settings.optional, attempt)

        self._workers.acquire()
        with contextlib.ExitStack() as worker:
            worker.callback(self._workers.release)

            def work() -> None:
                time.sleep(self._settings.work)
                state = "left" if is_closed(caller) else "waits"
                self.metrics.add(f'tier_worked_total{{caller="{state}"}}')
                if not self._settings.blocking:
                    worker.close()

            with self._guard.request():
                self._handle(Request(headers, arrived, [call_for(call) for call in self._settings.calls], work))
        return [call.host for call in self._settings.calls if call.host not in answered]

    def _attempt(self, call: CallSettings, timeout: float, headers: dict[str, str]) -> None:
        blocked = self.metrics.counting(f'tier_blocked_workers{{callee="{call.host}"}}')
        try:
            with blocked if self._settings.blocking else contextlib.nullcontext():
                self._clients[call.url].get(timeout, headers)
        except CallFailed:
            self.metrics.add('tier_calls_total{result="failed"}')
            raise
        self.metrics.add('tier_calls_total{result="ok"}')

    def _report(self, error: BaseException) -> None:
        """Logs a mistake of the program, at most once per second."""
        if time.monotonic() >= self._next_report:
            self._next_report = time.monotonic() + 1
            sys.stderr.write("".join(traceback.format_exception(error, chain=False)))


def answer(service: Service, connection: socket.socket) -> bool:
    """Reads a request and sends its response. It reports whether the connection stays open."""
    connection.settimeout(READ_TIMEOUT)
    with connection.makefile("rb") as stream:
        method, target, version = stream.readline(8192).decode().split()
        headers = http.client.parse_headers(stream)
        stream.read(int(headers.get("Content-Length", 0)))

    if target == "/healthz":
        response = Response(200, "ready\n")
    elif target == "/metrics":
        response = Response(200, service.metrics.page())
    else:
        response = service.respond(headers, connection)

    stays_open = version == "HTTP/1.1" and headers.get("Connection", "").lower() != "close"
    body = response.text.encode()
    fields = response.headers | {"Content-Length": str(len(body)), "Content-Type": "text/plain; charset=utf-8"}
    head = [f"HTTP/1.1 {response.status} {HTTPStatus(response.status).phrase}"]
    head += [f"{name}: {value}" for name, value in fields.items()]
    connection.settimeout(READ_TIMEOUT)
    connection.sendall("\r\n".join([*head, "", ""]).encode() + (b"" if method == "HEAD" else body))
    return stays_open


def serve(service: Service, listener: socket.socket) -> None:
    """Gives each request a thread. An idle connection has none, because a client may keep a thousand of them."""
    idle = selectors.DefaultSelector()
    idle.register(listener, selectors.EVENT_READ)

    def attend(connection: socket.socket) -> None:
        with contextlib.suppress(OSError, ValueError, http.client.HTTPException):  # no request, or no caller
            if answer(service, connection):
                idle.register(connection, selectors.EVENT_READ, connection)
                return
        connection.close()

    while True:
        for ready, _ in idle.select():
            if ready.fileobj is listener:
                with contextlib.suppress(OSError):
                    connection, _ = listener.accept()
                    idle.register(connection, selectors.EVENT_READ, connection)
                continue

            idle.unregister(connection := ready.data)
            if is_closed(connection):
                connection.close()
                continue
            try:
                threading.Thread(target=attend, args=(connection,), daemon=True).start()
            except RuntimeError:  # the container allows no more threads
                connection.close()


def main(program: str, name: str = "") -> None:
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(most, MAX_OPEN_FILES), most))

    service = Service(name or socket.gethostname(), tier_settings.read(), load(program))
    serve(service, socket.create_server(("", PORT), backlog=1024))


if __name__ == "__main__":
    main(*sys.argv[1:])

"""The tester of `ddsctl implement`: it plays the users of a learner's program, and reports what went wrong.

A lab's checks.py marks functions with @step and calls serve(). lab.yaml runs them with the command `check NAME`.
"""

import contextlib
import http.client
import itertools
import json
import os
import random
import socket
import sys
import threading
import time
import traceback
from collections.abc import Callable, Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, NoReturn, TypeVar

T = TypeVar("T")
R = TypeVar("R")
Step = TypeVar("Step", bound=Callable[..., None])

SOCKET = "/tmp/tester.sock"
MAX_BODY = 4 << 20
MAX_SHOWN = 8  # calls in a counterexample
MAX_ROUTE = 80  # characters
START_LIMIT = 30  # seconds until a program without a port must have called a neighbour
WARM_UP_LIMIT = 8  # seconds for all rounds of warm(), and so the timeout of its calls
TIMED_OUT = "no response within"

# The only source of random choices, so that the same seed repeats a stage.
rng = random.Random()

_steps: dict[str, Callable[..., None]] = {}
_printed: list[str] = []
_thread = threading.local()  # its attribute gave_up is True from a vain wait of until() to the next call

# The module contract fills these: the steps that reply to each line of their input, and the observers of calls.
dialogues: dict[str, Callable[[Iterable[str]], Iterator[str]]] = {}
observers: list[Callable[["Call"], None]] = []


@dataclass
class Call:
    """A request with its response. The status is 0 if there was no response, and then error is the reason."""

    by: str
    to: str
    request: str
    start: float  # Unix time
    seconds: float = 0
    status: int = 0
    body: str = ""
    headers: dict[str, str] = field(default_factory=dict)  # by lower-case name
    error: str = ""
    note: str = ""  # shown in a diagram instead of the body
    sent: Any = None  # the body of the request, as call() got it
    open: bool = False  # it has not ended yet
    route: str = ""  # the method and the path, also if the request has a label
    # These words identify the request in the paths and keys of the program's calls. By default, the texts in its JSON.
    about: list[str] = field(default_factory=list)
    wanted: tuple[int, ...] = ()  # the statuses that the contract asks for, if it has got another one

    @property
    def ok(self) -> bool:
        return 200 <= self.status < 300

    @property
    def end(self) -> float:
        return self.start + self.seconds

    @property
    def response(self) -> str:
        return self.error or f"{self.status} {self.note or shorten(self.body)}".strip()

    def field(self, name: str, kind: type[T]) -> T:
        """Returns a field of the JSON object in the body, and fails the stage if it is missing."""
        try:
            value = json.loads(self.body)[name]
        except (ValueError, KeyError, TypeError):
            value = None
        if not isinstance(value, kind):
            fail(f'the response to {self.request} is not a JSON object with the {kind.__name__} "{name}"', self)
        return value


class Access(Call):
    """Something other than an HTTP request, such as reading a file. Give it the status 200; a diagram leaves it out."""

    @property
    def response(self) -> str:
        return self.note or shorten(self.body) or "empty"


class Broken(Exception):
    """The program has broken a rule."""

    def __init__(self, why: str, calls: Iterable[Call]) -> None:
        super().__init__(why)
        shown = list(calls)
        self.calls = shown[:1] + shown[1:][1 - MAX_SHOWN :]  # the last ones break the rule
        self.rule = 0
        self.unclear = False
        self.late = getattr(_thread, "gave_up", False) or any(made.error.startswith(TIMED_OUT) for made in shown[-1:])


@contextlib.contextmanager
def rule(number: int) -> Iterator[None]:
    """Names the contract's rule that a block or a function checks. A failure quotes the innermost one."""
    try:
        yield
    except Broken as broken:
        broken.rule = broken.rule or number
        raise


def shorten(text: str, width: int = 48) -> str:
    line = " ".join(text[: 4 * width].split())
    return line if len(line) <= width else line[: width - 1] + "…"


def difference(got: str, right: str) -> str:
    """Describes the first place at which a text differs from the right one."""
    at = len(os.path.commonprefix([got, right]))
    if at == len(got):
        return f"it ends after {at} of {len(right)} characters"
    if at == len(right):
        return f"it goes on with {got[at : at + 12]!r} after all {at} characters"
    return f"from character {at + 1} on, it has {got[at : at + 12]!r} instead of {right[at : at + 12]!r}"


def call(
    to: str,
    method: str,
    path: str,
    body: object = None,
    *,
    port: int = 8080,
    headers: Mapping[str, str] | None = None,
    timeout: float = 3,
    by: str = "tester",
    label: str = "",
) -> Call:
    """Sends an HTTP request on a new connection. A body that is not a string is sent as JSON.

    by and label replace the sender and the request in diagrams and messages.
    """
    _thread.gave_up = False
    made = Call(by, to, label or f"{method} {path}", time.time(), sent=body, open=True, route=f"{method} {path}")
    if isinstance(body, dict):
        made.about = [shorten(value) for value in body.values() if isinstance(value, str)]
    for observe in observers:
        observe(made)
    text = body if body is None or isinstance(body, str) else json.dumps(body)
    connection = http.client.HTTPConnection(to, port, timeout=timeout)
    try:
        connection.request(method, path, None if text is None else text.encode(), dict(headers or {}))
        response = connection.getresponse()
        data = response.read(MAX_BODY)
        if response.length and len(data) < MAX_BODY:  # read() with a limit does not notice that
            raise http.client.IncompleteRead(data)
        made.body = data.decode(errors="replace")
        made.status, made.headers = response.status, {name.lower(): value for name, value in response.getheaders()}
    except TimeoutError:
        made.error = f"{TIMED_OUT} {timeout:g} s"
    except (ConnectionRefusedError, socket.gaierror):
        made.error = "connection refused"
    except http.client.IncompleteRead:
        made.error = "connection closed in the middle of the response"
    except (OSError, http.client.HTTPException):
        made.error = "connection closed without a response"
    finally:
        connection.close()
    made.seconds = time.time() - made.start
    made.open = False
    return made


def redis(host: str, *words: str) -> Any:
    """Sends a command to Redis, and returns its reply as a string, a number, a list or None."""
    with socket.create_connection((host, 6379), timeout=3) as connection, connection.makefile("rb") as replies:
        parts = [word.encode() for word in words]
        connection.sendall(b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(p), p) for p in parts))

        def read() -> Any:
            line = replies.readline().decode().rstrip()
            kind, rest = line[:1], line[1:]
            if kind == "+":
                return rest
            if kind == ":":
                return int(rest)
            if kind not in ("$", "*"):
                raise OSError(f"{host} answered {words[0]} with {line!r}")
            if rest == "-1":
                return None
            return replies.read(int(rest) + 2)[:-2].decode() if kind == "$" else [read() for _ in range(int(rest))]

        return read()


def fail(why: str, *calls: Call) -> NoReturn:
    """Fails the stage. why says what happened, and calls are the few requests that show it."""
    raise Broken(why, calls)


def require(condition: object, why: str, *calls: Call) -> None:
    if not condition:
        fail(why, *calls)


def expect(made: Call, *statuses: int, before: Iterable[Call] = ()) -> Call:
    """Returns a call if it has one of the statuses. Otherwise it fails the stage, and also shows the calls before."""
    if made.status in statuses:
        return made
    made.wanted = statuses
    if made.error:
        fail(f"{made.request} to {made.to}: {made.error}", *before, made)
    wanted = " or ".join(map(str, statuses))
    fail(f"{made.to} answered {made.request} with {made.response}; the contract asks for {wanted}", *before, made)


def until(seconds: float, attempt: Callable[[], T], done: Callable[[T], object] = bool) -> T:
    """Repeats an attempt until it is done or the time is over, and returns its last result."""
    deadline = time.monotonic() + seconds
    while not (is_done := done(result := attempt())) and time.monotonic() < deadline:
        time.sleep(0.05)
    _thread.gave_up = not is_done
    return result


def together(work: Callable[[T], R], items: Iterable[T], at_once: int = 32) -> list[R]:
    """Does the work for several items at the same time, and returns the results in their order."""
    with ThreadPoolExecutor(at_once) as pool:
        return list(pool.map(work, items))


def warm(work: Callable[[int], Call], at_once: int = 4) -> None:
    """Sends rounds of requests that are not judged, until the program has loaded its code and answers quickly.

    work gets a new number each time. It must leave nothing behind that a stage could notice.
    """
    deadline, was_slow = time.monotonic() + WARM_UP_LIMIT, False
    for rounds in itertools.count(1):
        begin = time.monotonic()
        calls = together(work, range((rounds - 1) * at_once, rounds * at_once))
        slow = time.monotonic() - begin > 0.1
        was_slow = was_slow or slow
        # A cold program may have run into its own timeouts, and needs some time until it trusts its neighbours again.
        recovering = was_slow and any(made.status in (502, 503, 504) for made in calls)
        if time.monotonic() > deadline or not recovering and (not slow or rounds >= 4):
            return
        if recovering:
            time.sleep(0.1)


class Load:
    """Makes calls at a steady rate in the background, also between steps, until it is stopped."""

    def __init__(self, rate: float, make: Callable[[int], Call]) -> None:
        self._stopped = threading.Event()
        self._pool = ThreadPoolExecutor(64)
        self._calls = [self._pool.submit(make, 0)]
        self._thread = threading.Thread(target=self._run, args=(rate, make), daemon=True)
        self._thread.start()

    def _run(self, rate: float, make: Callable[[int], Call]) -> None:
        while not self._stopped.wait(1 / rate):
            self._calls.append(self._pool.submit(make, len(self._calls)))

    def stop(self) -> list[Call]:
        """Waits for the open calls, and returns all of them in the order of their starts."""
        self._stopped.set()
        self._thread.join()
        return [future.result() for future in self._calls]


class History:
    """Collects operations for a check with `history` in lab.yaml."""

    def __init__(self) -> None:
        self._events: list[dict[str, Any]] = []

    def add(self, made: Call, client: int, function: str, key: str, *, outcome: str = "", **result: object) -> None:
        """Adds a call as an operation. result is its value or token. By default, its status determines the outcome."""
        outcome = outcome or ("ok" if made.ok else "fail" if 400 <= made.status < 500 else "info")
        event = {"client": client, "f": function, "key": key, "by": made.by, "node": made.to, **result}
        self._events.append({**event, "type": "invoke", "time_ns": int(made.start * 1e9)})
        self._events.append({**event, "type": outcome, "time_ns": int(made.end * 1e9)})

    def print(self) -> None:
        """Makes the history the output of the current step."""
        events = sorted(self._events, key=lambda event: event["time_ns"])
        zero = events[0]["time_ns"] if events else 0
        for event in events:
            began = {"began_unix_ns": zero} if event is events[0] else {}
            _printed.append(json.dumps({**event, "time_ns": event["time_ns"] - zero, **began}))


def output(line: str) -> None:
    """Adds a line to the output of the current step."""
    _printed.append(line)


def show(made: Call) -> None:
    """Adds a call to the output of the current step."""
    output(_line(made))


def step(function: Step, name: str = "") -> Step:
    """Lets `check NAME ARGUMENT...` call a function. By default, NAME is its name, with hyphens for underscores."""
    _steps[name or function.__name__.replace("_", "-")] = function
    return function


def verdict(name: str, work: Callable[[], None]) -> tuple[int, list[str]]:
    """Does the work of a step. It returns the exit code, and the lines that explain a failure."""
    try:
        work()
    except Broken as broken:
        named = [json.dumps({"rule": broken.rule})] if broken.rule else []
        marks = [json.dumps({mark: True}) for mark in ("late", "unclear") if getattr(broken, mark)]
        return 1, [str(broken), *named, *marks, *(_line(made) for made in broken.calls)]
    except Exception as error:
        traceback.print_exc()
        place = traceback.extract_tb(error.__traceback__)[-1]
        return 2, [f"the tester failed in its step {name}: {error!r} in {place.name}, line {place.lineno}"]
    return 0, []


def _run(name: str, arguments: list[str]) -> str:
    """Runs a step. It returns an exit code, and the output in the following lines."""
    _printed.clear()
    code, lines = verdict(name, lambda: _steps[name](*arguments))
    return "\n".join([str(code), *(lines if code else _printed)])


def _line(made: Call) -> str:
    return json.dumps(
        {
            "from": made.by,
            "to": made.to,
            "request": shorten(made.request),
            "response": "no response yet" if made.open else made.response,
            "start": made.start,
            "seconds": time.time() - made.start if made.open else made.seconds,
            "failed": made.status >= 500,
            "unanswered": made.status == 0,
            "route": made.route[:MAX_ROUTE],
            "about": made.about,
            "wanted": made.wanted,
        }
    )


def _answer(connection: socket.socket) -> None:
    with connection, connection.makefile() as lines:
        seed, name, *arguments = lines.readline().rstrip("\n").split("\t")
        if name == "exit":
            os._exit(0)
        if name in dialogues:
            for reply in dialogues[name](lines):
                connection.sendall((reply + "\n").encode())
            return
        if name == "reset":
            rng.seed(seed)
        connection.sendall((_run(name, arguments) + "\n").encode())


def serve(operation: Callable[[], None] | None = None) -> NoReturn:
    """Runs steps on request. Each GET request to port 8080 carries out the operation, so a workload can measure it.

    `check reset` replaces the process first, so that no variable and no thread survives a stage.
    """

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_GET(self) -> None:
            status = 204
            try:
                (operation or (lambda: fail("there is no operation")))()
            except Broken:
                status = 502
            self.send_response_only(status)
            self.send_header("Content-Length", "0")
            self.end_headers()

    if os.path.exists(SOCKET):
        os.remove(SOCKET)
    control = socket.create_server(SOCKET, family=socket.AF_UNIX)
    web = ThreadingHTTPServer(("", 8080), Handler)
    while os.fork() != 0:
        if os.wait()[1] != 0:
            sys.exit("the tester's process has died")
    threading.Thread(target=web.serve_forever, daemon=True).start()
    while True:
        threading.Thread(target=_answer, args=(control.accept()[0],), daemon=True).start()

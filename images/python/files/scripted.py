"""A neighbour of the program that answers each request as the tester has planned, and records what arrives.

The two share the volume /data, so plans and records do not depend on the network, and survive a kill.
"""

import contextlib
import hashlib
import http.client
import itertools
import json
import random
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Literal

from contract import SLACK, on_time, stage
from tester import Call, observers

FOLDER = Path("/data")
RECORDS = FOLDER / "records"

_slow_probes: list[tuple[float, float]] = []  # the start and the end of each


@dataclass(frozen=True)
class Answer:
    """A response after a delay in seconds. A flaw strikes in the middle of its body, or at once if the status is 0."""

    status: int = 0
    body: str = ""
    delay: float = 0
    flaw: Literal["", "hang", "close"] = ""
    chunked: bool = False
    trickles: bool = False  # before it hangs, so that a timeout for each read does not end it


CLOSE, HANG = Answer(flaw="close"), Answer(flaw="hang")
CLOSE_IN_BODY = Answer(200, '{"this body": "has no end"}', flaw="close")
HANG_IN_BODY = Answer(200, CLOSE_IN_BODY.body, flaw="hang")
TRICKLE = Answer(200, CLOSE_IN_BODY.body, flaw="hang", trickles=True)


def any_answer(choices: random.Random, status: int, delay: float = 0) -> Answer:
    """Returns an answer whose body is short, empty, not ASCII or almost 32 KB long."""
    short = json.dumps({"number": choices.randrange(10**6)})
    body = choices.choice([short, short, short, "", f" Grüße, 100% {short}\r\n", short + "€" * 10_000])
    return Answer(status, body, delay, chunked=choices.random() < 0.3)


@dataclass
class Arrival(Call):
    """A request as the neighbour saw it. Its status is 0 unless the neighbour has set out to send a whole response."""

    answer: Answer = HANG


@dataclass
class Plan:
    """The answers to a request in their order, of which the last one is repeated."""

    request: str
    answers: list[Answer]
    arrivals: list[Arrival] = field(default_factory=list)


class Delays:
    """Fails the stage at the second delay of a kind. A single one, or several together, can be a lost packet."""

    def __init__(self) -> None:
        self._first: Call | None = None

    def add(self, why: str, request: Call, *calls: Call) -> None:
        if any(start < request.end and request.start < end for start, end in _slow_probes):
            return  # the way to the neighbour was slow for the tester, too
        self._first = self._first or request
        on_time(request.start <= self._first.end, why, request, *calls)


def _file(request: str, body: bytes) -> Path:
    return FOLDER / hashlib.sha256(request.encode() + b"\n" + body).hexdigest()


class Neighbour:
    """The tester's side."""

    def __init__(self, name: str, caller: str) -> None:
        self._name, self._caller = name, caller
        self._lock = threading.Lock()
        self._plans: dict[int, Plan] = {}
        self._position = 0

    def reset(self) -> None:
        for path in FOLDER.iterdir():
            path.unlink()
        RECORDS.touch()
        threading.Thread(target=self._probe, daemon=True).start()

    def _probe(self) -> None:
        """Notes when the neighbour is hard to reach. The engine's name server can be slow on an idle machine, too."""
        while True:
            time.sleep(SLACK / 2)
            if not observers:
                continue
            start, connection = time.time(), http.client.HTTPConnection(self._name, 8080, timeout=3)
            with contextlib.closing(connection), contextlib.suppress(OSError, http.client.HTTPException):
                connection.request("GET", "/healthz")
                connection.getresponse().read()
            if stage.late(start, end := time.time(), 0) and not stage.faults_on(self._name, start, end):
                _slow_probes.append((start, end))

    def plan(self, request: str, answers: list[Answer], body: str = "") -> Plan:
        """Sets the answers to a request such as "GET /items/17" with exactly this body."""
        number = random.getrandbits(63)  # not from the seed: the neighbour outlives a stage
        self._plans[number] = Plan(request, answers)
        draft = FOLDER / str(number)
        draft.write_text(json.dumps([number, [vars(answer) for answer in answers]]))
        draft.replace(_file(request, body.encode()))
        return self._plans[number]

    def catch_up(self) -> None:
        """Adds the latest arrivals to their plans."""
        with self._lock, RECORDS.open("rb") as records:
            records.seek(self._position)
            for line in itertools.takewhile(lambda line: line.endswith(b"\n"), records):
                self._position += len(line)
                number, index, start, end = json.loads(line)
                if plan := self._plans.get(number):
                    self._note(plan, plan.answers[index], start, end)

    def _note(self, plan: Plan, answer: Answer, start: float, end: float | None) -> None:
        if end is None:
            arrival = Arrival(self._caller, self._name, plan.request, start, error="no response", answer=answer)
            plan.arrivals.append(arrival)
            return
        arrival = next(arrival for arrival in plan.arrivals if arrival.start == start)
        arrival.seconds = end - start
        if answer.flaw:
            what = "connection closed" if answer.flaw == "close" else "trickles" if answer.trickles else "hangs"
            arrival.error = what + " in the body" * bool(answer.status)
        else:
            arrival.status, arrival.body, arrival.error = answer.status, answer.body, ""


def _record(*fields: object) -> None:
    with RECORDS.open("a") as records:
        records.write(json.dumps(fields) + "\n")


class _Server(ThreadingHTTPServer):
    request_queue_size = 256

    def __init__(self, unplanned: Callable[[str, bytes], Answer]) -> None:
        super().__init__(("", 8080), _Handler)
        self.unplanned = unplanned
        self.counts: dict[int, Iterator[int]] = {}  # of the arrivals, by plan


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: _Server

    def handle(self) -> None:
        with contextlib.suppress(OSError, ValueError):  # the program may give up, or be killed, at any time
            super().handle()

    def read_body(self) -> bytes:
        if "chunked" not in self.headers.get("Transfer-Encoding", ""):
            return self.rfile.read(int(self.headers.get("Content-Length", 0)))
        body = b""
        while chunk := self.rfile.read(int(self.rfile.readline(), 16) + 2)[:-2]:
            body += chunk
        return body

    def do_GET(self) -> None:
        start, request, body = time.time(), f"{self.command} {self.path}", self.read_body()
        try:
            number, answers = json.loads(_file(request, body).read_text())
        except FileNotFoundError:
            self.send(self.server.unplanned(request, body))
            return
        index = min(next(self.server.counts.setdefault(number, itertools.count())), len(answers) - 1)
        answer = Answer(**answers[index])
        _record(number, index, start, None)
        time.sleep(answer.delay)
        _record(number, index, start, time.time())
        self.send(answer)

    def do_POST(self) -> None:
        self.do_GET()

    def send(self, answer: Answer) -> None:
        body = answer.body.encode()
        halves = [body[: len(body) // 2], body[len(body) // 2 :]]
        if answer.status:
            self.send_response_only(answer.status)
            self.send_header("Content-Type", "application/json; charset=utf-8")
            if answer.chunked and self.request_version == "HTTP/1.1":
                self.send_header("Transfer-Encoding", "chunked")
                body = b"".join(b"%x\r\n%s\r\n" % (len(chunk), chunk) for chunk in [*filter(None, halves), b""])
            else:
                self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(halves[0] if answer.flaw else body)
        if answer.flaw:
            self.close_connection = True
        for byte in halves[1][:-1] if answer.trickles else b"":
            time.sleep(0.2)
            self.wfile.write(bytes([byte]))
        if answer.flaw == "hang":
            self.connection.settimeout(10)
            self.connection.recv(1)  # returns when the program gives up


def serve(unplanned: Callable[[str, bytes], Answer]) -> None:
    """Runs the neighbour. unplanned answers the requests without a plan, such as the learner's own."""
    _Server(unplanned).serve_forever()

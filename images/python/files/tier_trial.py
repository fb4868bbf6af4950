"""Lets the check of a task run a service's program in the harness, with calls whose results the check chooses."""

import random
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from email.message import Message
from types import FrameType
from typing import Any

import harness
import tier_settings
import virtual_time
from tier import Call, CallFailed, Failure, Request, load
from tier_settings import CallSettings

PATIENCE = 5  # seconds after which parallel requests count as blocked, if none has reached its call or finished
LINE_PAUSE = 0.05  # seconds for which threads wait at a line for another one to join them
LATECOMERS = 1000  # requests that follow a crowd of which the program has turned some away

reject, require = harness.fail, harness.require  # the checks in learners' copies import them from here


@dataclass(frozen=True)
class Attempt:
    host: str
    number: int  # of the attempts of its call, from 1
    start: float  # in seconds since the program got the request
    timeout: float
    headers: Message


@dataclass
class Result:
    attempts: list[Attempt] = field(default_factory=list)
    worked: bool = False
    failure: Failure | None = None


@dataclass(frozen=True)
class Crowd:
    in_call: int  # how many requests were in the held call at the same time
    blocked: int  # how many others had not finished by then
    results: list[Result]


Succeeds = Callable[[Attempt], bool]


def _as_headers(fields: dict[str, str]) -> Message:
    headers = Message()
    for name, value in fields.items():
        headers[name] = value
    return headers


class _Lockstep:
    """Lets parallel threads run each line of a program together, so that a race between two lines always happens."""

    def __init__(self, path: str, threads: int, released: threading.Event) -> None:
        self._path, self._threads, self._released = path, threads, released
        self._lock = threading.Lock()
        self._gates: dict[tuple[int, bool], threading.Event] = {}
        self._arrived: Counter[tuple[int, bool]] = Counter()

    def trace(self, frame: FrameType, event: str, _argument: Any) -> Any:
        if frame.f_code.co_filename != self._path:
            return None
        if event == "line":
            self._gather((frame.f_lineno, self._released.is_set()))  # a line is new again after the held call
        return self.trace

    def _gather(self, line: tuple[int, bool]) -> None:
        with self._lock:
            opened = self._gates.setdefault(line, threading.Event())
            self._arrived[line] += 1
            place = self._arrived[line]

        # The last thread to arrive opens the gate. The others may be waiting for a lock, or have taken another branch.
        if place < self._threads and not opened.wait(LINE_PAUSE) and place < self._arrived[line]:
            opened.wait()
        opened.set()


class Program:
    """A newly started program, with the settings of this node."""

    def __init__(self, path: str) -> None:
        self._path, self._settings = path, tier_settings.read()
        random.seed(1)
        harness.watch(path)
        harness.case()
        with harness.reporting():
            self._handle = load(path)

    def request(self, succeeds: Succeeds, headers: dict[str, str] | None = None, waited: float = 0) -> Result:
        """Lets the program handle a request that has waited in the queue for some seconds."""
        fields = ", ".join(f"{name}: {value}" for name, value in (headers or {}).items())
        harness.case(f"a request with {fields}, after {waited} s in the queue" if fields else "")
        return self._handle_one(succeeds, headers, waited)

    def _handle_one(self, succeeds: Succeeds, headers: dict[str, str] | None = None, waited: float = 0) -> Result:
        harness.progress()
        result, begin = Result(), virtual_time.now()

        def work() -> None:
            result.worked = True
            time.sleep(self._settings.work)

        def call_for(call: CallSettings) -> Call:
            def attempt(timeout: float, fields: dict[str, str]) -> None:
                number = 1 + sum(earlier.host == call.host for earlier in result.attempts)
                require(number <= call.attempts, f"a request made attempt {number}, but the limit is {call.attempts}")
                made = Attempt(call.host, number, virtual_time.now() - begin, timeout, _as_headers(fields))
                result.attempts.append(made)
                if not succeeds(made):
                    raise CallFailed

            return Call(call.host, call.timeout, call.attempts, call.optional, attempt)

        calls = [call_for(call) for call in self._settings.calls]
        with harness.reporting():
            try:
                self._handle(Request(_as_headers(headers or {}), begin - waited, calls, work))
            except Failure as failure:
                result.failure = failure
        return result

    def crowd(self, count: int, held: str, succeeds: Succeeds) -> Crowd:
        """Sends parallel requests, and holds their calls to one service until each is in that call or finished."""
        harness.case(f"{count} parallel requests, whose calls to {held} are slow")
        start, released = threading.Barrier(count), threading.Event()
        lockstep = _Lockstep(self._path, count, released)
        in_call: list[Attempt] = []
        results: list[Result] = []

        def hold(attempt: Attempt) -> bool:
            if attempt.host == held and not released.is_set():
                in_call.append(attempt)
                released.wait()
            return succeeds(attempt)

        def run() -> None:
            start.wait()
            sys.settrace(lockstep.trace)
            results.append(self._handle_one(hold))

        def blocked() -> int:
            return count - len(in_call) - len(results)

        for _ in range(count):
            threading.Thread(target=run, daemon=True).start()

        waiting = count
        while waiting > 0 and virtual_time.wait(lambda: blocked() < waiting, PATIENCE):  # noqa: B023 (it ends first)
            waiting = blocked()
        if in_call and results and not waiting:
            self._insist(held, len(in_call), succeeds)

        released.set()
        if not virtual_time.wait(lambda: len(results) == count, 5 * PATIENCE):
            harness.fail_blocked()
        return Crowd(len(in_call), waiting, results)

    def _insist(self, held: str, in_call: int, succeeds: Succeeds) -> None:
        """Checks that a program that has begun to do without a call goes on like that while nothing changes."""

        def refuse(attempt: Attempt) -> bool:
            if attempt.host == held:
                full = f"{in_call} requests were still waiting for {held}, and others had gone without it"
                reject(f"{full}, but then one more called it: the limit must hold however many requests arrive")
            return succeeds(attempt)

        for _ in range(LATECOMERS):
            self._handle_one(refuse)

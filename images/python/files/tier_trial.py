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
LATER_ROUNDS = 4  # in which a crowd is held again: enough for two retries, each after a pause
OWN_THREADS = 500  # requests of a program that each get a thread, as in a service; later ones save that time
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


class _Holds:
    """Holds parallel requests in rounds, to find out whether the others can go on in the meantime."""

    def __init__(self, requests: int) -> None:
        self._requests = requests
        self.first_released = self._released = threading.Event()
        self.held: list[str] = []  # what each request of this round is held in
        self.results: list[Result] = []

    def hold(self, what: str) -> None:
        released, held = self._released, self.held
        if not released.is_set():
            held.append(what)
            released.wait()

    def _blocked(self) -> int:
        return self._requests - len(self.held) - len(self.results)

    def await_all(self) -> int:
        """Waits until each request is held or finished, and returns how many are blocked instead."""
        blocked = self._requests
        while blocked > 0 and virtual_time.wait(lambda: self._blocked() < blocked, PATIENCE):  # noqa: B023 (it ends first)
            blocked = self._blocked()
        return blocked

    def check_later_ones(self) -> None:
        for _ in range(LATER_ROUNDS):
            released, self._released, self.held = self._released, threading.Event(), []
            released.set()

            if (blocked := self.await_all()) and self.held:
                seen = f"{blocked} of {self._requests} requests waited while another one was in {self.held[0]}"
                reject(f"{seen}: is a lock held during {self.held[0]}?")

    def end(self) -> None:
        self._released.set()


class Program:
    """A newly started program, with the settings of this node."""

    def __init__(self, path: str) -> None:
        self._path, self._settings = path, tier_settings.read()
        self._requests = 0
        random.seed(1)
        harness.watch(path)
        harness.case()
        with harness.reporting():
            self._handle = load(path)

    def request(self, succeeds: Succeeds, headers: dict[str, str] | None = None, waited: float = 0) -> Result:
        """Lets the program handle a request that has waited in the queue for some seconds."""
        fields = ", ".join(f"{name}: {value}" for name, value in (headers or {}).items())
        harness.case(f"a request with {fields}, after {waited} s in the queue" if fields else "")

        self._requests += 1
        if self._requests > OWN_THREADS:
            return self._handle_one(succeeds, headers, waited)

        results: list[Result] = []
        thread = threading.Thread(target=lambda: results.append(self._handle_one(succeeds, headers, waited)))
        thread.start()
        thread.join()
        return results[0]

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
        """Sends parallel requests, and holds their calls to one service until each is in that call or finished.

        It then holds their retries and the pauses before them in the same way, and fails if that blocks a request.
        """
        harness.case(f"{count} parallel requests, whose calls to {held} are slow")
        start, holds = threading.Barrier(count), _Holds(count)
        lockstep = _Lockstep(self._path, count, holds.first_released)

        def hold(attempt: Attempt) -> bool:
            if attempt.host == held:
                holds.hold("a retry" if attempt.number > 1 else "a call")
            return succeeds(attempt)

        def trace(frame: FrameType, event: str, argument: Any) -> Any:
            if holds.first_released.is_set() and self._is_own_pause(frame):
                holds.hold("a pause")
            return lockstep.trace(frame, event, argument)

        def run() -> None:
            start.wait()
            sys.settrace(trace)
            holds.results.append(self._handle_one(hold))

        for _ in range(count):
            threading.Thread(target=run, daemon=True).start()

        blocked, in_call = holds.await_all(), len(holds.held)
        if in_call and holds.results and not blocked:
            self._insist(held, in_call, succeeds)

        if not blocked:
            holds.check_later_ones()
        holds.end()
        if not virtual_time.wait(lambda: len(holds.results) == count, 5 * PATIENCE):
            harness.fail_blocked()
        return Crowd(in_call, blocked, holds.results)

    def _is_own_pause(self, frame: FrameType) -> bool:
        caller = frame.f_back
        return frame.f_code is time.sleep.__code__ and caller is not None and caller.f_code.co_filename == self._path

    def _insist(self, held: str, in_call: int, succeeds: Succeeds) -> None:
        """Checks that a program that has begun to do without a call goes on like that while nothing changes."""

        def refuse(attempt: Attempt) -> bool:
            if attempt.host == held:
                full = f"{in_call} requests were still waiting for {held}, and others had gone without it"
                reject(f"{full}, but then one more called it: the limit must hold however many requests arrive")
            return succeeds(attempt)

        for _ in range(LATECOMERS):
            self._handle_one(refuse)

"""Checks vault.py in a process of its own, so that the running vault never sees the tokens that are made up here."""

import sys
import threading
from collections.abc import Callable
from itertools import count
from pathlib import Path
from types import FrameType
from typing import Any

import harness  # only in the lab: ddsctl lab exec etcd-locks vault python3 /app/check.py
import plumbing
import virtual_time

PROGRAM = Path(__file__).with_name("vault.py")
MAX_PAUSES = 40

# A request stays paused until its rival has ended, or has waited for longer than any timeout or retry limit.
PAUSE = 24 * 60 * 60  # seconds
PAUSE_STEPS = 10_000

tokens = count(93, 2)  # they soon get another digit
written: list[int] = []


def write(owner: str, token: int) -> None:
    written.append(token)


class Request(threading.Thread):
    """One call of use. It stops before its step number pause_at: a step is a line of the program, or its write."""

    def __init__(self, use: Callable[[str, int], None], owner: int, token: int, pause_at: int = 0) -> None:
        super().__init__(daemon=True)
        self.use, self.owner, self.token, self.pause_at = use, f"contender-{owner}", token, pause_at
        self.steps = 0
        self.refused = False
        self.paused = ""  # where
        self.stopped, self.resume = threading.Event(), threading.Event()
        self.start()

    def run(self) -> None:
        sys.settrace(self.trace)
        with harness.reporting():
            try:
                self.use(self.owner, self.token)
            except plumbing.Refused:
                self.refused = True
        self.stopped.set()

    def trace(self, frame: FrameType, event: str, _: object) -> Any:
        writing = frame.f_code is write.__code__
        if not writing and frame.f_code.co_filename != str(PROGRAM):
            return None

        if event == "line":
            self.steps += 1
            if self.steps == self.pause_at:
                self.paused = "at the start of its write" if writing else f"before line {frame.f_lineno}"
                self.stopped.set()
                self.resume.wait()
        return self.trace

    def finish(self) -> None:
        self.resume.set()
        self.join()


def expect(use: Callable[[str, int], None], owner: int, token: int, accepted: bool, what: str) -> None:
    harness.progress(what)
    before = len(written)
    request = Request(use, owner, token)
    request.finish()

    new = written[before:]
    if accepted and request.refused:
        harness.fail(f"the vault refused {what}")
    if accepted and new != [token]:
        harness.fail(f"{what} must be written once, but write got the tokens {new}")
    if not accepted and new:
        harness.fail(f"the vault wrote {what}")
    if not accepted and not request.refused:
        harness.fail(f"the vault did not write {what}, but reported success: raise Refused")


def in_turn(use: Callable[[str, int], None]) -> None:
    old = next(tokens)
    expect(use, 1, old, True, f"the first request (token {old})")
    for owner in 2, 3, 1, 1, 2:
        harness.case()
        new = next(tokens)
        expect(use, owner, new, True, f"token {new} after token {old}")
        expect(use, owner, new, True, f"the owner's second request with token {new}")
        expect(use, owner % 3 + 1, old, False, f"token {old} after token {new}")
        expect(use, owner, new - 1, False, f"token {new - 1} after token {new} and a refused token {old}")
        expect(use, owner, new, True, f"the current token {new} after a stale request")
        old = new


def race(use: Callable[[str, int], None], step: int, older_first: bool) -> bool:
    """Pauses one request at a step, and sends another. Returns whether there is such a step."""
    old, new = next(tokens), next(tokens)
    written.clear()
    harness.case(f"the tokens {old} and {new} arrive at the same time")

    first = Request(use, 1, old if older_first else new, pause_at=step)
    first.stopped.wait()
    second = Request(use, 2, new if older_first else old)
    virtual_time.wait(lambda: second.stopped.is_set() or second.steps > PAUSE_STEPS, PAUSE)
    first.finish()
    second.finish()

    story = f"token {first.token} was paused {first.paused or 'nowhere'} while token {second.token} arrived"
    if new not in written:
        harness.fail(f"{story}, and the newer one was not written")
    if old in written[written.index(new) :]:
        harness.fail(f"{story}, and the vault wrote {old} after {new}")
    expect(use, 1 if older_first else 2, old, False, f"token {old} again, after {story}")
    return bool(first.paused)


def at_once(use: Callable[[str, int], None]) -> None:
    for older_first in True, False:
        for step in range(1, MAX_PAUSES):
            if not race(use, step, older_first):
                break


def serve(use: Callable[[str, int], None]) -> None:
    check(use)
    harness.succeed()


check = harness.choose(in_turn, at_once)
plumbing.write, plumbing.serve = write, serve
harness.watch(PROGRAM)
harness.run()
harness.fail(f"{PROGRAM.name} ended without calling serve")

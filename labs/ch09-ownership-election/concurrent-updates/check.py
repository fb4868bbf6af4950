"""Checks tally.py in a process of its own, with a store in memory that lets a rival write at the worst moments."""

import random
import time
from collections.abc import Callable, Container
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path

import harness  # only in the lab: ddsctl lab exec concurrent-updates tally-1 python3 /app/check.py
import plumbing

PROGRAM = Path(__file__).with_name("tally.py")
CALL_SECONDS = 0.001
MAX_CALLS = 1000  # of one addition, after its last setback
DOZENS = 24  # lost races that an addition must survive
ENDLESS = 10_000  # more setbacks than fit into the five seconds of a request, so that any limit or timeout is reached

Add = Callable[[str, int], int]

chance = random.Random(1)
names = (f"votes-{n}" for n in count(1))
versions = count(chance.randrange(1000, 2000), 7)
counters: dict[str, tuple[int, int]] = {}


@dataclass
class Setbacks:
    rival_before: Container[int] = ()  # the numbers of the calls before which a rival adds 1
    lost_races: int = 0  # the number of writes before which it does
    outage: range = range(0)  # the numbers of the calls that do not reach etcd
    lost_response: bool = False  # to the first write that takes effect


@dataclass
class Trial:
    """One addition to a counter of its own."""

    start: int
    setbacks: Setbacks
    name: str = field(default_factory=lambda: next(names))
    amount: int = field(default_factory=lambda: chance.randrange(2, 9))
    calls: list[str] = field(default_factory=list)
    last_setback: int = 0  # the number of its call
    rivals: int = 0
    written: int | None = None
    overwrote: str = ""  # the call that has replaced a rival's increment

    def value(self) -> int:
        return counters.get(self.name, (0, 0))[0]

    def begin_call(self, call: str) -> None:
        self.calls.append(call)
        number = len(self.calls)
        if number > self.last_setback + MAX_CALLS:
            harness.fail_in_loop(f"it has made {MAX_CALLS} calls with nothing in its way: {', '.join(self.calls[-3:])}")
        time.sleep(CALL_SECONDS)

        if number in self.setbacks.outage:
            self.note_setback()
            raise ConnectionError("etcd does not respond: timed out")

        races = call != "read" and self.rivals < self.setbacks.lost_races
        if races or number in self.setbacks.rival_before:
            self.note_setback()
            if call.startswith("write(") and not self.overwrote:
                self.overwrote = f"after {self.rivals} conflicts, your {call}" if self.rivals else f"your {call}"
            counters[self.name] = self.value() + 1, next(versions)
            self.rivals += 1

    def note_setback(self) -> None:
        self.last_setback = len(self.calls)
        harness.progress()

    def store(self, name: str, value: int) -> None:
        counters[name] = value, next(versions)
        if name == self.name:
            first, self.written = self.written is None, value
            if first and self.setbacks.lost_response:
                raise ConnectionError("etcd does not respond: timed out")


trial = Trial(0, Setbacks())  # the current one


def read(name: str) -> tuple[int, int]:
    trial.begin_call("read")
    return counters.get(name, (0, 0))


def write(name: str, value: int) -> None:
    trial.begin_call(f"write({value})")
    trial.store(name, value)


def write_if(name: str, value: int, version: int) -> bool:
    trial.begin_call(f"write_if({value}, version {version})")
    if counters.get(name, (0, 0))[1] != version:
        return False
    trial.store(name, value)
    return True


def try_add(add: Add, story: str, setbacks: Setbacks, start: int = 10, may_fail: bool = False) -> list[str]:
    """Checks one addition, and returns its calls. One that may fail can raise an exception."""
    global trial
    trial = Trial(start, setbacks)
    if start:
        counters[trial.name] = start, next(versions)

    harness.case(story)
    try:
        result = add(trial.name, trial.amount)
    except Exception:
        if not may_fail:
            raise
        if trial.written is None:
            return trial.calls
        result = trial.value()

    expected = start + trial.amount + trial.rivals
    if trial.written is None:
        harness.fail(f"{story}: add reported success without having added anything")
    if trial.value() != expected:
        total = f"{start} + {trial.amount}" + (f" + the rival's {trial.rivals}" if trial.rivals else "")
        cause = f"{trial.overwrote} overwrote another replica's increment, so " if trial.overwrote else ""
        harness.fail(f"{story}: {cause}the counter is {trial.value()}, but {total} is {expected}")
    if result not in range(trial.written, expected + 1):
        harness.fail(f"{story}: add returned {result!r} instead of the new value {trial.written}")
    return trial.calls


def rivals(add: Add) -> None:
    for start in chance.randrange(10, 90), 0:
        for number, call in enumerate(try_add(add, "without a rival", Setbacks(), start), 1):
            story = f"another replica added 1 just before your {call.partition('(')[0]}"
            try_add(add, story, Setbacks(rival_before=[number]), start)

    for races in 2, DOZENS:
        try_add(add, f"other replicas wrote first {races} times in a row", Setbacks(lost_races=races))
    try_add(add, "other replicas kept writing first", Setbacks(lost_races=ENDLESS), may_fail=True)


def failures(add: Add) -> None:
    calls = try_add(add, "without a failure", Setbacks())
    try_add(add, "etcd carried out your write, but its response was lost", Setbacks(lost_response=True), may_fail=True)

    for number, call in enumerate(calls, 1):
        for length, how in (1, "for a moment"), (ENDLESS, "for a long time"):
            story = f"etcd was down {how}, and did not get your {call.partition('(')[0]}"
            try_add(add, story, Setbacks(outage=range(number, number + length)), may_fail=True)


def serve(add: Add) -> None:
    check(add)
    harness.succeed()


check = harness.choose(rivals, failures)
plumbing.read, plumbing.write, plumbing.write_if, plumbing.serve = read, write, write_if, serve
harness.watch(PROGRAM)
harness.run()
harness.fail(f"{PROGRAM.name} ended without calling serve")

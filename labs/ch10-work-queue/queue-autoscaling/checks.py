"""Runs scaler.py against a simulated queue, in virtual time."""

import time
from bisect import bisect
from collections.abc import Callable, Iterator
from pathlib import Path
from statistics import mean
from unittest.mock import patch

import harness  # only in the lab: ddsctl lab exec queue-autoscaling scaler python3 /app/checks.py
import scaling

PROGRAM = Path(__file__).with_name("scaler.py")
MAX_SLOTS = 12
TICKS = 20  # per second
WINDOW = 10  # seconds that the queue's averages cover


class Queue:
    """A queue and its worker. arrives reports whether an order arrives at a tick."""

    def __init__(self, arrives: Callable[[int], bool], processing_seconds: float, waiting: int = 0) -> None:
        self.arrives, self.processing_seconds, self.waiting = arrives, processing_seconds, waiting
        self.now, self.slots = 0, 1
        self.arrivals: list[int] = []
        self.ends: list[int] = []  # of all orders that have been started, ascending
        self.slots_by_second: list[int] = []

    def run(self, seconds: int) -> None:
        """Lets the program control the slots for a time."""
        harness.case()
        with patch.multiple(scaling, measurements=lambda: self.measurements(seconds), set_slots=self.set_slots):
            harness.run()

        if len(self.slots_by_second) < seconds:
            harness.fail("scaler.py ends, but it must keep reading measurements()")
        if max(self.slots_by_second) > MAX_SLOTS:
            harness.fail(f"the worker gets {max(self.slots_by_second)} slots, but its limit is {MAX_SLOTS}")

    def set_slots(self, slots: int, needed: int) -> None:
        self.slots = scaling.whole_number(slots)

    def measurements(self, seconds: int) -> Iterator[scaling.Load]:
        for _ in range(seconds):
            start = self.now - WINDOW * TICKS
            rate = sum(start < tick for tick in self.arrivals) / WINDOW
            measured = any(start < tick <= self.now for tick in self.ends)
            load = scaling.Load(self.waiting, rate, self.processing_seconds if measured else 0)
            harness.progress(str(load))
            yield load

            time.sleep(1)
            self.slots_by_second.append(self.slots)
            for _ in range(TICKS):
                self.tick()

    def tick(self) -> None:
        self.now += 1
        if self.arrives(self.now):
            self.arrivals.append(self.now)
            self.waiting += 1

        busy = len(self.ends) - bisect(self.ends, self.now)
        started = min(self.waiting, max(self.slots - busy, 0))
        self.waiting -= started
        self.ends += [self.now + round(self.processing_seconds * TICKS)] * started


def every(ticks: int) -> Callable[[int], bool]:
    return lambda tick: tick % ticks == 0


def steady() -> str:
    for rate, seconds in (4, 1), (2, 4), (10, 0.5), (1, 3):
        queue = Queue(every(TICKS // rate), seconds)
        queue.run(150)

        busy, settled = rate * seconds, queue.slots_by_second[-30:]
        slots = mean(settled)
        seen = f"at {rate}/s and {seconds} s per order, it provides {slots:.3g} slots"
        if not queue.ends:
            harness.fail(f"{seen}: the first order never starts, so processing_seconds stays 0")
        if slots < busy:
            harness.fail(f"{seen}: too few, {queue.waiting} orders are waiting")
        if busy / slots > 0.92:
            harness.fail(f"{seen}: they are {busy / slots:.0%} busy, so random arrivals would pile up")
        if slots > 1.5 * busy + 1:
            harness.fail(f"{seen}: too many, they are only {busy / slots:.0%} busy")
        if max(settled) - min(settled) > 1:
            harness.fail(f"{seen} on average, but flaps between {min(settled)} and {max(settled)}")

    Queue(every(1), 2).run(60)  # it needs far more than MAX_SLOTS
    return "the slots fit four different loads"


def backlog() -> str:
    queue = Queue(lambda _: False, 1, waiting=100)
    queue.run(60)
    if queue.waiting:
        harness.fail(f"100 orders of 1 s were waiting, and no more arrived: after a minute, {queue.waiting} still wait")
    return "100 waiting orders are gone within a minute"


def night() -> str:
    evening, morning = 30, 90  # seconds
    queue = Queue(lambda tick: tick == morning * TICKS or (tick <= evening * TICKS and tick % TICKS == 0), 1)
    queue.run(morning + 8)

    if idle := max(queue.slots_by_second[evening + 30 : morning]):
        harness.fail(f"30 s after the last order, the number of slots is {idle}")
    if queue.waiting:
        harness.fail("the first order of the morning gets no slot within 8 s; its processing_seconds is still 0")
    return "no slots at night, and one for the first order"


if __name__ == "__main__":
    check = harness.choose(steady, backlog, night)
    harness.watch(PROGRAM)
    harness.succeed(check())

"""The periods in which a contract suspends its time limits, and the deadlines that follow from them."""

import re
from collections.abc import Iterable
from typing import NamedTuple

from contract import DEADLY, Fault, stage

STARTING = 1  # seconds that a neighbour may need after its container has started
DISK_BACKLOG = 2  # seconds in which a program catches up after its disk was slow
UNITS = {"ms": 0.001, "s": 1, "m": 60, "h": 3600}


class Outage(NamedTuple):
    """A failure. The rule gives the program some seconds of grace after its end, which the event describes."""

    start: float
    end: float
    grace: float
    rule: int = 0
    event: str = ""

    @property
    def over(self) -> float:
        return self.end + self.grace


def failures(program: str, neighbour: str) -> list[Fault]:
    """Returns the faults that let a neighbour fail for the program."""
    hitting = (f for f in stage.faults if f.hits(f"{program}->{neighbour}"))
    return [f for f in hitting if f.kind != "delay" and f.targets != [program]]


def hangs(f: Fault) -> bool:
    """Reports whether a fault holds a single request for a fixed time."""
    return f.params.get("action", "").startswith("hold") and "nth" in f.params and "delay" in f.params


def period(f: Fault, timeout: float) -> tuple[float, float]:
    """Returns when a neighbour has failed. A single request that hangs counts only until its timeout."""
    if hangs(f):
        held = sum(float(number) * UNITS[unit] for number, unit in re.findall(r"([\d.]+)(ms|[hms])", f.params["delay"]))
        return f.began, f.ended - max(held - timeout, 0)
    return f.began, f.ended + (STARTING if f.kind in DEADLY else 0)


def deaths(node: str) -> list[Fault]:
    return [f for f in stage.faults if f.kind in DEADLY and f.hits(node)]


def restarts(program: str, grace: float, rule: int) -> list[Outage]:
    return [Outage(f.began, f.ended, grace, rule, "the restart") for f in deaths(program)]


def slow_disk(rule: int) -> list[Outage]:
    return [Outage(f.began, f.ended, DISK_BACKLOG, rule, "the disk was slow") for f in stage.faults if f.kind == "io"]


def excused(start: float, end: float, outages: Iterable[Outage]) -> bool:
    """Reports whether a period touches an outage or its grace."""
    return any(o.start <= end and not stage.late(o.end, start, o.grace) for o in outages)


def missed(limit: Outage, done: float, outages: Iterable[Outage]) -> Outage | None:
    """Returns the time limit that was exceeded at a moment, if any. An outage that begins in time extends it."""
    if done <= limit.over:
        return None
    for o in sorted(outages):
        if o.over > limit.over and not stage.late(limit.end, o.start, limit.grace):
            limit = o
    return limit if stage.late(limit.end, done, limit.grace) else None

"""Connects planner.py to the coordinator, which passes the number of parts and reads one merge per line."""

import contextlib
import sys
from collections.abc import Callable
from dataclasses import dataclass

_merges: list[str] = []


@dataclass(frozen=True)
class Result:
    """The counts for the parts from start up to, but not including, end."""

    start: int
    end: int

    @property
    def parts(self) -> int:
        return self.end - self.start

    def __str__(self) -> str:
        return f"{self.start}-{self.end}"


def merge(left: Result, right: Result) -> Result:
    """The coordinator checks that the merges use each result exactly once."""
    first, second = sorted([left, right], key=lambda result: result.start)
    _merges.append(f"{first} {second}\n")
    return Result(first.start, second.end)


def serve(reduce: Callable[[list[Result]], object]) -> None:
    with contextlib.redirect_stdout(sys.stderr):  # a print in the planner is no merge
        reduce([Result(part, part + 1) for part in range(int(sys.argv[1]))])
    sys.stdout.writelines(_merges)

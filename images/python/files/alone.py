"""Plays one user alone, so that nothing depends on luck: short sequences of requests, and requests with known outcomes.

ddsctl breaks each call that the program makes for such a request. It runs `check outcome arrange NAME`, injects the
fault, runs `check outcome send`, heals the fault, and runs `check outcome finish`.
"""

import contextlib
import itertools
from collections.abc import Callable, Generator, Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from typing import TypeVar

from tester import Call, show, step

Move = TypeVar("Move")
# An Outcome prepares the lab, yields the function that sends the request, gets that request back, and cleans up.
Outcome = Generator[Callable[[], Call], Call, None]

_outcomes: dict[str, Callable[[], Outcome]] = {}
_sender = ThreadPoolExecutor(1)


def each_sequence(moves: Sequence[Move], longest: int) -> Iterator[tuple[Move, ...]]:
    """Yields all sequences of up to a number of moves. The shortest come first, because they explain a bug best."""
    for length in range(longest + 1):
        yield from itertools.product(moves, repeat=length)


def outcome(name: str) -> Callable[[Callable[[], Outcome]], Callable[[], Outcome]]:
    """Marks the function for an outcome that lab.yaml names, such as "an acquisition that wins"."""

    def mark(function: Callable[[], Outcome]) -> Callable[[], Outcome]:
        _outcomes[name] = function
        return function

    return mark


class _Try:
    """An outcome that has been arranged."""

    def __init__(self, name: str) -> None:
        self._steps = _outcomes[name]()
        self._request = next(self._steps)
        self._sent: Future[Call] | None = None

    def send(self) -> Future[Call]:
        self._sent = self._sent or _sender.submit(self._request)
        return self._sent

    def finish(self) -> None:
        made = self.send().result()
        with contextlib.suppress(StopIteration):
            self._steps.send(made)
        show(made)


_tries: list[_Try] = []


def _outcome(phase: str, name: str = "") -> None:
    if phase == "arrange":
        _tries.append(_Try(name))
    elif phase == "send":
        _tries[-1].send()
    else:
        _tries.pop().finish()


step(_outcome, "outcome")

"""Plays one user alone, so that nothing depends on luck: short sequences of requests, and requests with known outcomes.

ddsctl breaks each call that the program makes for such a request. It runs `check outcome arrange NAME`, injects the
fault, runs `check outcome send`, heals the fault, and runs `check outcome finish`.

It also kills the program after each write for such a request. Then it runs `write FOLDER NUMBER DELAY` instead of
`send`, `killed` after the kill, `writes` before `finish`, and `recall` after a second restart.
"""

import contextlib
import itertools
import os
import time
from collections.abc import Callable, Generator, Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path
from typing import TypeVar

from tester import Call, output, show, step

Move = TypeVar("Move")
# An Outcome prepares the lab, yields the function that sends the request, gets that request back, and cleans up.
Outcome = Generator[Callable[[], Call], Call, None]

_outcomes: dict[str, Callable[[], Outcome]] = {}
_recalls: list[Callable[[], None]] = []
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


def recall(function: Callable[[], None]) -> Callable[[], None]:
    """Marks the function that asks a restarted program for everything that it has confirmed."""
    _recalls.append(function)
    return function


def _files(folder: str) -> dict[Path, tuple[int, int]]:
    found = {}
    for path in (Path(parent, name) for parent, _, names in os.walk(folder) for name in names):
        with contextlib.suppress(OSError):  # it was just renamed
            status = path.stat()
            found[path] = status.st_size, status.st_mtime_ns
    return found


class _Writes:
    """Counts the writes to a folder, each of which is delayed. Changes in between, such as a rename, do not count."""

    def __init__(self, folder: str, delay: float) -> None:
        self.count = 0
        self.last = time.monotonic()
        self._folder, self._delay, self._seen = folder, delay, _files(folder)

    def look(self) -> None:
        seen, self._seen = self._seen, _files(self._folder)
        if seen != self._seen and time.monotonic() > self.last + 0.8 * self._delay:
            self.count += 1
            self.last = time.monotonic()

    def wait_for(self, number: int, request: Future[Call]) -> None:
        """Returns after the write with a number, or if no more can be expected."""
        while self.count < number and time.monotonic() < self.last + (1.5 if request.done() else 4) * self._delay:
            time.sleep(0.01)
            self.look()


class _Try:
    """An outcome that has been arranged."""

    def __init__(self, name: str) -> None:
        self._steps = _outcomes[name]()
        self._request = next(self._steps)
        self._sent: Future[Call] | None = None
        self.writes: _Writes | None = None

    def send(self) -> Future[Call]:
        self._sent = self._sent or _sender.submit(self._request)
        return self._sent

    def finish(self) -> None:
        made = self.send().result()
        with contextlib.suppress(StopIteration):
            self._steps.send(made)
        show(made)


_tries: list[_Try] = []


def _outcome(*words: str) -> None:
    match words:
        case "arrange", name:
            _tries.append(_Try(name))
        case ("send",):
            _tries[-1].send()
        case "write", folder, number, delay:
            _tries[-1].writes = writes = _Writes(folder, float(delay))
            writes.wait_for(int(number), _tries[-1].send())
        case ("killed",) if _tries[-1].writes:
            _tries[-1].writes.look()
        case ("writes",):
            output(str(_tries[-1].writes.count if _tries[-1].writes else 0))
        case ("finish",):
            _tries.pop().finish()
        case ("recall",):
            for function in _recalls:
                function()
        case _:
            raise ValueError(f"no phase of an outcome: {words}")


step(_outcome, "outcome")

"""Runs a learner's program for the check of a task, in the check's own process and in virtual time.

A check calls watch, and then case for each situation that it tries. It ends with succeed or fail. A failure is reported
with what the program has printed during the case. So is an exception, an endless loop or a deadlock, with its line.
"""

import _thread
import contextlib
import io
import os
import sys
import time
import traceback
from collections import deque
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import NoReturn, TypeVar

import frozen
import stuck
import virtual_time

MAX_RUNNING = 3  # seconds of CPU time without progress, so a busy machine does not shorten them
MAX_BLOCKED = 6  # seconds without progress, for a wait that virtual_time does not see
TICK = 0.05  # seconds between two looks of the watchdog

PRINTS_HEADING = "the program printed:"  # ddsctl splits a report at this line
SHOWN_LINES = 1000 if os.isatty(1) else 20
SHOWN_WIDTH = 150
NOTED_PRINTS = 3000  # characters that outlast a frozen process

Check = TypeVar("Check", bound=Callable[..., object])


class _Prints(io.TextIOBase):
    """Keeps the end of what is written to it."""

    def __init__(self) -> None:
        self.pieces: deque[str] = deque(maxlen=10 * SHOWN_LINES)
        self.tail = ""

    def write(self, text: str) -> int:
        self.pieces.append(text[:10_000])
        self.tail = (self.tail + text[:10_000])[-NOTED_PRINTS:]
        _note_case()
        return len(text)

    def clear(self) -> None:
        self.pieces.clear()
        self.tail = ""


_prints = _Prints()
_ending = _thread.allocate_lock()
_program = ""
_story = ""
_steps = 0  # of progress


def choose(*checks: Check) -> Check:
    """Returns the check that the command line names."""
    by_name = {check.__name__.replace("_", "-"): check for check in checks}
    if len(sys.argv) != 2 or sys.argv[1] not in by_name:
        end(2, f"usage: python3 {sys.argv[0]} {' | '.join(by_name)}")
    return by_name[sys.argv[1]]


def capture_prints() -> None:
    sys.stdout = sys.stderr = _prints


def add_prints(text: str) -> None:
    """Adds what the program has printed in another process."""
    for line in text.splitlines(keepends=True):
        _prints.write(line)


def printed() -> str:
    return "".join(_prints.pieces.copy())


def watch(program: str | Path) -> None:
    """Captures the prints, and starts the virtual clock and the watchdog. Further calls change nothing."""
    global _program
    if _program:
        return

    _program = str(program)
    frozen.supervise(_program, _fail_frozen)
    frozen.allow(MAX_RUNNING)

    capture_prints()
    sys.excepthook = lambda _kind, error, _trace: _fail_with(error)
    virtual_time.install()
    _thread.start_new_thread(_watchdog, ())  # the virtual clock does not wait for such a thread


def run() -> None:
    """Runs the program as a script."""
    with reporting():
        exec(compile(Path(_program).read_bytes(), _program, "exec"), {"__name__": "__main__", "__file__": _program})


def case(story: str = "") -> None:
    """Begins a case, and forgets the earlier prints. The story is shown with an exception or a stuck line."""
    _prints.clear()
    progress(story)


def progress(story: str | None = None) -> None:
    """Gives the program new time. Call it only for something that the program cannot repeat for ever."""
    global _steps, _story
    _steps += 1
    _story = _story if story is None else story
    _note_case()
    virtual_time.reset_polls()


def end(code: int, text: str) -> NoReturn:
    """Prints a text and exits. The program can neither catch that nor delay it."""
    _ending.acquire()  # only the first thread reports
    with contextlib.suppress(OSError), open(1, "w", encoding="utf-8", errors="replace", closefd=False) as output:
        print(text, file=output)
    os._exit(code)


def succeed(text: str = "no mistake found") -> NoReturn:
    end(0, text)


def fail(mistake: str) -> NoReturn:
    lines = [line[:SHOWN_WIDTH] for line in printed().splitlines() if line.strip()]
    if len(lines) > SHOWN_LINES:
        lines = ["...", *lines[1 - SHOWN_LINES :]]
    end(1, "\n".join([mistake, PRINTS_HEADING, *lines] if lines else [mistake]))


def require(holds: object, otherwise: str) -> None:
    if not holds:
        fail(otherwise)


@contextlib.contextmanager
def reporting() -> Iterator[None]:
    """Fails the check if the block raises an exception."""
    try:
        yield
    except BaseException as error:
        _fail_with(error)


def fail_blocked() -> NoReturn:
    """Fails the check with the lines at which the program's threads are waiting."""
    _fail_in_case(f"{_place(*stuck.waiting_lines(_program))} never stops waiting: is this a deadlock?")


def fail_in_loop(sign: str) -> NoReturn:
    """Fails the check with the loop from which the program has made one call too many."""
    _fail_in_case(f"{_place(stuck.calling_line(_program))} is in a loop that does not end: {sign}")


def describe(error: BaseException) -> str:
    """Returns an exception with the last line of the program that it has passed."""
    lines = [frame.lineno for frame in traceback.extract_tb(error.__traceback__) if frame.filename == _program]
    return f"{_place(*lines[-1:])}: {type(error).__name__}: {str(error)[: 2 * SHOWN_WIDTH]}"


def _fail_with(error: BaseException) -> NoReturn:
    _fail_in_case(describe(error))


def _fail_running(line: int | None) -> NoReturn:
    _fail_in_case(f"{_place(line)} has been running for {MAX_RUNNING} s: is this an endless loop?")


def _note_case() -> None:
    frozen.note(f"{_story}\f{_prints.tail}")


def _fail_frozen(line: int | None, noted_case: str) -> NoReturn:
    story, _, prints = noted_case.partition("\f")
    case(story)
    add_prints(prints)
    _fail_running(line)


def _fail_in_case(mistake: str) -> NoReturn:
    fail(f"{mistake}\nthe case: {_story}" if _story else mistake)


def _place(*lines: int | None) -> str:
    named = " and ".join(f"line {line}" for line in lines if line)
    return os.path.basename(_program) + (f", {named}" if named else "")


def _watchdog() -> None:
    steps, ticks, cpu = -1, 0, 0.0
    while True:
        if steps != _steps:
            steps, ticks, cpu = _steps, 0, time.process_time()
        frozen.allow(MAX_RUNNING)
        virtual_time.real_sleep(TICK)
        ticks += 1  # unlike a clock, they stand still while the node is paused

        used, overdue = time.process_time() - cpu, ticks * TICK > MAX_BLOCKED
        if steps != _steps:
            continue
        if used > MAX_RUNNING or (overdue and used > MAX_RUNNING / 10):
            _fail_running(stuck.running_line(_program))
        if overdue or virtual_time.is_deadlocked():
            fail_blocked()

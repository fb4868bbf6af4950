"""A clock that jumps ahead whenever all threads are waiting. Pauses and timeouts then take no real time.

After install, it is the clock of the modules time and datetime. It covers time.sleep, the locks, events, timers and
joins of threading, and queue, select and asyncio. A loop that polls it makes it run faster.
"""

import _thread
import datetime
import math
import queue
import select
import selectors
import threading
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, Self

POLL = 0.1  # real seconds after which a waiting thread looks again, because a socket wakes nobody
EXACT_POLLS = 200  # how often a thread can read the clock or pause before it counts as polling
POLL_GROWTH = 1e-4  # seconds by which each further poll takes longer than the previous one

real_sleep, _real_clock = time.sleep, time.monotonic


@dataclass
class _Waiter:
    ready: Callable[[], object]
    deadline: float
    alarm: _thread.LockType = field(default_factory=_thread.allocate_lock)

    def is_due(self) -> bool:
        return bool(self.ready()) or now() >= self.deadline


_guard = threading.RLock()  # for the following three
_waiters: dict[int, _Waiter] = {}  # by thread
_started: set[threading.Thread] = set()  # the threads that have not ended, except the main one
_skipped = 0.0

_polls: Counter[int] = Counter()  # by thread


def now() -> float:
    return _real_clock() + _skipped


def skip(seconds: float) -> None:
    """Moves the clock ahead."""
    global _skipped
    with _guard:
        _skipped += seconds


def reset_polls() -> None:
    """Makes the clock exact again, after the program has made progress."""
    _polls.clear()


def _poll() -> float:
    """Counts a look at the clock, and returns how long it takes."""
    _polls[thread := _thread.get_ident()] += 1
    return max(0, _polls[thread] - EXACT_POLLS) * POLL_GROWTH


def _all_wait() -> bool:
    return len(_waiters) > len(_started) and not any(waiter.is_due() for waiter in _waiters.values())


def _next_deadline() -> float:
    return min(waiter.deadline for waiter in _waiters.values())


def _wake() -> None:
    """Wakes the threads that can go on. If there are none, it first jumps to the next deadline."""
    global _skipped
    with _guard:
        if _all_wait() and _next_deadline() < math.inf:
            _skipped += max(0, _next_deadline() - now())
        for waiter in list(_waiters.values()):
            if waiter.alarm.locked() and waiter.is_due():
                waiter.alarm.release()


def is_waiting(thread: int) -> bool:
    return thread in _waiters


def is_deadlocked() -> bool:
    """Reports whether all threads are waiting, and none of them has a timeout."""
    with _guard:
        return _all_wait() and _next_deadline() == math.inf


def wait(ready: Callable[[], object], timeout: float | None = None) -> bool:
    """Waits until ready returns a true value, and reports whether it has. Any thread may call ready."""
    if timeout is not None and timeout > threading.TIMEOUT_MAX:  # as in real time
        raise OverflowError("timeout value is too large")

    thread = _thread.get_ident()
    waiter = _Waiter(ready, math.inf if timeout is None else now() + timeout + _poll())
    waiter.alarm.acquire()

    while True:
        with _guard:
            _waiters[thread] = waiter
            _wake()
            if (is_ready := bool(ready())) or now() >= waiter.deadline:
                del _waiters[thread]
                return is_ready
        waiter.alarm.acquire(timeout=max(0, min(POLL, waiter.deadline - now())))


def _sleep(seconds: float) -> None:
    if seconds < 0:
        raise ValueError("sleep length must be non-negative")
    wait(lambda: False, seconds)


class _Lock:
    """Replaces threading.Lock. The other ways to wait in threading and queue are built on it."""

    def __init__(self) -> None:
        self._at_fork_reinit()

    def _at_fork_reinit(self) -> None:
        self._lock = _thread.allocate_lock()

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        deadline = math.inf if timeout < 0 else now() + timeout
        while not self._lock.acquire(blocking=False):
            if not blocking or not wait(lambda: not self.locked(), None if timeout < 0 else deadline - now()):
                return False
        return True

    def release(self) -> None:
        self._lock.release()
        if _waiters:
            _wake()

    def locked(self) -> bool:
        return self._lock.locked()

    def __enter__(self) -> bool:
        return self.acquire()

    def __exit__(self, *_: object) -> None:
        self.release()


def _replace(owner: object, **replacements: object) -> None:
    for name, replacement in replacements.items():
        setattr(owner, name, replacement)


def _read(real: Callable[[], float]) -> float:
    if delay := _poll():
        skip(delay)
    return real() + _skipped


def _replace_clock(name: str) -> None:
    real = getattr(time, name)
    _replace(time, **{name: lambda: _read(real), name + "_ns": lambda: int(_read(real) * 1e9)})


def _replace_numbered_clocks() -> None:
    real = time.clock_gettime

    def read(clock: int) -> float:
        counts_cpu = clock < 0 or clock in (time.CLOCK_PROCESS_CPUTIME_ID, time.CLOCK_THREAD_CPUTIME_ID)
        return real(clock) if counts_cpu else _read(lambda: real(clock))

    _replace(time, clock_gettime=read, clock_gettime_ns=lambda clock: int(read(clock) * 1e9))


def _replace_calendar() -> None:
    """Covers the functions of the time module that read the clock themselves if they get no time."""

    def from_seconds(real: Callable[[float], Any]) -> Callable[..., Any]:
        return lambda seconds=None: real(time.time() if seconds is None else seconds)

    real_asctime, real_strftime = time.asctime, time.strftime
    _replace(time, **{name: from_seconds(getattr(time, name)) for name in ("gmtime", "localtime", "ctime")})
    _replace(time, asctime=lambda moment=None: real_asctime(moment or time.localtime()))
    _replace(time, strftime=lambda form, moment=None: real_strftime(form, moment or time.localtime()))


class _DatetimeType(type):
    def __instancecheck__(cls, value: object) -> bool:
        """Also accepts the values of libraries that have the original class."""
        return type.__instancecheck__(cls.__mro__[1] if cls in (_Date, _Datetime) else cls, value)


class _Date(datetime.date, metaclass=_DatetimeType):
    """Replaces datetime.date. Python 3.15 reads the real clock for date.today, but time.time for a subclass."""


class _Datetime(datetime.datetime, metaclass=_DatetimeType):
    """Replaces datetime.datetime, which cannot be changed. Its method today uses time.time already."""

    @classmethod
    def now(cls, tz: datetime.tzinfo | None = None) -> Self:
        return cls.fromtimestamp(time.time(), tz)

    @classmethod
    def utcnow(cls) -> Self:
        return cls.now(datetime.UTC).replace(tzinfo=None)


def _replace_datetime() -> None:
    for name, replacement in (("date", _Date), ("datetime", _Datetime)):
        _replace(replacement, __name__=name, __qualname__=name, __module__="datetime")  # for prints and errors
    _replace(datetime, date=_Date, datetime=_Datetime)


def _replace_threads() -> None:
    real_start, real_join = threading.Thread.start, threading.Thread.join

    def forget(thread: threading.Thread) -> None:
        with _guard:
            _started.discard(thread)
            _wake()

    def start(thread: threading.Thread) -> None:
        def run(own_run: Callable[[], None] = thread.run) -> None:
            try:
                own_run()
            finally:
                forget(thread)

        _replace(thread, run=run)
        with _guard:
            _started.add(thread)
        try:
            real_start(thread)
        except RuntimeError:  # the container allows no more threads
            forget(thread)
            raise

    def join(thread: threading.Thread, timeout: float | None = None) -> None:
        if wait(lambda: thread not in _started, timeout):
            real_join(thread)

    _replace(threading.Thread, start=start, join=join)


def _replace_select() -> None:
    real_select, real_method = select.select, selectors.DefaultSelector.select

    def select_files(readers: Any, writers: Any, others: Any, timeout: float | None = None) -> Any:
        wait(lambda: any(real_select(readers, writers, others, 0)), timeout)
        return real_select(readers, writers, others, 0)

    def select_events(selector: Any, timeout: float | None = None) -> Any:
        wait(lambda: real_method(selector, 0), timeout)
        return real_method(selector, 0)

    _replace(select, select=select_files)
    _replace(selectors.DefaultSelector, select=select_events)


def install() -> None:
    """Call it once, before the program is loaded and before any thread starts."""
    for name in "monotonic", "perf_counter", "time":
        _replace_clock(name)
    _replace_numbered_clocks()
    _replace_calendar()
    _replace_datetime()
    _replace(time, sleep=_sleep)
    _replace_threads()
    _replace_select()

    # The classes that are written in C would wait unseen. Each has a twin in Python, which uses these names.
    _replace(threading, Lock=_Lock, _allocate_lock=_Lock, _CRLock=None, _time=now)
    _replace(queue, SimpleQueue=vars(queue)["_PySimpleQueue"], time=now)

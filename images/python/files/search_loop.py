"""The one thread in which a search root talks to all its leaves. A thread for each request would cost too much CPU."""

import asyncio
import threading
from collections.abc import Callable, Coroutine
from typing import Any

BATCH = 25  # actions

_lock = threading.Lock()
_loop: asyncio.AbstractEventLoop | None = None
_posted: list[Callable[[], object]] = []
_tasks: set[asyncio.Task[None]] = set()  # the loop itself has only weak references to them


def loop() -> asyncio.AbstractEventLoop:
    """Returns the event loop. It starts on first use, so that it waits in virtual time during a check."""
    global _loop
    if _loop:
        return _loop

    with _lock:
        if _loop is None:
            _loop = asyncio.new_event_loop()
            threading.Thread(target=_loop.run_forever, daemon=True).start()
        return _loop


def post(action: Callable[[], object]) -> None:
    """Runs an action in the loop's thread. Actions keep their order, and a burst of them wakes the thread only once."""
    with _lock:
        _posted.append(action)
        is_first = len(_posted) == 1
    if is_first:
        loop().call_soon_threadsafe(_run_posted)


def _run_posted() -> None:
    """Runs one batch, and lets the loop read responses before the next.

    Otherwise a backlog of queries would find all connections busy, and opening more would add to the backlog.
    """
    with _lock:
        actions = _posted[:BATCH]
        del _posted[:BATCH]
        if _posted:
            loop().call_soon(_run_posted)
    for action in actions:
        action()


def spawn(work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
    """Starts a task. Call it only in the loop's thread."""
    task = asyncio.create_task(work)
    _tasks.add(task)
    task.add_done_callback(_tasks.discard)
    return task

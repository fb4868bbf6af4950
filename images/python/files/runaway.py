"""Stops a service's program if its requests are in an endless loop. Each new request would add a thread to it."""

import contextlib
import ctypes
import threading
import time
from collections.abc import Iterator

SUSPICIOUS = 0.05  # seconds of CPU time; a request needs about a millisecond
MAX_TOTAL = 2  # seconds of CPU time of all suspicious requests that have not ended
INTERVAL = 0.25  # seconds


class EndlessLoop(BaseException):
    """Ends a request, even if the program catches every Exception."""

    def __str__(self) -> str:
        return "requests keep the CPU busy and do not end, so the program is stopped until the node restarts"


class Guard:
    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._requests: dict[int, float] = {}  # the CPU time of each one's thread at its start
        self._stopped = False
        threading.Thread(target=self._watch, daemon=True).start()

    @contextlib.contextmanager
    def request(self) -> Iterator[None]:
        """Raises EndlessLoop in the block, or instead of it, once the program is stopped."""
        with self._lock:
            if self._stopped:
                raise EndlessLoop
            self._requests[threading.get_ident()] = time.thread_time()
        try:
            yield
        finally:
            with self._lock:
                self._requests.pop(threading.get_ident(), None)

    def _watch(self) -> None:
        while self._wasted() < MAX_TOTAL:
            time.sleep(INTERVAL)

        with self._lock:
            self._stopped = True
            for thread in self._requests:
                ctypes.pythonapi.PyThreadState_SetAsyncExc(ctypes.c_ulong(thread), ctypes.py_object(EndlessLoop))

    def _wasted(self) -> float:
        with self._lock:  # it keeps the threads from ending
            used = [time.clock_gettime(time.pthread_getcpuclockid(t)) - start for t, start in self._requests.items()]
        return sum(seconds for seconds in used if seconds > SUSPICIOUS)

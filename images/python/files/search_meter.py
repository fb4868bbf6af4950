"""The counters of a search root."""

import threading
import time
from collections import Counter, deque

SLOW = 0.4  # seconds from which a response counts as slow
LOAD_WINDOW = 8  # seconds

SERIES = [
    *(f'search_answers_total{{answer="{answer}"}}' for answer in ("complete", "partial", "none")),
    *(f'search_speed_total{{of="{of}",speed="{speed}"}}' for of in ("leaf", "root") for speed in ("fast", "slow")),
    "search_hedges_total",
    "search_hedges_denied_total",
    "search_leaf_requests_total",
    "search_leaf_failures_total",
    "search_leaf_bytes_total",
]


class Meter:
    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._totals = Counter(dict.fromkeys(SERIES, 0))
        self._seconds: deque[tuple[int, Counter[bool]]] = deque(maxlen=LOAD_WINDOW)  # requests, by being extra

    def count(self, series: str, amount: int = 1) -> None:
        with self._lock:
            self._totals[series] += amount

    def count_response(self, of: str, began: float) -> None:
        """Counts a response of a "leaf" or of the "root" as fast or slow."""
        speed = "slow" if time.monotonic() - began >= SLOW else "fast"
        self.count(f'search_speed_total{{of="{of}",speed="{speed}"}}')

    def count_load(self, is_extra: bool) -> None:
        """Counts a request to a leaf. Retries and hedged requests are extra."""
        now = int(time.monotonic())
        with self._lock:
            if not self._seconds or self._seconds[-1][0] != now:
                self._seconds.append((now, Counter()))
            self._seconds[-1][1][is_extra] += 1

    def values(self) -> dict[str, float]:
        now = int(time.monotonic())
        with self._lock:
            load = sum((requests for at, requests in self._seconds if now - at < LOAD_WINDOW), Counter[bool]())
            return {**self._totals, "search_extra_load": load[True] / load[False] if load[False] else 0}

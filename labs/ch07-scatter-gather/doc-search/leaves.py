"""The requests of a query to the leaves, with their retries and hedged requests."""

import contextlib
import functools
import json
import random
import re
import threading
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import Future, InvalidStateError, ThreadPoolExecutor
from itertools import accumulate
from types import MappingProxyType
from typing import Any, Protocol, TypeVar
from urllib.parse import urlencode

from client import Cancellation

MAX_ATTEMPTS = 3  # of one call, each on another leaf
MAX_THREADS = 500  # one for each running attempt
LONG_INTEGER = re.compile(rb"([\x80-\xff]+[\x00-\x7f])")  # of several bytes, with seven bits in each

Postings = Mapping[int, int]  # for each verse that contains a word: its number, and how often it does

T = TypeVar("T")


class Source(Protocol):
    """The way to a leaf: a Client, or a scripted leaf of checks.py."""

    suspended: bool

    def get(self, path: str, trace: str, cancellation: Cancellation) -> bytes: ...


@functools.cache
def _threads() -> ThreadPoolExecutor:
    """Returns the pool. It is created on first use, so that it waits in virtual time during a check."""
    return ThreadPoolExecutor(MAX_THREADS)


class Call(Future[T]):
    """A request that any leaf can answer. The first response wins, and cancels the other attempts."""

    def __init__(self, query: "Query", first: Source, path: str, decode: Callable[[bytes], T]) -> None:
        super().__init__()
        self.hedged, self.retries = False, 0
        self._query, self._path, self._decode = query, path, decode

        place = query.sources.index(first)
        in_turn = query.sources[place:] + query.sources[:place]
        self._untried = ([source for source in in_turn if not source.suspended] or in_turn)[:MAX_ATTEMPTS]
        self._lock = threading.Lock()
        self._running = 0  # attempts
        self._cancellation = Cancellation()
        self.add_done_callback(lambda _: self._cancellation.cancel())

        query.calls.append(self)
        with self._lock:
            self._ask_next_leaf()

    def hedge(self) -> None:
        """Asks a second leaf as well, unless the call is done or already hedged."""
        with self._lock:
            if self._untried and not self.done() and not self.hedged:
                self.hedged = True
                self._ask_next_leaf()

    def _ask_next_leaf(self) -> None:
        self._running += 1
        _threads().submit(self._attempt, self._untried.pop(0))

    def _attempt(self, source: Source) -> None:
        with contextlib.suppress(InvalidStateError):  # another attempt has won, or the query has ended
            try:
                result = self._decode(source.get(self._path, self._query.trace, self._cancellation))
            except (ConnectionError, ValueError) as error:
                self._retry(ConnectionError(error))
                return

            self._query.fastest = self._query.fastest or source
            self.set_result(result)

    def _retry(self, error: ConnectionError) -> None:
        with self._lock:
            self._running -= 1
            if self._untried and not self.done():
                self.retries += 1
                self._ask_next_leaf()
            has_failed = self._running == 0

        if has_failed:
            self.set_exception(error)


class Lookup(Call[Postings]):
    def __init__(self, query: "Query", first: Source, word: str) -> None:
        self.word = word
        super().__init__(query, first, "/postings?" + urlencode({"word": word}), _decode_postings)


class Leaf:
    def __init__(self, query: "Query", source: Source) -> None:
        self._query, self._source = query, source

    def look_up(self, word: str) -> Lookup:
        return Lookup(self._query, self._source, word)


class Query:
    def __init__(self, sources: Sequence[Source]) -> None:
        self.sources = list(sources)
        self.leaves = [Leaf(self, source) for source in sources]
        self.calls: list[Call[Any]] = []
        self.fastest: Source | None = None  # the leaf that has responded first
        self.trace = f"00-{random.getrandbits(128):032x}-{random.getrandbits(64):016x}-00"  # relates its requests

    def fetch_texts(self, verses: list[int]) -> Call[list[dict[str, object]]]:
        """Starts the second round. It goes to the leaf that has responded first, so it avoids a slow one."""
        path = "/documents?" + urlencode({"number": verses}, doseq=True)
        return Call(self, self.fastest or self.sources[0], path, json.loads)

    def close(self) -> None:
        """Cancels the calls that are still running."""
        for call in self.calls:
            call.cancel()


@functools.lru_cache(32)  # the list of a common word takes 2 MB, so queries share it
def _decode_postings(body: bytes) -> Postings:
    """Reads variable-length integers: the length, and then each verse's distance from the last one, and its count."""
    pieces = LONG_INTEGER.split(body)
    numbers = list(pieces[0])
    for long, short_ones in zip(pieces[1::2], pieces[2::2], strict=True):
        value = 0
        for byte in reversed(long):
            value = value << 7 | byte & 0x7F
        numbers.append(value)
        numbers += short_ones
    return MappingProxyType(dict(zip(accumulate(numbers[1::2]), numbers[2::2], strict=True)))

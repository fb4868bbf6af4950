"""The requests of a query to the leaves, with their retries and hedged requests."""

import contextlib
import random
from collections.abc import Callable, Sequence
from concurrent.futures import CancelledError, Future, InvalidStateError
from typing import Any, Protocol, TypeVar

from search_connections import Cancel, Receive, Reply
from search_loop import post
from search_meter import Meter

MAX_ATTEMPTS = 3  # of one call, each on another leaf
HEDGE_BURST = 10  # hedged requests that a budget can save up

T = TypeVar("T")


class Source(Protocol):
    """The way to a leaf: a Client, or a scripted leaf of a check."""

    name: str
    suspended: bool

    def get(self, path: str, trace: str, receive: Receive) -> Cancel: ...

    def note_failure(self) -> None: ...


class Budget:
    """A token bucket that limits hedged requests to a fraction of the regular ones. None means no limit."""

    def __init__(self, fraction: float | None = None) -> None:
        self._fraction = fraction
        self._tokens: float = HEDGE_BURST if fraction else 0

    def earn(self) -> None:
        self._tokens = min(self._tokens + (self._fraction or 0), HEDGE_BURST)

    def spend(self) -> bool:
        if self._tokens < 1:
            return self._fraction is None
        self._tokens -= 1
        return True


class Exchange:
    """All calls of one query."""

    def __init__(self, meter: Meter, budget: Budget) -> None:
        self.meter, self.budget = meter, budget
        self.calls: list[Call[Any]] = []
        self.fastest: Source | None = None  # the leaf that has responded first
        self.trace = f"00-{random.getrandbits(128):032x}-{random.getrandbits(64):016x}-00"  # relates its requests

    def close(self) -> None:
        """Cancels the calls that are still running."""
        for call in self.calls:
            if call.cancel():
                post(call.cancel_attempts)


class Call(Future[T]):
    """A request that any of several leaves can answer. The first response wins, and cancels the other attempts.

    Any thread may call hedge, give_up and succeeded. The other methods run in the thread of search_loop.
    """

    def __init__(
        self, exchange: Exchange, holders: Sequence[Source], path: str, decode: Callable[[bytes], T], part: str = ""
    ) -> None:
        """The holders are asked in order. The part names the shard in the metrics."""
        super().__init__()
        self.part = part
        self.winner: Source | None = None
        self.hedged, self.retries = False, 0

        self._exchange, self._path, self._decode = exchange, path, decode
        self._untried = [source for source in holders if not source.suspended][:MAX_ATTEMPTS]
        self._attempts: dict[Source, Cancel] = {}  # those that are running

        exchange.calls.append(self)
        if self._untried:
            post(self._start)
        else:
            self._fail(ConnectionError("no leaf that holds this part is available"))

    def succeeded(self) -> bool:
        """Reports whether the response has arrived, without waiting."""
        try:
            return self.exception(timeout=0) is None
        except (CancelledError, TimeoutError):
            return False

    def hedge(self) -> None:
        """Asks a second leaf as well, unless the call is done or already hedged, or the budget is spent."""
        if not self.done():
            post(self._hedge)

    def give_up(self) -> None:
        """Fails the call unless it is done. That counts as a failure of each leaf that it was waiting for."""
        if not self.done() and self._fail(ConnectionError("no response in time")):
            post(self._blame_leaves)

    def cancel_attempts(self) -> None:
        while self._attempts:
            self._attempts.popitem()[1]()

    def _start(self) -> None:
        if not self.done():
            self._exchange.budget.earn()
            self._ask_next_leaf(is_extra=False)

    def _hedge(self) -> None:
        if self.done() or self.hedged or not self._untried:
            return
        if not self._exchange.budget.spend():
            self._exchange.meter.count("search_hedges_denied_total")
            return

        self.hedged = True
        self._exchange.meter.count("search_hedges_total")
        self._ask_next_leaf(is_extra=True)

    def _blame_leaves(self) -> None:
        for source in self._attempts:
            source.note_failure()
        self.cancel_attempts()

    def _ask_next_leaf(self, is_extra: bool) -> None:
        self._exchange.meter.count_load(is_extra)
        source = self._untried.pop(0)
        self._attempts[source] = source.get(self._path, self._exchange.trace, lambda reply: self._take(source, reply))

    def _take(self, source: Source, reply: Reply) -> None:
        del self._attempts[source]
        try:
            if isinstance(reply, ConnectionError):
                raise reply
            result = self._decode(reply)
        except (ConnectionError, ValueError) as error:
            self._retry(ConnectionError(f"{source.name}: {error}"))
            return

        self.cancel_attempts()
        self.winner = source
        self._exchange.fastest = self._exchange.fastest or source
        with contextlib.suppress(InvalidStateError):  # the query has ended
            self.set_result(result)

    def _retry(self, error: ConnectionError) -> None:
        if self._untried and not self.done():
            self.retries += 1
            self._ask_next_leaf(is_extra=True)
        elif not self._attempts:
            self._fail(error)

    def _fail(self, error: ConnectionError) -> bool:
        """Reports whether the call was still running."""
        try:
            self.set_exception(error)
        except InvalidStateError:
            return False
        return True

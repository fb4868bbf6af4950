"""Which leaf of a search holds which shards, and the keeper that makes the leaves hold them."""

import asyncio
import contextlib
import time
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Generic, TypeVar

from search_calls import Source
from search_client import Client, Holding, addresses_of
from search_loop import spawn
from search_meter import Meter

START_TIMEOUT = 5  # seconds after which the root is ready without some of its leaves
BUILD_TIMEOUT = 30  # seconds for a leaf to build its index for a new tree
CHECK_TIMEOUT = 3  # seconds for a leaf that may have its index already; if not, it goes on building after that
BUILDS_AT_ONCE = 8  # the leaves share a machine

Place = Callable[[int, list[str]], Iterable[str]]  # returns the leaves that hold a shard, given its number

S = TypeVar("S", bound=Source)


@dataclass(frozen=True)
class Layout:
    place: Place
    divisions: Callable[[int], Iterable[int]]  # returns the numbers of shards, given the number of leaves
    timeout: float | None  # seconds for a leaf's response; None leaves that to the program's deadline
    suspend_after: int  # failures in a row; 0 means never
    holds: Sequence[str] = ("documents",)  # what is divided


class Tree(Generic[S]):
    """The shards of a fixed set of leaves. The corpus may be divided in several ways at once."""

    def __init__(self, leaves: Sequence[S], layout: Layout) -> None:
        self.leaves = leaves
        self.corpus = 0  # the number of documents, once a leaf has reported it
        self.holders = {  # by the number of shards, and then by shard
            shards: [self._place(shard, layout.place) for shard in range(shards)]
            for shards in sorted(set(layout.divisions(len(leaves))))
        }

    def _place(self, shard: int, place: Place) -> list[S]:
        by_name = {leaf.name: leaf for leaf in self.leaves}
        placed = place(shard, list(by_name))
        names = list(placed) if isinstance(placed, Iterable) else []
        if not names or not all(isinstance(name, str) and name in by_name for name in names):
            raise ValueError(f"place must return a list with some of its leaves, but shard {shard} got {placed!r}")
        return [by_name[name] for name in dict.fromkeys(names)]

    def shards_of(self, leaf: S) -> list[str]:
        return [f"{n}/{of}" for of, shards in self.holders.items() for n, held in enumerate(shards) if leaf in held]


class Keeper:
    """Finds the leaves, and tells each one what to hold: at the start, and after each of its failures.

    A leaf from a list of names keeps its shards while it is down. A single name represents all its addresses, and the
    corpus is divided again when they change.
    """

    def __init__(self, names: list[str], layout: Layout, meter: Meter) -> None:
        self._names, self._layout, self._meter = names, layout, meter
        self._started = time.monotonic()
        self._found: list[str] = []  # the addresses of the single name at the last lookup
        self._checking: set[Client] = set()
        self._builds = asyncio.Semaphore(BUILDS_AT_ONCE)
        self.discovers = len(names) == 1
        self.tree = None if self.discovers else Tree([self._client(name) for name in names], layout)

    def is_ready(self) -> bool:
        usable = [not leaf.suspended for leaf in self.tree.leaves] if self.tree else [False]
        return all(usable) if self._is_starting() else any(usable)

    async def run(self) -> None:
        while True:
            if self.tree:
                self._check_leaves(self.tree)
            if self.discovers:
                await self._discover()
            await asyncio.sleep(0.1 if not self.tree or (self._is_starting() and not self.is_ready()) else 1)

    def _is_starting(self) -> bool:
        return time.monotonic() < self._started + START_TIMEOUT

    def _client(self, name: str) -> Client:
        return Client(name, self._meter, self._layout.timeout, self._layout.suspend_after)

    def _check_leaves(self, tree: Tree[Client]) -> None:
        for leaf in tree.leaves:
            if leaf.needs_check and leaf not in self._checking:
                self._checking.add(leaf)
                spawn(self._check(tree, leaf))

    async def _check(self, tree: Tree[Client], leaf: Client) -> None:
        await self._assign(tree, leaf, tree.shards_of(leaf), CHECK_TIMEOUT)
        self._checking.remove(leaf)

    async def _assign(self, tree: Tree[Client], leaf: Client, shards: list[str], timeout: float) -> None:
        holding: Holding = dict.fromkeys(self._layout.holds, shards)
        async with self._builds:
            with contextlib.suppress(ConnectionError):  # the leaf still needs a check
                tree.corpus = (await leaf.hold(holding, timeout))["size"]["corpus"]

    async def _discover(self) -> None:
        """Divides the corpus if the same new addresses are found twice in a row."""
        before, self._found = self._found, [f"{host}:{port}" for host, port in await addresses_of(self._names[0])]
        known = {leaf.name: leaf for leaf in self.tree.leaves} if self.tree else {}
        if self._found and self._found == before and self._found != list(known):
            await self._change_to(Tree([known.get(name) or self._client(name) for name in self._found], self._layout))

    async def _change_to(self, new: Tree[Client]) -> None:
        """The leaves hold the shards of both trees until their next check, so that no query misses a shard."""
        old = self.tree
        while self._checking:  # such a check would assign only the old shards
            await asyncio.sleep(0.1)

        async with asyncio.TaskGroup() as group:
            for leaf in new.leaves:
                shards = dict.fromkeys(new.shards_of(leaf) + (old.shards_of(leaf) if old else []))
                group.create_task(self._assign(new, leaf, list(shards), BUILD_TIMEOUT))
        if not new.corpus:  # no leaf has responded
            return

        self.tree = new
        print(f"the corpus is divided among {len(new.leaves)} leaves")
        for leaf in old.leaves if old else []:
            leaf.needs_check = True
            if leaf not in new.leaves:
                leaf.pool.close()

"""Lets a check run the program of a search root in the harness, with scripted leaves that hold shards of documents."""

import json
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import NoReturn

import harness
import search_documents
from search_calls import Budget, Exchange
from search_connections import Cancel, Receive
from search_documents import Search
from search_loop import loop
from search_meter import Meter
from search_server import Answer, Question
from search_tree import Place, Tree

ON_TIME = 0.01  # seconds
MATCHES = 100  # in each shard
STALL = 0.02  # seconds of real time, beyond which the machine may have delayed a query
PATIENCE = 3  # seconds of real time, for which a query is repeated while the machine delays it

_real_clock = time.monotonic  # the harness replaces it


@dataclass(eq=False)
class ScriptedLeaf:
    name: str
    delay: float | None  # seconds until it responds; None if it is dead
    suspended: bool = False

    def get(self, path: str, trace: str, receive: Receive) -> Cancel:
        if self.delay is None:
            return loop().call_soon(receive, ConnectionError("connection refused")).cancel
        return loop().call_later(self.delay, receive, json.dumps({"total": MATCHES, "hits": []}).encode()).cancel

    def note_failure(self) -> None:
        pass


@dataclass(frozen=True)
class Outcome:
    answer: Answer | ConnectionError
    seconds: float
    shards: int

    def lack(self) -> str:
        """Returns what is wrong with the result, or "" if it is complete."""
        if isinstance(self.answer, ConnectionError):
            return f"the query failed ({self.answer})"
        if self.answer.missing:
            return f"the result lacks {', '.join(self.answer.missing)}"
        if self.answer.total != self.shards * MATCHES:
            return f"the result counts {self.answer.total} verses, but the shards have {self.shards * MATCHES}"
        return ""


@dataclass(frozen=True)
class Program:
    """The arguments of serve."""

    search: Search
    place: Place
    suspend_after: int = 0
    hedge_budget: float | None = None

    def tree(self, leaves: int) -> Tree[ScriptedLeaf]:
        """Places the shards on healthy leaves. They are called leaf-1:8080 and so on."""
        scripted = [ScriptedLeaf(f"leaf-{number}:8080", ON_TIME) for number in range(1, leaves + 1)]
        return Tree(scripted, search_documents.layout_of(self.place))

    def expect(
        self, story: str, leaves: int, delays: Mapping[int, float | None], judge: Callable[[Outcome], str]
    ) -> None:
        """Fails with the judge's mistake. The delays are by the number of a leaf, from 1.

        Real time also counts on the virtual clock, so a query that the machine has delayed is repeated.
        """
        give_up = _real_clock() + PATIENCE
        while True:
            harness.case(story)
            began = _real_clock()
            mistake = judge(self._play(leaves, delays))
            if not mistake:
                return
            if _real_clock() - began < STALL or _real_clock() > give_up:
                harness.fail(f"{story}: {mistake}")

    def _play(self, leaves: int, delays: Mapping[int, float | None]) -> Outcome:
        tree = self.tree(leaves)
        for number, delay in delays.items():
            tree.leaves[number - 1].delay = delay

        began, exchange = time.monotonic(), Exchange(Meter(), Budget(self.hedge_budget))
        answer: Answer | ConnectionError
        try:
            answer = search_documents.answer(self.search, [], Question(["light"], 10, {}), tree, exchange)
        except ConnectionError as error:  # the server responds with 503
            answer = error
        exchange.close()
        return Outcome(answer, time.monotonic() - began, leaves)


def run(program: Path, *checks: Callable[[Program], None]) -> NoReturn:
    """Runs the program, and the check that the command line names instead of its server."""
    check = harness.choose(*checks)

    def serve(search: Search, place: Place, suspend_after: int = 0, hedge_budget: float | None = None) -> None:
        check(Program(search, place, suspend_after, hedge_budget))
        harness.succeed()

    search_documents.serve = serve
    harness.watch(program)
    harness.run()
    harness.fail(f"{program.name} ended without calling serve")

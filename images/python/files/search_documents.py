"""What the program of a search root uses if the index is partitioned by document."""

import functools
import heapq
import json
import math
import os
import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlencode

import search_server
from pages import Fields
from search_calls import Budget, Call, Exchange, Source
from search_server import Answer, BadRequest, Question
from search_tree import Layout, Place, Tree

DURATION = re.compile(r"([0-9]{1,5}(?:\.[0-9]+)?)(ms|s)")


@dataclass(frozen=True)
class Query:
    words: list[str]
    limit: int  # of the hits
    hedge_after: float | None = None  # seconds, from ?hedge=150ms

    @functools.cached_property
    def path(self) -> str:
        return "/search?" + urlencode({"q": " ".join(self.words), "limit": self.limit})


@dataclass(frozen=True)
class Found:
    total: int  # of the verses that contain all words
    hits: list[Fields]  # the best ones


class Shard:
    def __init__(self, exchange: Exchange, name: str, holders: Sequence[Source]) -> None:
        self.name = name  # such as 3/20
        self._exchange, self._holders = exchange, holders

    def search(self, query: Query) -> "ShardCall":
        return ShardCall(self, self._exchange, self._holders, query)


class ShardCall(Call[Found]):
    def __init__(self, shard: Shard, exchange: Exchange, holders: Sequence[Source], query: Query) -> None:
        self.shard = shard
        super().__init__(exchange, holders, f"{query.path}&shard={shard.name}", _decode, shard.name)


@dataclass(frozen=True)
class Result:
    total: int
    hits: list[Fields]
    missing: list[Shard]  # those that have not responded


Search = Callable[[Query, list[Shard]], Result]


def best(hits: Iterable[Fields], limit: int) -> list[Fields]:
    """Returns the hits with the highest scores."""
    return heapq.nsmallest(limit, hits, key=lambda hit: (-hit["score"], hit["number"]))


def serve(search: Search, place: Place, suspend_after: int = 0, hedge_budget: float | None = None) -> None:
    """Calls search for each query, with a shard for each leaf. The variable FAN_OUTS lists other numbers of shards."""
    fan_outs = [int(number) for number in os.environ.get("FAN_OUTS", "").split()]
    layout = layout_of(place, suspend_after, fan_outs)
    search_server.serve(functools.partial(answer, search, fan_outs), layout, Budget(hedge_budget))


def layout_of(place: Place, suspend_after: int = 0, fan_outs: Sequence[int] = ()) -> Layout:
    return Layout(place, lambda leaves: [min(n, leaves) for n in (*fan_outs, leaves)], None, suspend_after)


def answer(search: Search, fan_outs: Sequence[int], question: Question, tree: Tree[Any], exchange: Exchange) -> Answer:
    count = _fan_out_of(question.parameters.get("leaves"), fan_outs, len(tree.leaves))
    shards = [Shard(exchange, f"{n}/{count}", holders) for n, holders in enumerate(tree.holders[count])]
    query = Query(question.words, question.limit, _seconds_of(question.parameters.get("hedge")))

    result = search(query, shards)
    return Answer(result.total, result.hits, ["documents " + shard.name for shard in result.missing])


def _fan_out_of(text: str | None, fan_outs: Sequence[int], leaves: int) -> int:
    choices = [str(number) for number in sorted({*fan_outs, leaves})]
    if text and text not in choices:
        raise BadRequest(f"leaves must be one of {', '.join(choices)}, not {text!r}")
    return min(int(text or leaves), leaves)


def _seconds_of(text: str | None) -> float | None:
    if not text:
        return None
    if text == "off":
        return math.inf

    duration = DURATION.fullmatch(text)
    if not duration:
        raise BadRequest(f"hedge must be off or a duration such as 50ms, not {text!r}")
    return float(duration[1]) / (1000 if duration[2] == "ms" else 1) or math.inf  # 0s also means off


def _decode(body: bytes) -> Found:
    found = json.loads(body.decode())
    return Found(found["total"], found["hits"] or [])

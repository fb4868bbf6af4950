"""What the program of a search root uses if it looks up single words, and intersects their postings lists itself."""

import functools
import heapq
import itertools
import json
import re
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import wait
from dataclasses import dataclass
from types import MappingProxyType
from typing import Any
from urllib.parse import urlencode

import search_server
from search_calls import Budget, Call, Exchange, Source
from search_server import Answer, Question
from search_tree import Layout, Tree

RESPONSE_TIMEOUT = 2  # seconds
TEXTS_TIMEOUT = 1  # seconds for the second round
SUSPEND_AFTER = 3  # failures in a row
LONG_INTEGER = re.compile(rb"([\x80-\xff]+[\x00-\x7f])")  # of several bytes, with seven bits in each

Postings = Mapping[int, int]  # for each verse that contains a word: its number, and how often it does


class Lookup(Call[Postings]):
    def __init__(self, exchange: Exchange, holders: Sequence[Source], word: str, part: str) -> None:
        self.word = word
        super().__init__(exchange, holders, "/postings?" + urlencode({"word": word}), _decode_postings, part)


class Leaf:
    def __init__(self, exchange: Exchange, holders: Sequence[Source], part: str = "") -> None:
        """The holders are this leaf, and then those that can replace it."""
        self._exchange, self._holders, self._part = exchange, holders, part

    def look_up(self, word: str) -> Lookup:
        return Lookup(self._exchange, self._holders, word, self._part)


@dataclass(frozen=True)
class Result:
    scores: dict[int, int]  # by the number of each matching verse
    missing: list[str]  # the words whose lists have not arrived


Search = Callable[[list[str], list[Leaf]], Result]


def serve(search: Search) -> None:
    """Calls search for each query, with the healthy leaves. Each of them holds the whole index."""
    turns = itertools.count()

    def answer(question: Question, tree: Tree[Any], exchange: Exchange) -> Answer:
        usable = [leaf for leaf in tree.leaves if not leaf.suspended]
        if not usable:
            raise ConnectionError("no leaf is available")

        usable = _rotated(usable, next(turns) % len(usable))
        result = search(question.words, replicas(exchange, usable))
        fastest_first = _rotated(usable, usable.index(exchange.fastest) if exchange.fastest else 0)  # avoids a slow one
        return _with_texts(result, question.limit, exchange, {"texts": fastest_first}, lambda _: "texts")

    layout = Layout(lambda _, leaves: leaves, lambda _: [1], RESPONSE_TIMEOUT, SUSPEND_AFTER)
    search_server.serve(answer, layout, Budget())


def serve_shards(search: Search, suspend_after: int = 0) -> None:
    """Calls search for each query, with all leaves. Each holds a shard of the words, and one of the texts."""

    def answer(question: Question, tree: Tree[Any], exchange: Exchange) -> Answer:
        count = len(tree.leaves)
        leaves = [Leaf(exchange, holders, f"{n}/{count}") for n, holders in enumerate(tree.holders[count])]
        result = search(question.words, leaves)

        def part_of(verse: int) -> str:
            return next(f"texts {n}/{count}" for n in range(count) if verse < (n + 1) * tree.corpus // count)

        holders = {f"texts {n}/{count}": holders for n, holders in enumerate(tree.holders[count])}
        return _with_texts(result, question.limit, exchange, holders, part_of)

    holds = "documents", "words"
    layout = Layout(lambda n, leaves: [leaves[n]], lambda n: [n], RESPONSE_TIMEOUT, suspend_after, holds)
    search_server.serve(answer, layout, Budget())


def replicas(exchange: Exchange, sources: Sequence[Source]) -> list[Leaf]:
    """Returns leaves of which each can replace every other."""
    return [Leaf(exchange, _rotated(sources, first)) for first in range(len(sources))]


def shard_of(word: str, shards: int) -> int:
    """Returns the number of a word's shard. The leaves use the same hash: FNV-1a, mixed as in MurmurHash3."""
    value = 0xCBF29CE484222325
    for byte in word.encode():
        value = (value ^ byte) * 0x100000001B3 % 2**64
    for factor in 0xFF51AFD7ED558CCD, 0xC4CEB9FE1A85EC53:
        value = (value ^ value >> 33) * factor % 2**64
    return (value ^ value >> 33) % shards


def _rotated(sources: Sequence[Source], first: int) -> list[Source]:
    return [*sources[first:], *sources[:first]]


def _with_texts(
    result: Result, limit: int, exchange: Exchange, holders: Mapping[str, list[Source]], part_of: Callable[[int], str]
) -> Answer:
    """Fetches the texts of the best verses in a second round, with one call for each part that has some of them."""
    best = heapq.nsmallest(limit, result.scores, key=lambda verse: (-result.scores[verse], verse))
    calls: dict[str, Call[Any]] = {}
    for part, verses in itertools.groupby(sorted(best), part_of):
        path = "/documents?" + urlencode({"number": list(verses)}, doseq=True)
        calls[part] = Call(exchange, holders[part], path, json.loads)
    wait(calls.values(), TEXTS_TIMEOUT)

    lost = [part for part, call in calls.items() if not call.succeeded()]
    texts = {text["number"]: text for part, call in calls.items() if part not in lost for text in call.result()}
    hits = [texts.get(v, {"number": v, "title": "", "text": ""}) | {"score": result.scores[v]} for v in best]
    return Answer(len(result.scores), hits, ["word " + word for word in result.missing] + lost)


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
    return MappingProxyType(dict(zip(itertools.accumulate(numbers[1::2]), numbers[2::2], strict=True)))

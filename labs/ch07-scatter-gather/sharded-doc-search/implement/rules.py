"""The rules of the contract, over everything that happens in a stage."""

import math
from dataclasses import dataclass
from functools import lru_cache
from typing import Any
from urllib.parse import parse_qs

from contract import DEADLY, Fault, always, lateness, on_time, stage
from tester import Call, expect, fail, require, rule

SHARDS = {"0/2": ["leaf-1", "leaf-2"], "1/2": ["leaf-3", "leaf-4"]}
LEAVES = {leaf: shard for shard, copies in SHARDS.items() for leaf in copies}
LOAD, UNLOAD = "load the index", "drop the index"  # labels of the tester's calls
IMPATIENT = "a query whose user may hang up"
HEALTHY, QUICK, DEADLINE, TIME_LIMIT, GIVE_UP = 0.1, 0.5, 1, 1.5, 3  # seconds

results: dict[tuple[str, str], Any] = {}  # by query and shard, from the leaves before any fault
judged: set[int] = set()
delays: dict[int, list[Call]] = {2: [], 5: []}  # by the rule that they seem to break


@dataclass
class Query:
    call: Call
    # The states of each shard's copies during the whole query: healthy, slow, silent, broken or unknown.
    states: dict[str, set[str]]

    @property
    def complete(self) -> bool:
        return self.call.ok and self.call.field("complete", bool)

    def able(self) -> list[str]:
        """Returns the shards that have certainly responded in time, if the root has asked both copies."""
        return [shard for shard, states in self.states.items() if states & {"healthy", "slow"}]

    def unable(self) -> list[str]:
        return [shard for shard, states in self.states.items() if states <= {"silent", "broken"}]

    def readings(self) -> list[list[str]]:
        """Returns the shards whose results the response has. Without hits, there can be two possibilities."""
        if not self.call.ok or self.complete:
            return [list(SHARDS) if self.call.ok else []]
        words, hits = words_of(self.call), self.call.field("hits", list)
        return [[shard] for shard in SHARDS if results[words, shard]["hits"] == hits]


def words_of(made: Call) -> str:
    return parse_qs(made.request.partition("?")[2]).get("q", [""])[0]


def slows(fault: Fault) -> bool:
    return fault.params.get("delay") == "400ms"


def starved(made: Call) -> bool:
    """Reports whether a leaf without a fault was slower than the contract promises, at about the time of a query."""
    near = (sent for sent in stage.sent if sent.start < made.end + DEADLINE and made.start - DEADLINE < sent.end)
    slow = (sent for sent in near if sent.ok and sent.seconds > HEALTHY)
    return any(not stage.faults_on(f"root->{sent.to}", sent.start - 1, sent.end) for sent in slow)


def repeats(number: int, made: Call) -> bool:
    """Notes a delay, and reports whether it is the third. A lost packet can cause single ones."""
    if all(earlier.end < made.start for earlier in delays[number]):
        delays[number].append(made)
    return sum(not starved(delayed) for delayed in delays[number]) >= 3


def empty_periods(leaf: str) -> list[tuple[float, float]]:
    """Returns the periods in which a leaf may have had no index."""
    own = [made for made in stage.calls if made.to == leaf]
    losses = [(f.began, f.ended) for f in stage.faults_on(leaf, 0, math.inf, *DEADLY)]
    losses += [(made.start, made.start) for made in own if made.request == UNLOAD]
    loads = [made for made in own if made.request == LOAD and made.ok and not made.open]
    return [(start, next((made.end for made in loads if made.start > end), math.inf)) for start, end in losses]


def state_of(leaf: str, made: Call, empty: list[tuple[float, float]]) -> str:
    link, start, end = f"root->{leaf}", made.start, made.end
    # A leaf needs a moment for the requests that have piled up, and TCP for the packets that were lost.
    faults = [f for f in stage.faults_on(link, start - 1, end) if f.kind in ("cut", "reset") or f.ended > start - 0.3]
    single = [f for f in faults if "nth" in f.params]
    if len(single) == 1 and leaf == SHARDS[LEAVES[leaf]][0]:
        faults.remove(single[0])  # it spares one of the copies, and the rules do not care which
    loaded = not any(first <= end and start <= last for first, last in empty)
    if loaded and all(map(slows, faults)):
        return "slow" if faults else "healthy"
    if loaded and len(faults) == 1 and stage.throughout(link, start, end, "pause"):
        return "silent"
    return "broken" if stage.throughout(link, start, end, "pause", "kill", "cut") else "unknown"


@lru_cache(1)
def new_queries(_: float) -> list[Query]:
    """Returns the queries that have ended since the last verdict."""
    empty = {leaf: empty_periods(leaf) for leaf in LEAVES}
    calls = [made for made in stage.to("root") if id(made) not in judged and made.request != IMPATIENT]
    judged.update(map(id, calls))
    return [
        Query(made, {shard: {state_of(leaf, made, empty[leaf]) for leaf in SHARDS[shard]} for shard in SHARDS})
        for made in calls
    ]


@rule(1)
def compare(query: str, made: Call, shards: list[str]) -> None:
    """Fails unless a response contains the merged results of the shards."""
    totals = [results[query, shard]["total"] for shard in shards]
    total = made.field("total", int)
    found = (
        f"the shards find {totals[0]} and {totals[1]}" if len(shards) > 1 else f"shard {shards[0]} finds {totals[0]}"
    )
    require(total == sum(totals), f'the root reports {total} verses for "{query}", but {found}', made)

    candidates = [hit for shard in shards for hit in results[query, shard]["hits"]]
    best = sorted(candidates, key=lambda hit: (-hit["score"], hit["number"]))[:10]
    hits = made.field("hits", list)
    require(len(hits) == len(best), f'the root returns {len(hits)} hits for "{query}" instead of {len(best)}', made)
    for place, (hit, wanted) in enumerate(zip(hits, best, strict=True), 1):
        require(hit in candidates, f'hit {place} for "{query}" is not a hit as a leaf has returned it', made)
        if hit != wanted:
            got, better = (f"number {each['number']} with the score {each['score']}" for each in (hit, wanted))
            fail(f'hit {place} for "{query}" is {got}, but {better} belongs there', made)


@always(8)
@lateness()
def requests_are_given_up() -> None:
    kept = []
    for sent in stage.sent:
        if stage.late(sent.start, sent.end, GIVE_UP) and stage.throughout(
            sent.to, sent.start, sent.start + GIVE_UP, "pause"
        ):
            # The wire does not notice if a request is given up at once, because the other copy has just responded.
            rivals = (other for other in stage.sent if other.request == sent.request and other.ok)
            if sent.request != "connect" and not any(abs(other.end - sent.start) < 0.05 for other in rivals):
                kept.append(sent)
        if len(kept) == 10:  # fewer can be those of users who have hung up
            fail(f"requests to the paused {kept[0].to} pile up: one stayed open for {kept[0].seconds:.1f} s", kept[0])


@always(3)
def in_time() -> None:
    for made in (query.call for query in new_queries(stage.now)):
        why = (
            f"a user waited for {made.seconds:.1f} s; the leaves must not hold up a query for more than {TIME_LIMIT} s"
        )
        on_time(not stage.late(made.start, made.end, TIME_LIMIT), why, made)


@always(7)
def responses() -> None:
    for query in new_queries(stage.now):
        expect(query.call, 200, 503)
        why = f"no leaf has responded, but the user got {query.call.response} instead of 503"
        require(not query.call.ok or len(query.unable()) < len(SHARDS), why, query.call)


@always(4)
def partial_results_say_so() -> None:
    for query in new_queries(stage.now):
        made = query.call
        for shard in query.unable():
            require(not query.complete, f"shard {shard} has not responded, but the results claim to be complete", made)


@always(4)
@lateness()
def late_shards_are_left_out() -> None:
    for f in stage.faults:
        if f.params.get("delay") == "1300ms" and f.healing + DEADLINE < stage.now:
            held = [m for m in stage.to("root") if m.request != IMPATIENT and f.active < m.start < f.healing - 1.3]
            if len(held) >= 3 and all(m.ok and m.field("complete", bool) and m.seconds > 1.3 for m in held):
                fail(f"the root waited for {held[0].seconds:.1f} s for a shard that had missed the deadline", held[0])


@always(1)
def merged() -> None:
    for query in new_queries(stage.now):
        if query.call.ok:
            readings = query.readings()
            require(readings, "the results are marked as incomplete, but are not those of one shard", query.call)
            compare(words_of(query.call), query.call, readings[0])
            fresh = any(set(shards).isdisjoint(query.unable()) for shards in readings)
            require(fresh, "the results are those of a shard that has not responded to this query", query.call)


@always(2)
def a_copy_takes_over() -> None:
    for query in new_queries(stage.now):
        missing = [sorted(set(query.able()) - set(shards)) for shards in query.readings()]
        if all(missing) and (query.call.seconds < 0.9 * DEADLINE or repeats(2, query.call)):
            shard, made = missing[0][0], query.call
            state = "healthy" if "healthy" in query.states[shard] else "only slow"
            how = "the results are incomplete" if made.ok else f"a query failed ({made.response})"
            with lateness(made.seconds >= 0.9 * DEADLINE):
                fail(f"{how}, although a copy of shard {shard} is {state}", made)


@always(3)
def waits_until_the_deadline() -> None:
    for query in new_queries(stage.now):
        silent = {shard for shard, states in query.states.items() if "silent" in states}
        if query.call.seconds < 0.9 * DEADLINE and all(silent - set(shards) for shards in query.readings()):
            why = (
                f"the root gave up after {query.call.seconds:.1f} s, although a paused leaf could still have responded"
            )
            fail(why, query.call)


@always(5)
def quick() -> None:
    for query in new_queries(stage.now):
        made = query.call
        if all("healthy" in states for states in query.states.values()) and stage.late(made.start, made.end, QUICK):
            why = f"a query took {made.seconds:.1f} s, although each shard has a healthy copy"
            on_time(not repeats(5, made), why, made)


@always(6)
def hedges_are_rare() -> None:
    empty = [period for leaf in LEAVES for period in empty_periods(leaf)]
    for start, end in stage.quiet(*(f"root->{leaf}" for leaf in LEAVES)):
        last = min([end, stage.seen_until, *(down for down, up in empty if down > start)])
        first = max([start, *(up for down, up in empty if down <= start)]) + DEADLINE
        queries = [made for made in stage.calls if made.to == "root" and first < made.end and made.start < last]
        sent = [s for s in stage.sent if first < s.start < last and (words_of(s), "0/2") in results]
        justified = len(SHARDS) * sum(made.open or made.seconds > HEALTHY for made in queries)
        if len(queries) >= 30 and len(sent) - justified >= 3 * len(queries):
            fail(f"{len(queries)} queries caused {len(sent)} requests, although all leaves are healthy", queries[-1])

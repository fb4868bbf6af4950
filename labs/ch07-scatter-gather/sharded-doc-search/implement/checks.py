"""The users of the search."""

import json
from typing import Any
from urllib.parse import quote_plus

from tester import WARM_UP_LIMIT, Call, call, expect, fail, require, rng, serve, step, together, until, warm

SHARDS = {"0/2": ["leaf-1", "leaf-2"], "1/2": ["leaf-3", "leaf-4"]}
COMMON = ["light darkness", "king david", "heaven earth", "moses egypt", "bread", "jerusalem", "sword", "water"]
RARE = ["jesus wept", "telephone"]  # fewer than ten hits, and none
TIME_LIMIT = 1.5
QUICK = 0.5

queries: list[str] = []
results: dict[tuple[str, str], Any] = {}  # by query and shard, from the leaves before any fault


def await_leaf(leaf: str) -> None:
    expect(until(10, lambda: call(leaf, "GET", "/healthz"), lambda made: made.ok), 200)


def load(shard: str) -> None:
    for leaf in SHARDS[shard]:
        await_leaf(leaf)
        # A leaf that already holds the shard responds at once.
        expect(call(leaf, "PUT", "/hold", {"documents": [shard]}, timeout=20), 200)
    for query in queries:
        made = expect(call(SHARDS[shard][0], "GET", f"/search?q={quote_plus(query)}&shard={shard}"), 200)
        results[query, shard] = json.loads(made.body)


def search(query: str) -> Call:
    made = call("root", "GET", "/search?q=" + quote_plus(query))
    if made.status == 200:
        state = "complete" if made.field("complete", bool) else "incomplete"
        made.note = f"total {made.field('total', int)}, {len(made.field('hits', list))} hits, {state}"
    return made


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


def require_complete(query: str, made: Call, although: str) -> None:
    require(made.status == 200, f"a query failed ({made.response}), although {although}", made)
    require(made.field("complete", bool), f"the results are incomplete, although {although}", made)
    compare(query, made, list(SHARDS))


def require_in_time(made: Call) -> None:
    waited = f"got {made.status} after" if made.status else "had no response after"
    why = f"a user {waited} {made.seconds:.1f} s; paused leaves must not hold up a query for more than {TIME_LIMIT} s"
    require(made.seconds <= TIME_LIMIT, why, made)


@step
def reset() -> None:
    queries.extend(rng.sample(COMMON, 4) + RARE)
    together(load, SHARDS)


@step
def warm_up() -> None:
    warm(lambda _: call("root", "GET", "/search?q=lamp+oil", timeout=WARM_UP_LIMIT))


@step
def merge() -> None:
    for query in queries:
        require_complete(query, expect(search(query), 200), "all leaves are healthy")


@step
def dead() -> None:
    for query in queries:
        require_complete(query, search(query), "each shard has a copy that is alive")


@step
def empty(*leaves: str) -> None:
    together(await_leaf, leaves)
    for query in queries:
        require_complete(query, search(query), "only one copy of each shard responds with 409")


@step
def give_up() -> None:
    made = search(queries[0])
    require_in_time(made)
    require(made.status == 503, f"no leaf has responded, but the user got {made.response} instead of 503", made)


@step
def slow() -> None:
    # A busy machine can add to the delay of a query. A root that gives up too early fails every attempt.
    query = queries[1]
    made = until(3, lambda: search(query), lambda made: made.ok and made.field("complete", bool))
    require_complete(query, made, "the leaves respond after 0.4 s, well before the deadline")


@step
def partial(shard: str) -> None:
    query = rng.choice(queries[:4])
    made = search(query)
    require_in_time(made)
    require(made.status == 200, f"a query failed ({made.response}), although shard {shard} is healthy", made)
    require(not made.field("complete", bool), "one shard is missing, but the results claim to be complete", made)
    compare(query, made, [shard])


@step
def hedge() -> None:
    late = []
    for query in queries:
        made = search(query)
        require_complete(query, made, "each shard has a healthy copy")
        if made.seconds >= QUICK:
            late.append(made)
    # One late response may be the fault of a busy machine.
    why = f"{len(late)} of {len(queries)} queries took {QUICK} s or more, although each shard has a healthy copy"
    require(len(late) <= 1, why, *late[:2])


if __name__ == "__main__":
    serve()

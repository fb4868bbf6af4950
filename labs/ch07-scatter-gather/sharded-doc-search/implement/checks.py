"""The users of the search."""

import json
import math
import random
import time
from urllib.parse import quote, quote_plus

from contract import hang_up, lateness, on_time, pause, stage, stop_users, user
from rules import (
    DEADLINE,
    IMPATIENT,
    LEAVES,
    LOAD,
    QUICK,
    SHARDS,
    TIME_LIMIT,
    UNLOAD,
    compare,
    empty_periods,
    results,
    slows,
)
from tester import WARM_UP_LIMIT, Call, call, expect, require, rng, rule, serve, step, together, until, warm

COMMON = ["light darkness", "king david", "heaven earth", "moses egypt", "bread", "jerusalem", "sword", "water"]
RARE = ["jesus wept", "telephone"]  # fewer than ten hits, and none
LOPSIDED = ["the", "and", "LORD", "christ", "goliath", "unicorn"]  # scores with two digits, or most hits in one shard
ENCODED = [
    "king's house",
    "bread & wine",
    "gold#silver",
    "day+night",
    "fire%20water",
    'why? "lord"',
    "sun — moon",
    "café",
]
ALIKE = ["golden spoon", "spake unto moses saying"]  # hits that differ only in their numbers and titles
ALL = COMMON + RARE + LOPSIDED + ENCODED + ALIKE

queries: list[str] = []


def await_leaf(leaf: str) -> None:
    expect(until(10, lambda: call(leaf, "GET", "/healthz"), lambda made: made.ok), 200)


def reload(leaf: str) -> Call:
    """A leaf that already holds its shard responds at once."""
    return call(leaf, "PUT", "/hold", {"documents": [LEAVES[leaf]]}, timeout=20, label=LOAD)


def unload(leaf: str) -> None:
    call(leaf, "PUT", "/hold", {"documents": ["0/100"]}, timeout=20, label=UNLOAD)


def load(shard: str) -> None:
    for leaf in SHARDS[shard]:
        await_leaf(leaf)
        expect(reload(leaf), 200)
    for query in ALL:
        made = expect(call(SHARDS[shard][0], "GET", f"/search?q={quote_plus(query)}&shard={shard}"), 200)
        results[query, shard] = json.loads(made.body)


@rule(7)
def search(query: str, plus: bool = True) -> Call:
    made = call("root", "GET", "/search?q=" + (quote_plus(query) if plus else quote(query)))
    if made.status == 200:
        state = "complete" if made.field("complete", bool) else "incomplete"
        made.note = f"total {made.field('total', int)}, {len(made.field('hits', list))} hits, {state}"
    return made


def require_complete(query: str, made: Call, although: str) -> None:
    with lateness(made.seconds >= 0.9 * DEADLINE):
        require(made.status == 200, f"a query failed ({made.response}), although {although}", made)
        require(made.field("complete", bool), f"the results are incomplete, although {although}", made)
    compare(query, made, list(SHARDS))


@rule(3)
def require_in_time(made: Call) -> None:
    waited = f"got {made.status} after" if made.status else "had no response after"
    why = f"a user {waited} {made.seconds:.1f} s; paused leaves must not hold up a query for more than {TIME_LIMIT} s"
    on_time(made.seconds <= TIME_LIMIT, why, made)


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
    # One late response may be a lost packet.
    why = f"{len(late)} of {len(queries)} queries took {QUICK} s or more, although each shard has a healthy copy"
    on_time(len(late) <= 1, why, *late[:2])


@user(6)
def reader(number: int, choices: random.Random) -> None:
    search(choices.choice(ALL), plus=number > 1)
    pause(choices.uniform(0.2, 0.4))


@user()
def crowd(_: int, choices: random.Random) -> None:
    together(search, choices.choices(ALL, k=9))
    pause(choices.uniform(1, 2))


@user()
def impatient_reader(_: int, choices: random.Random) -> None:
    call("root", "GET", "/search?q=" + quote_plus(choices.choice(ALL)), timeout=0.05, label=IMPATIENT)
    pause(TIME_LIMIT)


@user(len(LEAVES))
def operator(number: int, _: random.Random) -> None:
    """Reloads a leaf after its restart. While the leaves are slow, it lets one copy of each shard fail too."""
    leaf, now = list(LEAVES)[number], time.time()
    empty = any(end == math.inf for _, end in empty_periods(leaf))
    if leaf in ("leaf-2", "leaf-3") and any(slows(f) and f.active + 1.5 < now < f.healing for f in stage.faults):
        if not empty:
            unload(leaf)
    elif empty and not stage.faults_on(leaf, now - 1, now):
        reload(leaf)
    pause(0.2)


@step
def calm() -> None:
    stop_users()
    hang_up("root", "/search?q=farewell", times=34)
    together(load, SHARDS)
    time.sleep(DEADLINE)
    for query in ALL * 2:
        search(query)
        time.sleep(0.02)
    for copies in zip(*SHARDS.values(), strict=True):  # each leaf must still be able to take over
        together(unload, copies)
        together(search, queries)
        together(reload, copies)


if __name__ == "__main__":
    serve()

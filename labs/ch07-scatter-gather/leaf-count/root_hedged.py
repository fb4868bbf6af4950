"""The root. It sends each query to all shards, and waits for the slowest.

shard.search(query)  sends a request, and returns a call at once
wait(calls, 0.5)     waits until all are done, but for at most 0.5 s
call.hedge()         asks the shard's next leaf too, if the budget allows
call.give_up()       ends a late call; that counts as its leaf's failure
call.succeeded()     tells whether its result has arrived
call.result()        the shard's total, and its best hits

A call is a standard Future. If its leaf fails, it asks the shard's next.
"""

import time
from concurrent.futures import wait

from search_documents import Query, Result, Shard, best, serve

DEADLINE = 3.0  # seconds
HEDGE_AFTER = 0.15  # seconds; ?hedge=50ms sets it for a single query
HEDGE_BUDGET = 0.1  # hedged requests per regular request


def place(shard: int, leaves: list[str]) -> list[str]:
    """Returns the leaves that hold a shard, in the order to ask them."""
    return [leaves[shard], leaves[(shard + 1) % len(leaves)]]


def search(query: Query, shards: list[Shard]) -> Result:
    """Returns what the shards have found by the deadline."""
    deadline = time.monotonic() + DEADLINE
    calls = [shard.search(query) for shard in shards]  # scatter

    hedge_after = query.hedge_after or HEDGE_AFTER
    if hedge_after is not None and hedge_after < DEADLINE:
        wait(calls, hedge_after)
        for call in calls:
            if not call.done():
                call.hedge()  # the first request keeps running

    wait(calls, deadline - time.monotonic())  # for the slowest leaf
    for call in calls:
        if not call.done():
            call.give_up()

    found = [call.result() for call in calls if call.succeeded()]  # gather
    missing = [call.shard for call in calls if not call.succeeded()]
    if not found:
        raise ConnectionError("no leaf responded")

    total = sum(part.total for part in found)
    hits = [hit for part in found for hit in part.hits]
    return Result(total, best(hits, query.limit), missing)


serve(search, place, hedge_budget=HEDGE_BUDGET)

"""The root. It sends each query to all shards, and merges their results.

shard.search(query)  sends a request, and returns a call at once
wait(calls, 0.5)     waits until all are done, but for at most 0.5 s
call.succeeded()     tells whether its result has arrived
call.result()        the shard's total, and its best hits
call.hedge()         asks the shard's next leaf as well, if there is one
call.give_up()       ends a late call; that counts as its leaf's failure

A call is a standard Future. If its leaf fails, it asks the shard's next.
"""

from concurrent.futures import wait

from search_documents import Query, Result, Shard, best, serve

DEADLINE = 0.4  # seconds
SUSPEND_AFTER = 3  # failures in a row, until the leaf is healthy again


def place(shard: int, leaves: list[str]) -> list[str]:
    """Returns the leaves that hold a shard, in the order to ask them."""
    return [leaves[shard]]  # there are as many shards as leaves


def search(query: Query, shards: list[Shard]) -> Result:
    """Returns what the shards have found by the deadline."""
    calls = [shard.search(query) for shard in shards]  # scatter
    wait(calls, DEADLINE)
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


serve(search, place, suspend_after=SUSPEND_AFTER)

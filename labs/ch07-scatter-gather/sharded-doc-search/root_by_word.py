"""The root. It gets each word's postings list from the leaf that has it.

leaves               all leaves; each holds one shard of the words
shard_of(word, n)    the number of the word's shard, from its hash
leaf.look_up(word)   sends a request, and returns a lookup at once
wait(lookups, 0.5)   waits until all are done, but for at most 0.5 s
lookup.succeeded()   tells whether its list has arrived
lookup.result()      the verses that contain lookup.word, with counts
lookup.give_up()     ends a late lookup; that counts as its leaf's failure

A second round of requests then fetches the texts of the best verses.
"""

from concurrent.futures import wait

from search_words import Leaf, Result, serve_shards, shard_of

DEADLINE = 0.4  # seconds
SUSPEND_AFTER = 3  # failures in a row, until the leaf is healthy again


def search(words: list[str], leaves: list[Leaf]) -> Result:
    """Finds the verses that are in all lists, and adds up their counts."""
    lookups = []
    for word in words:  # scatter
        leaf = leaves[shard_of(word, len(leaves))]
        lookups.append(leaf.look_up(word))

    wait(lookups, DEADLINE)
    for lookup in lookups:
        if not lookup.done():
            lookup.give_up()

    lists = {x.word: x.result() for x in lookups if x.succeeded()}  # gather
    if not lists:
        raise ConnectionError("no leaf responded")

    shortest, *others = sorted(lists.values(), key=len)
    verses = set(shortest).intersection(*others)
    scores = {v: sum(found[v] for found in lists.values()) for v in verses}
    return Result(scores, missing=[w for w in words if w not in lists])


serve_shards(search, suspend_after=SUSPEND_AFTER)

"""The root. It gets a postings list for each word, and intersects them.

leaves               the healthy leaves; each query has another one first
leaf.look_up(word)   sends a request, and returns a lookup at once
lookup.word          the word that it looks up
lookup.done()        tells whether the lookup is done, without waiting
lookup.result()      waits until it is done, and returns its list
lookup.hedge()       asks a second leaf as well; the first response wins
wait(lookups, 0.5)   waits until all are done, but for at most 0.5 s

A lookup is a standard Future. If its leaf fails, it asks another.
"""

from concurrent.futures import wait

from search_words import Leaf, Postings, Result, serve

DEADLINE = 1.0  # seconds


def fetch(words: list[str], leaves: list[Leaf]) -> dict[str, Postings]:
    """Returns the postings list of each word."""
    lookups = []
    for i, word in enumerate(words):  # scatter
        leaf = leaves[i % len(leaves)]
        lookups.append(leaf.look_up(word))

    wait(lookups, DEADLINE)
    done = [lookup for lookup in lookups if lookup.done()]  # gather
    return {lookup.word: lookup.result() for lookup in done}


def search(words: list[str], leaves: list[Leaf]) -> Result:
    """Finds the verses that are in all lists, and adds up their counts."""
    lists = fetch(words, leaves)
    if not lists:
        raise ConnectionError("fetch returned no list")

    shortest, *others = sorted(lists.values(), key=len)
    verses = set(shortest).intersection(*others)
    scores = {v: sum(found[v] for found in lists.values()) for v in verses}
    return Result(scores, missing=[w for w in words if w not in lists])


serve(search)

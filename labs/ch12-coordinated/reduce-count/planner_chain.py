"""Decides which results are merged next. The workers do the merging.

results              those that are not merged yet, in the text's order
result.parts         how many parts of the text the result covers
merge(left, right)   plans a step, and returns its future result

Only neighbours can be merged, because a result is named after its range
of parts, such as 0-4. A step starts when both of its inputs exist.
"""

from plumbing import Result, merge, serve


def choose(results: list[Result]) -> int:
    """Returns the index of the result to merge with the one after it."""
    return 0  # a running total, which takes in one part after another


def reduce(results: list[Result]) -> None:
    """Begins with the results of the map steps, and leaves only one."""
    while len(results) > 1:
        i = choose(results)
        results[i : i + 2] = [merge(results[i], results[i + 1])]


serve(reduce)

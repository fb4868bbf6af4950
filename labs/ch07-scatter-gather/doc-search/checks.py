"""Runs root.py with scripted leaves, in virtual time."""

import math
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

import harness  # only in the lab: ddsctl lab exec doc-search root python3 /app/checks.py
import search_words
from search_calls import Budget, Exchange
from search_connections import Cancel, Receive
from search_loop import loop
from search_meter import Meter
from search_words import Result, Search

PROGRAM = Path(__file__).with_name("root.py")
WORDS = ["light", "darkness", "day", "night", "water", "wine", "bread", "oil"]

LOOKUP = 0.02  # seconds, like all times here
STALL = 0.008  # of real time, beyond which the machine may have delayed a query
PATIENCE = 3  # of real time, for which a query is repeated while the machine delays it

real_clock = time.monotonic  # the harness replaces it


def verses_with(word: str) -> list[int]:
    """Each word lacks another verse, so the result shows which lists were used."""
    return [verse for verse in range(len(WORDS) + 1) if verse != WORDS.index(word)]


@dataclass
class Case:
    story: str
    words: list[str] = field(default_factory=lambda: WORDS[:4])
    leaves: int = 4
    slow: dict[str, float] = field(default_factory=dict)  # the time of a lookup, by the name of its leaf or its word


@dataclass(eq=False)
class ScriptedLeaf:
    name: str
    case: Case
    asked: list[str] = field(default_factory=list)
    suspended: bool = False

    def note_failure(self) -> None:
        pass

    def get(self, path: str, trace: str, receive: Receive) -> Cancel:
        word = path.partition("=")[2]
        if word not in self.case.words:
            harness.fail(f"{self.case.story}: the root looked up {word!r}, which is not a word of the query")
        self.asked.append(word)
        delay = self.case.slow.get(self.name) or self.case.slow.get(word, LOOKUP)

        verses = verses_with(word)
        gaps = [verse - before for before, verse in zip([0, *verses], verses, strict=False)]
        postings = bytes([len(verses), *(number for gap in gaps for number in (gap, 1))])
        return loop().call_later(delay, receive, postings).cancel


@dataclass
class Outcome:
    result: Result
    seconds: float
    leaves: list[ScriptedLeaf]
    stalled: bool


Judge = Callable[[Case, Outcome], str]  # returns the mistake, or ""


def play(search: Search, case: Case) -> Outcome:
    harness.case(case.story)
    leaves = [ScriptedLeaf(f"leaf-{number}", case) for number in range(1, case.leaves + 1)]
    exchange = Exchange(Meter(), Budget())

    began, really_began = time.monotonic(), real_clock()
    result = search(list(case.words), search_words.replicas(exchange, leaves))
    seconds, stalled = time.monotonic() - began, real_clock() - really_began > STALL

    exchange.close()
    time.sleep(10)  # until the program's own threads have finished
    return Outcome(result, seconds, leaves, stalled)


def expect(search: Search, case: Case, *judges: Judge) -> None:
    """Fails with the first mistake. Real time also counts on the virtual clock, so a delayed query is repeated."""
    give_up = real_clock() + PATIENCE
    while True:
        outcome = play(search, case)
        mistake = next(filter(None, (judge(case, outcome) for judge in judges)), "")
        if not mistake:
            return
        if not outcome.stalled or real_clock() > give_up:
            harness.fail(f"{case.story}: {mistake}")


def duration(seconds: float) -> str:
    return f"{seconds:.1f} s" if seconds >= 1 else f"{seconds * 1000:.0f} ms"


def finds(*missing: str) -> Judge:
    """Expects the verses that contain all words, except for the missing ones."""

    def judge(case: Case, outcome: Outcome) -> str:
        arrived = [word for word in case.words if word not in missing]
        for word in arrived:
            if not any(word in leaf.asked for leaf in outcome.leaves):
                return f'the root never looked up "{word}"'
            if word in outcome.result.missing:
                return f'the root returned after {duration(outcome.seconds)}, without the list of "{word}"'

        if sorted(outcome.result.missing) != sorted(missing):
            return f'the result must name "{missing[0]}" as missing: leave a late word out of the lists'
        if set(outcome.result.scores) != set.intersection(*(set(verses_with(word)) for word in arrived)):
            return "the result has the wrong verses: does each word get its own list?"
        return ""

    return judge


def within(limit: float, advice: str) -> Judge:
    def judge(_: Case, outcome: Outcome) -> str:
        return f"the query took {duration(outcome.seconds)}. {advice}" if outcome.seconds > limit else ""

    return judge


def asks_once(case: Case, outcome: Outcome) -> str:
    """Expects a single request for each word whose lookup is on time."""
    requests = Counter(word for leaf in outcome.leaves for word in leaf.asked)
    late = {word for leaf in outcome.leaves if leaf.name in case.slow for word in leaf.asked}
    for word, count in requests.items():
        if count > 1 and word not in late:
            return f'the root asked {count} times for "{word}", although that lookup was not late'
    return ""


def spreads(case: Case, outcome: Outcome) -> str:
    busiest = max(outcome.leaves, key=lambda leaf: len(leaf.asked))
    if len(busiest.asked) > math.ceil(len(case.words) / case.leaves):
        return f"{busiest.name} got {len(busiest.asked)} of the lookups. Spread them evenly over the leaves"
    return ""


def parallel(search: Search) -> None:
    for words, leaves in (4, 4), (4, 3), (8, 4), (2, 4), (1, 4), (4, 1):
        story = f"{words} word{'s' * (words > 1)}, {leaves} {'leaves' if leaves > 1 else 'leaf'}, 20 ms per lookup"
        at_once = within(1.75 * LOOKUP, "Start all lookups first, and then wait only until they are done")
        expect(search, Case(story, WORDS[:words], leaves), finds(), at_once, asks_once, spreads)


def deadline(search: Search) -> None:
    in_time = within(1.15, "Wait for at most 1 s, for all lookups together")
    for late in ["night"], ["light"], ["light", "darkness", "day"]:
        story = f'"{late[0]}" takes' if len(late) == 1 else "three of four words take"
        expect(search, Case(f"{story} 5 s on every leaf", slow=dict.fromkeys(late, 5)), in_time, finds(*late))

    expect(search, Case('"day" takes 0.8 s on every leaf', slow={"day": 0.8}), finds())


def hedging(search: Search) -> None:
    hedged = within(0.15, "Hedge each lookup that is not done after 60 ms, and use the first response")
    for leaf in "leaf-4", "leaf-3", "leaf-2", "leaf-1":
        expect(search, Case(f"{leaf} takes 320 ms", slow={leaf: 0.32}), hedged, finds(), asks_once)
    expect(search, Case("8 words, and leaf-2 takes 320 ms", WORDS, slow={"leaf-2": 0.32}), hedged, finds(), asks_once)

    expect(search, Case("each lookup takes 40 ms", slow=dict.fromkeys(WORDS, 0.04)), finds(), asks_once)


def serve(search: Search) -> None:
    check(search)
    harness.succeed()


check = harness.choose(parallel, deadline, hedging)
search_words.serve = serve
harness.watch(PROGRAM)
harness.run()
harness.fail(f"{PROGRAM.name} ended without calling serve")

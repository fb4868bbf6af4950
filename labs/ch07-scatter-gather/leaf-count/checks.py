"""Runs root.py with scripted leaves, in virtual time."""

from pathlib import Path

import search_trial  # only in the lab: ddsctl lab exec leaf-count root python3 /app/checks.py
from search_trial import Outcome, Program

LEAVES = 5  # so few that any budget allows all their hedged requests; the live checks judge its size


def patience(program: Program) -> None:
    def is_complete(outcome: Outcome) -> str:
        return outcome.lack() and f"after {outcome.seconds * 1000:.0f} ms, {outcome.lack()}. Wait for at least 1 s"

    program.expect("all leaves are on time", LEAVES, {}, Outcome.lack)
    program.expect("all leaves take 0.9 s", LEAVES, dict.fromkeys(range(1, LEAVES + 1), 0.9), is_complete)


def hedging(program: Program) -> None:
    def is_fast(outcome: Outcome) -> str:
        if outcome.seconds > 0.4:
            return f"the query took {outcome.seconds * 1000:.0f} ms. A second leaf must respond before 400 ms are over"
        return outcome.lack()

    for leaf in range(1, LEAVES + 1):
        program.expect(f"leaf-{leaf} takes 700 ms instead of 10 ms", LEAVES, {leaf: 0.7}, is_fast)


search_trial.run(Path(__file__).with_name("root.py"), patience, hedging)

"""Runs root.py with scripted leaves, in virtual time."""

from pathlib import Path

import harness  # only in the lab: ddsctl lab exec sharded-doc-search root python3 /app/checks.py
import search_trial
from search_trial import Outcome, Program

LEAVES = 4


def divided(program: Program) -> None:
    harness.case("four shards are placed on four leaves")
    tree = program.tree(LEAVES)
    for number, leaf in enumerate(tree.leaves, 1):
        shards = len(tree.shards_of(leaf))
        harness.require(shards > 0, f"leaf-{number} holds no shard, but the documents must stay on all four leaves")
        harness.require(shards < LEAVES, f"leaf-{number} holds all four shards, but no leaf has room for that")


def failover(program: Program) -> None:
    program.expect("all leaves are healthy", LEAVES, {}, Outcome.lack)
    for leaf in range(1, LEAVES + 1):
        program.expect(f"leaf-{leaf} is dead", LEAVES, {leaf: None}, Outcome.lack)


search_trial.run(Path(__file__).with_name("root.py"), divided, failover)

"""Simulates the brokers of one case, for checks.py: the orders as they arrive, and the offsets of the group."""

import time
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass

import harness
import virtual_time

TOPIC = "orders"
PARTITIONS = 6
ORDERS = 600  # in each case
COMMIT_SECONDS = 0.02

Offsets = dict[int, int]  # by partition


@dataclass(frozen=True)
class Case:
    story: str
    gap: float = 0  # seconds between the arrivals of two orders
    failover: float = 0  # seconds for which the brokers store no commit, after half of the orders
    rebalances: bool = False
    refuses_a_commit: bool = False


def index_of(partition: int, offset: int) -> int:
    """Returns an order's place among all orders, which go to the partitions in turn."""
    return offset * PARTITIONS + partition


class Brokers:
    """Calls on_commit whenever it has stored offsets."""

    def __init__(self, case: Case, on_commit: Callable[[], None]) -> None:
        self.case, self.on_commit = case, on_commit
        self.committed = dict.fromkeys(range(PARTITIONS), 0)
        self.delivered: set[int] = set()
        self.awaited_commits = 0
        self.rebalances = 0
        self.has_refused = False
        self.begin, self.begin_of_day = virtual_time.now(), time.time()
        self.down_until = 0.0
        self.delayed: deque[tuple[Offsets, Callable[[], None]]] = deque()

    def arrival(self, index: int) -> float:
        return self.begin + index * self.case.gap

    def end_of(self, partition: int) -> int:
        """Returns the offset after the last order that has arrived in a partition."""
        now = virtual_time.now()
        return sum(self.arrival(index) <= now for index in range(partition, ORDERS, PARTITIONS))

    def deliver(self, index: int) -> None:
        if index not in self.delivered:
            self.delivered.add(index)
            harness.progress()
            if len(self.delivered) == ORDERS // 2:
                self.down_until = virtual_time.now() + self.case.failover

    def begins_rebalance(self) -> bool:
        is_due = self.case.rebalances and len(self.delivered) > 97 * (self.rebalances + 1)
        self.rebalances += is_due
        return is_due

    def commit_later(self, offsets: Offsets, confirm: Callable[[], None]) -> None:
        self.delayed.append((offsets, confirm))
        self.store_commits()

    def commit(self, offsets: Offsets) -> bool:
        """Waits for a commit, and reports whether the brokers have accepted it."""
        if self.case.refuses_a_commit and not self.has_refused and len(self.delivered) > ORDERS // 2:
            self.has_refused = True
            return False

        self.delayed.append((offsets, lambda: None))
        self.awaited_commits += 1
        self.await_response()
        return True

    def await_response(self) -> None:
        time.sleep(max(COMMIT_SECONDS, self.down_until - virtual_time.now()))
        self.store_commits()

    def store_commits(self) -> None:
        while self.delayed and virtual_time.now() >= self.down_until:
            offsets, confirm = self.delayed.popleft()
            self.committed |= offsets
            self.on_commit()
            confirm()

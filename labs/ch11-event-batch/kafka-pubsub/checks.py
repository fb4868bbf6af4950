"""Runs billing.py with simulated brokers. After each bill and each commit, it counts what a crash would cost."""

import bisect
from collections.abc import Callable
from pathlib import Path

import harness  # only in the lab: ddsctl lab exec kafka-pubsub billing-1 python3 /app/checks.py
import simulated
from brokers import COMMIT_SECONDS, ORDERS, PARTITIONS, Brokers, Case, index_of
from records import Message

MAX_REPEATED = 10  # orders
MIN_RATE = 100  # orders per second

STEADY = Case("35 orders arrive per second", gap=1 / 35)
QUIET = Case("one order arrives per second", gap=1)
BACKLOG = Case(f"{ORDERS} orders are waiting")
FAILOVER = Case("a broker dies, so that a commit takes 6 s", gap=1 / 35, failover=6)
REBALANCE = Case("other consumers join the group", gap=1 / 35, rebalances=True)
REFUSAL = Case("the brokers refuse one commit", gap=1 / 35, refuses_a_commit=True)


class Run:
    """Runs billing.py in one case, and keeps the worst that a crash could have done."""

    def __init__(self, case: Case) -> None:
        self.billed: list[list[int]] = [[] for _ in range(PARTITIONS)]  # the sorted offsets of each partition
        self.billed_in: set[tuple[int, int]] = set()  # each order, with the number of rebalances until then
        self.lost = self.repeated = 0
        self.brokers = simulated.brokers = Brokers(case, self.count_lost)

        replace_plumbing(self.bill, lambda: len(self.brokers.delivered) < ORDERS)
        simulated.consumers.clear()
        harness.case(case.story)
        harness.run()
        if self.count_billed() < ORDERS // 2:
            harness.fail(f"if {case.story}, billing.py bills only {self.count_billed()} of {ORDERS} orders")

    def bill(self, order: Message) -> None:
        if not isinstance(order, Message):
            raise TypeError(f"bill needs an order as poll returns it, not {type(order).__name__}")
        index = index_of(order.partition(), order.offset())
        if (index, self.brokers.rebalances) in self.billed_in:
            harness.fail(f"if {self.brokers.case.story}, order {index + 1} is billed twice without any crash")

        simulated.work_in_background()

        if order.offset() not in self.billed[order.partition()]:
            bisect.insort(self.billed[order.partition()], order.offset())
        self.billed_in.add((index, self.brokers.rebalances))
        self.repeated = max(self.repeated, self.count_billed() - self.count_safe())

    def count_billed(self) -> int:
        return sum(map(len, self.billed))

    def count_safe(self) -> int:
        """Counts the orders that are billed and committed."""
        return sum(bisect.bisect_left(self.billed[p], offset) for p, offset in self.brokers.committed.items())

    def count_lost(self) -> None:
        self.lost = max(self.lost, sum(self.brokers.committed.values()) - self.count_safe())


def replace_plumbing(bill: Callable[[Message], None], running: Callable[[], bool]) -> None:
    import plumbing

    vars(plumbing).update(bill=bill, running=running, serve=lambda consumer: None)


def orders(count: int) -> str:
    return "1 order" if count == 1 else f"{count} orders"


def no_loss() -> str:
    for case in STEADY, QUIET, BACKLOG, FAILOVER, REBALANCE, REFUSAL:
        if lost := Run(case).lost:
            harness.fail(
                f"if {case.story}, a crash can lose {orders(lost)}: "
                "an offset is committed before all orders up to it are billed"
            )
    return "no crash loses an order"


def few_repeats() -> str:
    worst = 0
    for case in STEADY, QUIET, BACKLOG, FAILOVER, REBALANCE:
        repeated = Run(case).repeated
        if repeated > MAX_REPEATED:
            harness.fail(
                f"if {case.story}, a crash can repeat {orders(repeated)}, which are billed but not committed. "
                f"The limit is {MAX_REPEATED}"
            )
        worst = max(worst, repeated)
    return f"the worst crash repeats {orders(worst)}"


def keeps_up() -> str:
    run = Run(BACKLOG)
    commits, billed = run.brokers.awaited_commits, run.count_billed()
    if billed < MIN_RATE * commits * COMMIT_SECONDS:
        harness.fail(
            f"billing.py waits for {commits} commits in {billed} orders. At {COMMIT_SECONDS * 1000:.0f} ms each, "
            f"it bills only {billed / commits / COMMIT_SECONDS:.0f} orders per second instead of {MIN_RATE}"
        )
    return f"its commits take {commits * COMMIT_SECONDS:.2f} s for {billed} orders"


if __name__ == "__main__":
    check = harness.choose(no_loss, few_repeats, keeps_up)
    simulated.install()
    harness.watch(Path(__file__).with_name("billing.py"))
    harness.succeed(check())

"""Runs billing.py with simulated brokers. After each bill and each commit, it counts what a crash would cost."""

import sys
from collections.abc import Callable
from pathlib import Path

import harness  # only in the lab: ddsctl lab exec kafka-pubsub billing-1 python3 /app/checks.py
import simulated
from simulated import COMMIT_SECONDS, ORDERS, Brokers, Case, Message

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
        self.billed: set[Message] = set()
        self.billed_in: set[tuple[Message, int]] = set()  # with the number of rebalances until then
        self.lost = self.repeated = 0
        self.brokers = simulated.brokers = Brokers(case, self.count_lost)

        replace_plumbing(self.bill, lambda: self.brokers.delivered < ORDERS)
        simulated.consumers.clear()
        harness.case(case.story)
        harness.run()
        if len(self.billed) < ORDERS // 2:
            harness.fail(f"if {case.story}, billing.py bills only {len(self.billed)} of {ORDERS} orders")

    def bill(self, order: Message) -> None:
        if not isinstance(order, Message):
            raise TypeError(f"bill needs an order as poll returns it, not {type(order).__name__}")
        if (order, self.brokers.rebalances) in self.billed_in:
            harness.fail(f"if {self.brokers.case.story}, order {order.index + 1} is billed twice without any crash")

        for consumer in simulated.consumers:
            consumer.work_in_background()
        self.brokers.store_commits()

        self.billed.add(order)
        self.billed_in.add((order, self.brokers.rebalances))
        committed = sum(map(self.brokers.is_committed, self.billed))
        self.repeated = max(self.repeated, len(self.billed) - committed)

    def count_lost(self) -> None:
        committed = filter(self.brokers.is_committed, self.brokers.orders)
        self.lost = max(self.lost, sum(order not in self.billed for order in committed))


def replace_plumbing(bill: Callable[[Message], None], running: Callable[[], bool]) -> None:
    sys.modules["confluent_kafka"] = simulated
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
    commits, billed = run.brokers.awaited_commits, len(run.billed)
    if billed < MIN_RATE * commits * COMMIT_SECONDS:
        harness.fail(
            f"billing.py waits for {commits} commits in {billed} orders. At {COMMIT_SECONDS * 1000:.0f} ms each, "
            f"it bills only {billed / commits / COMMIT_SECONDS:.0f} orders per second instead of {MIN_RATE}"
        )
    return f"its commits take {commits * COMMIT_SECONDS:.2f} s for {billed} orders"


if __name__ == "__main__":
    check = harness.choose(no_loss, few_repeats, keeps_up)
    harness.watch(Path(__file__).with_name("billing.py"))
    harness.succeed(check())

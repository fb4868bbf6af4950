"""Simulates the brokers, and the part of confluent_kafka that a consumer uses, for checks.py.

As in the library, poll and consume store the offsets after the orders that they return, and a commit without arguments
sends all stored offsets.
"""

import json
import time
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import harness
import virtual_time

PARTITIONS = 6
ORDERS = 600  # in each case
COMMIT_SECONDS = 0.02
MAX_IDLE_CALLS = 20_000  # between two orders

Offsets = dict[int, int]  # by partition


@dataclass(frozen=True)
class Case:
    story: str
    gap: float = 0  # seconds between the arrivals of two orders
    failover: float = 0  # seconds for which the brokers store no commit, after half of the orders
    rebalances: bool = False
    refuses_a_commit: bool = False


@dataclass(frozen=True)
class KafkaError:
    _NO_OFFSET, REBALANCE_IN_PROGRESS = -168, 27

    number: int
    text: str

    def code(self) -> int:
        return self.number

    def __str__(self) -> str:
        return self.text


class KafkaException(Exception):
    pass


@dataclass
class TopicPartition:
    topic: str
    partition: int = -1
    offset: int = -1001


@dataclass(frozen=True)
class Message:
    index: int

    def topic(self) -> str:
        return "orders"

    def partition(self) -> int:
        return self.index % PARTITIONS

    def offset(self) -> int:
        return self.index // PARTITIONS

    def key(self) -> bytes:
        return f"customer-{self.index % 96}".encode()

    def value(self) -> bytes:
        order = {"source": "orders-1700000000000-1", "number": self.index + 1, "key": self.key().decode()}
        return json.dumps(order | {"item": "lamp", "quantity": 1, "sent": "2023-11-14T22:13:20Z"}).encode()

    def error(self) -> None:
        return None


class Brokers:
    """Has the orders of one case, and the group's offsets. It calls on_commit whenever it has stored some."""

    def __init__(self, case: Case, on_commit: Callable[[], None]) -> None:
        self.case, self.on_commit = case, on_commit
        self.orders = [Message(index) for index in range(ORDERS)]
        self.committed = dict.fromkeys(range(PARTITIONS), 0)
        self.delivered = 0  # different orders
        self.awaited_commits = 0
        self.rebalances = 0
        self.has_refused = False
        self.begin = virtual_time.now()
        self.down_until = 0.0
        self.delayed: list[Offsets] = []

    def is_committed(self, order: Message) -> bool:
        return order.offset() < self.committed[order.partition()]

    def arrival(self, order: Message) -> float:
        return self.begin + order.index * self.case.gap

    def deliver(self, order: Message) -> None:
        if order.index == self.delivered:
            self.delivered += 1
            harness.progress()
            if self.delivered == ORDERS // 2:
                self.down_until = virtual_time.now() + self.case.failover

    def commit(self, offsets: Offsets, wait: bool) -> None:
        if wait and self.case.refuses_a_commit and not self.has_refused and self.delivered > ORDERS // 2:
            self.has_refused = True
            raise KafkaException(KafkaError(KafkaError.REBALANCE_IN_PROGRESS, "Broker: Group rebalance in progress"))

        self.delayed.append(offsets)
        if wait:
            self.awaited_commits += 1
            time.sleep(max(COMMIT_SECONDS, self.down_until - virtual_time.now()))
        self.store_commits()

    def store_commits(self) -> None:
        while self.delayed and virtual_time.now() >= self.down_until:
            self.committed |= self.delayed.pop(0)
            self.on_commit()


brokers = Brokers(Case(""), lambda: None)  # checks.py replaces them for each case
consumers: list["Consumer"] = []

Callback = Callable[["Consumer", list[TopicPartition]], object]


def _ignore(*_: object) -> None:
    pass


def _is_on(setting: object) -> bool:
    return str(setting).lower() in ("true", "1")


class Consumer:
    def __init__(self, settings: dict[str, Any]) -> None:
        self._auto_commit = _is_on(settings.get("enable.auto.commit", True))
        self._auto_store = _is_on(settings.get("enable.auto.offset.store", True))
        self._interval = int(settings.get("auto.commit.interval.ms", 5000)) / 1000
        self._last_auto_commit = virtual_time.now()
        self._on_assign: Callback = _ignore
        self._on_revoke: Callback = _ignore
        self._is_subscribed = self._is_assigned = False
        self._unread: deque[Message] = deque()
        self._stored: Offsets = {}  # since the last commit
        self._idle_calls = 0
        consumers.append(self)

    def subscribe(
        self, topics: list[str], on_assign: Callback = _ignore, on_revoke: Callback = _ignore, on_lost: object = None
    ) -> None:
        self._is_subscribed, self._on_assign, self._on_revoke = "orders" in topics, on_assign, on_revoke

    def assignment(self) -> list[TopicPartition]:
        return [TopicPartition("orders", partition) for partition in range(PARTITIONS) if self._is_assigned]

    def poll(self, timeout: float | None = None) -> Message | None:
        return next(iter(self.consume(1, timeout)), None)

    def consume(self, num_messages: int = 1, timeout: float | None = None) -> list[Message]:
        self._count_call()
        self._follow_group()
        deadline = virtual_time.now() + (3600 if timeout is None or timeout < 0 else timeout)

        batch: list[Message] = []
        while len(batch) < num_messages and self._unread and brokers.arrival(self._unread[0]) <= deadline:
            batch.append(self._unread.popleft())
        end = brokers.arrival(batch[-1]) if batch and len(batch) == num_messages else deadline
        if (pause := end - virtual_time.now()) > 0:
            time.sleep(pause)

        brokers.store_commits()
        for order in batch:
            brokers.deliver(order)
            self._idle_calls = 0
            if self._auto_store:
                self.store_offsets(order)
        return batch

    def store_offsets(self, message: Message | None = None, offsets: list[TopicPartition] | None = None) -> None:
        self._stored |= _named(message, offsets)

    def commit(
        self, message: Message | None = None, offsets: list[TopicPartition] | None = None, asynchronous: bool = True
    ) -> list[TopicPartition] | None:
        self._count_call()
        is_explicit = message is not None or offsets is not None
        sent = _named(message, offsets) if is_explicit else self._stored.copy()
        if not sent and not asynchronous:
            raise KafkaException(KafkaError(KafkaError._NO_OFFSET, "Local: No offset stored"))

        brokers.commit(sent, wait=not asynchronous)
        self._stored = {partition: at for partition, at in self._stored.items() if sent.get(partition) != at}
        return None if asynchronous else [TopicPartition("orders", *offset) for offset in sent.items()]

    def close(self) -> None:
        self._revoke()

    def work_in_background(self) -> None:
        """Lets the library's own thread commit, if that is due."""
        if self._auto_commit and 0 < self._interval <= virtual_time.now() - self._last_auto_commit:
            self._last_auto_commit = virtual_time.now()
            self.commit()

    def _count_call(self) -> None:
        self._idle_calls += 1
        if self._idle_calls > MAX_IDLE_CALLS:
            harness.fail_in_loop("it gets no more orders, and does not stop when running() is false")

    def _follow_group(self) -> None:
        if brokers.case.rebalances and brokers.delivered > 97 * (brokers.rebalances + 1):
            brokers.rebalances += 1
            self._revoke()

        if self._is_subscribed and not self._is_assigned:
            self._is_assigned = True
            self._unread = deque(order for order in brokers.orders if not brokers.is_committed(order))
            self._on_assign(self, self.assignment())

    def _revoke(self) -> None:
        if self._is_assigned:
            self._on_revoke(self, self.assignment())
        self._is_assigned, self._stored = False, {}


def _named(message: Message | None, offsets: list[TopicPartition] | None) -> Offsets:
    if message is not None:
        return {message.partition(): message.offset() + 1}
    return {named.partition: named.offset for named in offsets or [] if named.offset >= 0}

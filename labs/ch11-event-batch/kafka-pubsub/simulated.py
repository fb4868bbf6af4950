"""Stands in for confluent_kafka, for checks.py. limits.py declares what it lacks.

As in the library, poll and consume store the offsets after the orders that they return, and a commit without arguments
sends all stored offsets.
"""

import json
import sys
import time
from collections import deque
from typing import Any, NoReturn

import harness
import limits
import virtual_time
from brokers import ORDERS, PARTITIONS, TOPIC, Brokers, Case, Offsets, index_of
from limits import Partial, cannot_simulate
from records import (
    ABSENT,
    OFFSET_BEGINNING,
    OFFSET_END,
    OFFSET_INVALID,
    OFFSET_STORED,
    TIMESTAMP_CREATE_TIME,
    TIMESTAMP_LOG_APPEND_TIME,
    TIMESTAMP_NOT_AVAILABLE,
    KafkaError,
    KafkaException,
    Message,
    Producer,
    TopicPartition,
)

__all__ = ["Consumer", "KafkaError", "KafkaException", "Message", "Producer", "TopicPartition"]
__all__ += ["OFFSET_BEGINNING", "OFFSET_END", "OFFSET_INVALID", "OFFSET_STORED"]
__all__ += ["TIMESTAMP_CREATE_TIME", "TIMESTAMP_LOG_APPEND_TIME", "TIMESTAMP_NOT_AVAILABLE"]

MAX_IDLE_CALLS = 20_000  # between two orders

brokers = Brokers(Case(""), lambda: None)  # checks.py replaces them for each case
consumers: list["Consumer"] = []

__path__: list[str] = []


def install() -> None:
    sys.modules["confluent_kafka"] = sys.modules[__name__]
    sys.meta_path.insert(0, limits.Submodules)


def __getattr__(name: str) -> NoReturn:
    limits.missing("confluent_kafka", name)


def _order(index: int) -> Message:
    key, sent = f"customer-{index % 96}", brokers.begin_of_day + index * brokers.case.gap
    value = {"source": "orders-1700000000000-1", "number": index + 1, "key": key, "item": "lamp", "quantity": 1}
    text = json.dumps(value | {"sent": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(sent))})
    return Message(TOPIC, index % PARTITIONS, index // PARTITIONS, key.encode(), text.encode(), sent)


class Consumer(Partial):
    _is_closed: bool

    def __init__(self, settings: dict[str, Any] = ABSENT, /, **more: Any) -> None:
        settings = more if settings is ABSENT else settings | more
        limits.check_settings(settings, limits.CONSUMER_SETTINGS)
        if "group.id" not in settings:
            raise ValueError("Failed to create consumer: group.id must be set")
        self._max_pause = int(settings.get("max.poll.interval.ms", 300_000)) / 1000
        if self._max_pause < int(settings.get("session.timeout.ms", 45_000)) / 1000:
            _refuse(KafkaError._INVALID_ARG, "`max.poll.interval.ms` must be >= `session.timeout.ms`")
        if any(not other._is_closed for other in consumers):
            cannot_simulate("two consumers in one program")

        self._auto_commit = _is_on(settings.get("enable.auto.commit", True))
        self._auto_store = _is_on(settings.get("enable.auto.offset.store", True))
        self._interval = int(settings.get("auto.commit.interval.ms", 5000)) / 1000
        self._last_auto_commit = self._last_poll = virtual_time.now()
        self._callbacks = {"on_commit": settings.get("on_commit")}
        self._confirmed: deque[tuple[KafkaError | None, list[TopicPartition]]] = deque()  # for on_commit
        self._is_subscribed = self._is_closed = False
        self._next: Offsets = {}  # of the assigned partitions
        self._positions: Offsets = {}  # of those that have delivered an order
        self._stored: Offsets = {}  # since the last commit
        self._paused: set[int] = set()
        self._idle_calls = 0
        consumers.append(self)

    def subscribe(
        self, topics: list[str], on_assign: Any = ABSENT, on_revoke: Any = ABSENT, on_lost: Any = ABSENT
    ) -> None:
        """No case makes the consumer lose its partitions, so on_lost is never called."""
        self._count_call()
        if not isinstance(topics, list):
            raise TypeError("expected list of topic unicode strings")
        if not all(callback is ABSENT or callable(callback) for callback in (on_assign, on_revoke, on_lost)):
            raise TypeError("on_assign, on_revoke and on_lost expect a callable")
        if topics != [TOPIC]:
            cannot_simulate(f"a subscription to {topics}")
        self._is_subscribed = True
        self._callbacks |= {"on_assign": on_assign, "on_revoke": on_revoke}

    def assignment(self) -> list[TopicPartition]:
        self._count_call()
        return [TopicPartition(TOPIC, partition) for partition in self._next]

    def assign(self, partitions: list[TopicPartition]) -> None:
        """Accepts what the group has assigned, as on_assign may."""
        if self._positions or _offsets_of(partitions) != dict.fromkeys(self._next, OFFSET_INVALID):
            cannot_simulate("Consumer.assign with other partitions or offsets than those of the group")

    def poll(self, timeout: float = -1) -> Message | None:
        return next(iter(self.consume(1, timeout)), None)

    def consume(self, num_messages: int = 1, timeout: float = -1) -> list[Message]:
        self._count_call()
        timeout = 3600 if timeout < 0 else timeout
        if self._next and virtual_time.now() - self._last_poll > self._max_pause:
            cannot_simulate("a pause between two polls that exceeds max.poll.interval.ms")
        self._follow_group()
        self._serve_callbacks()

        batch = self._fetch(num_messages, virtual_time.now() + timeout)
        brokers.store_commits()
        self._last_poll = virtual_time.now()
        if not batch:
            self._work_in_background()
            self._serve_callbacks()
            return []

        self._idle_calls = 0
        for order in batch:
            brokers.deliver(index_of(order.partition(), order.offset()))
            self._positions[order.partition()] = order.offset() + 1
            if self._auto_store:
                self._stored[order.partition()] = order.offset() + 1
        return batch

    def pause(self, partitions: list[TopicPartition]) -> None:
        self._paused |= _offsets_of(partitions).keys()

    def resume(self, partitions: list[TopicPartition]) -> None:
        self._paused -= _offsets_of(partitions).keys()

    def position(self, partitions: list[TopicPartition]) -> list[TopicPartition]:
        self._count_call()
        return _listed({p: self._positions.get(p, OFFSET_INVALID) for p in _offsets_of(partitions)})

    def committed(self, partitions: list[TopicPartition], timeout: float = -1) -> list[TopicPartition]:
        self._await_brokers("committed", timeout)
        return _listed({p: brokers.committed[p] or OFFSET_INVALID for p in _offsets_of(partitions)})

    def get_watermark_offsets(
        self, partition: TopicPartition, timeout: float = -1, cached: bool = False
    ) -> tuple[int, int]:
        if cached:
            cannot_simulate("the argument cached of get_watermark_offsets")
        self._await_brokers("get_watermark_offsets", timeout)
        return 0, brokers.end_of(*_offsets_of([partition]))

    def store_offsets(self, message: Message = ABSENT, offsets: list[TopicPartition] = ABSENT) -> None:
        self._count_call()
        named = _named(message, offsets)
        if named is None:
            raise ValueError("expected either message or offsets")
        if self._auto_store:
            _refuse(KafkaError._INVALID_ARG, "StoreOffsets failed: Local: Invalid argument or configuration")
        self._stored |= named

    def commit(
        self,
        message: Message = ABSENT,
        offsets: list[TopicPartition] = ABSENT,
        asynchronous: bool = True,
        **more: Any,
    ) -> list[TopicPartition] | None:
        self._count_call()
        limits.check_arguments("commit", more)
        named = _named(message, offsets)
        sent = self._stored.copy() if named is None else named
        result = _listed(dict.fromkeys(self._next, OFFSET_INVALID) | sent if named is None else sent)

        if not sent and asynchronous:
            self._confirmed.append((KafkaError(KafkaError._NO_OFFSET, "Local: No offset stored"), result))
        elif not sent:
            _refuse(KafkaError._NO_OFFSET, "Commit failed: Local: No offset stored")
        elif asynchronous:
            brokers.commit_later(sent, lambda: self._confirm(sent, result))
        elif brokers.commit(sent):
            self._forget(sent)
        else:
            _refuse(KafkaError.REBALANCE_IN_PROGRESS, "Commit failed: Broker: Group rebalance in progress")
        return None if asynchronous else result

    def close(self) -> None:
        if not self._is_closed:
            self._revoke()
            self._serve_callbacks()
        self._is_closed = True

    def _fetch(self, limit: int, deadline: float) -> list[Message]:
        """Waits for a full batch, or until the deadline."""
        batch: list[Message] = []
        end = deadline
        while len(batch) < limit:
            index = min((index_of(p, at) for p, at in self._next.items() if p not in self._paused), default=ORDERS)
            if index >= ORDERS or brokers.arrival(index) > deadline:
                end = deadline
                break
            batch.append(_order(index))
            self._next[index % PARTITIONS] += 1
            end = brokers.arrival(index)

        pause = end - virtual_time.now()
        if not batch:  # a loop of polls without a timeout must not take for ever
            pause = max(pause, min(0.002 * self._idle_calls**2, 0.2))
        if pause > 0:
            time.sleep(pause)
        return batch

    def _await_brokers(self, call: str, timeout: float) -> None:
        self._count_call()
        if 0 <= timeout < brokers.down_until - virtual_time.now():
            cannot_simulate(f"a timeout of {call} while a broker is down")
        brokers.await_response()

    def _confirm(self, sent: Offsets, result: list[TopicPartition]) -> None:
        self._forget(sent)
        self._confirmed.append((None, result))

    def _forget(self, committed: Offsets) -> None:
        self._stored = {partition: at for partition, at in self._stored.items() if committed.get(partition) != at}

    def _serve_callbacks(self) -> None:
        brokers.store_commits()
        while self._confirmed:
            self._call("on_commit", *self._confirmed.popleft())

    def _call(self, name: str, *arguments: object) -> None:
        if callable(callback := self._callbacks.get(name)):
            callback(*arguments)

    def _work_in_background(self) -> None:
        """Lets the library's own thread commit, if that is due."""
        if self._auto_commit and 0 < self._interval <= virtual_time.now() - self._last_auto_commit:
            self._last_auto_commit = virtual_time.now()
            self.commit()

    def _count_call(self) -> None:
        if self._is_closed:
            raise RuntimeError("Consumer closed")
        self._idle_calls += 1
        if self._idle_calls > MAX_IDLE_CALLS:
            harness.fail_in_loop("it gets no more orders, and does not stop when running() is false")

    def _follow_group(self) -> None:
        if brokers.begins_rebalance():
            self._revoke()
        if self._is_subscribed and not self._next:
            self._next = brokers.committed.copy()
            self._call("on_assign", self, self.assignment())

    def _revoke(self) -> None:
        if self._next:
            self._call("on_revoke", self, self.assignment())
            if self._auto_commit and self._stored:
                self.commit()
        self._next, self._positions, self._stored = {}, {}, {}


def work_in_background() -> None:
    for consumer in consumers:
        if not consumer._is_closed:
            consumer._work_in_background()
    brokers.store_commits()


def _is_on(setting: object) -> bool:
    return str(setting).lower() in ("true", "1")


def _refuse(code: int, reason: str) -> NoReturn:
    raise KafkaException(KafkaError(code, reason))


def _listed(offsets: Offsets) -> list[TopicPartition]:
    return [TopicPartition(TOPIC, partition, offset) for partition, offset in offsets.items()]


def _offsets_of(partitions: list[TopicPartition]) -> Offsets:
    if not isinstance(partitions, list) or not all(isinstance(named, TopicPartition) for named in partitions):
        raise TypeError("requires list of TopicPartition")
    for named in partitions:
        if named.topic != TOPIC or named.partition not in range(PARTITIONS):
            cannot_simulate(f"partition {named.partition} of the topic {named.topic}")
    return {named.partition: named.offset for named in partitions}


def _named(message: Message, offsets: list[TopicPartition]) -> Offsets | None:
    """Returns the offsets that the arguments of a call name, or None if it has neither."""
    if message is not ABSENT and offsets is not ABSENT:
        raise ValueError("message and offsets are mutually exclusive")
    if offsets is not ABSENT:
        return {partition: at for partition, at in _offsets_of(offsets).items() if at >= 0}
    if message is ABSENT:
        return None
    if not isinstance(message, Message):
        raise TypeError("expected a Message")
    return {message.partition(): message.offset() + 1}

"""Bills an order by reporting it to the counter, sends dead letters, and serves these pages on port 8080:

GET /status, /metrics       whether it has joined its group, its partitions, and the orders that it has billed
POST /hang?uncommitted=25   makes it hang as soon as it has billed that many orders since its last commit
POST /worst?uncommitted=11  makes it hang where a crash would lose an order or repeat that many, or else after 4 s
"""

import functools
import threading
import time
from collections import deque
from dataclasses import asdict, dataclass, field
from http import HTTPStatus
from typing import Any

import pages
from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer, TopicPartition
from kafka_node import CONNECTION, fields_of, note, place_of, producer_settings, stop_on_signal, stopping
from peer import Peer

__all__ = ["CONNECTION", "bill", "dead_letter", "note_partitions", "running", "serve", "wait_to_retry"]

DEAD_LETTERS = "orders-dead"
RETRY_PAUSE = 1  # seconds
MAX_SECONDS = 60  # that an order can take
COUNTER_TIMEOUT = 60  # seconds; after a timeout, the counter may count an order twice
HANG_SECONDS = 30
HANG_TIMEOUT = 30  # seconds for which a request waits for the hang to begin
BACKLOG_SECONDS = SEARCH_SECONDS = 2  # POST /worst lets orders pile up, and then looks for the worst moment


@dataclass
class Status:
    joined: bool = False  # also if the group has no partition left for it
    partitions: int = 0
    records: int = 0


@dataclass
class Hang:
    """A request to hang at a number of orders that are billed, but not committed."""

    uncommitted: int
    at_worst: bool
    countdown: int = 1  # the orders until it is worth asking the brokers again
    search_end: float = 0
    report: str = ""
    begun: threading.Event = field(default_factory=threading.Event)


_status = Status()
_counter = Peer("counter:8080", COUNTER_TIMEOUT)
_billed: deque[tuple[str, Message]] = deque(maxlen=2000)  # the latest orders that the counter has, with their sources
_hang: Hang | None = None
_consumer: Consumer


def serve(consumer: Consumer) -> None:
    """Starts to serve the pages, and to listen for the stop signal."""
    global _consumer
    _consumer = consumer
    stop_on_signal()
    pages.start(_respond)


def running() -> bool:
    return not stopping.is_set()


def note_partitions(consumer: Consumer, partitions: list[TopicPartition]) -> None:
    _status.joined, _status.partitions = True, len(partitions)


def bill(order: Message) -> None:
    """Returns when the order is billed, and raises ValueError if it is malformed.

    An order with the field "seconds" takes that long. The counter only learns of orders with a source and a number.
    """
    value = fields_of(order)
    if value is None:
        raise ValueError("the order is not a JSON object")
    if not isinstance(quantity := value.get("quantity", 1), int):
        raise ValueError(f"the quantity {quantity!r:.40} is not a whole number")
    if not isinstance(seconds := value.get("seconds", 0), int | float) or not 0 <= seconds <= MAX_SECONDS:
        raise ValueError(f"seconds must be a number from 0 to {MAX_SECONDS}")

    is_counted = "source" in value and "number" in value
    if is_counted and (hang := _hang):
        _hang_if_due(hang, value["source"], order)
    if seconds:
        note(order, "started", f"it takes {seconds} s", unusual=True)
        time.sleep(seconds)

    note(order, "billed", place_of(order), unusual=bool(seconds))
    _status.records += 1
    if is_counted and _report(value):
        _billed.append((value["source"], order))


def wait_to_retry(order: Message, error: Exception) -> None:
    """Pauses after a failed attempt. If the node is stopped, it exits, so that the order's offset is not committed."""
    note(order, "failed", f"{place_of(order)}: {error}", unusual=True)
    if stopping.wait(RETRY_PAUSE):
        raise SystemExit


def dead_letter(order: Message, error: Exception) -> None:
    """Returns when the brokers have a copy of the order in the dead-letter topic, with the error as a header."""
    results: list[KafkaError | None] = []
    while None not in results:
        if results:
            wait_to_retry(order, OSError(f"cannot write to {DEAD_LETTERS}: {results[-1]}"))
        _dead_letters().produce(
            DEAD_LETTERS,
            order.value(),
            order.key(),
            headers={"error": str(error)},
            on_delivery=lambda failure, _: results.append(failure),
        )
        _dead_letters().flush()
    note(order, "dead-lettered", f"to {DEAD_LETTERS}: {error}", unusual=True)


@functools.cache
def _dead_letters() -> Producer:
    return Producer(producer_settings() | {"enable.idempotence": True, "delivery.timeout.ms": 20000})


def _report(value: dict[str, Any]) -> bool:
    """Repeats the request until the counter responds, and reports whether it has accepted the order."""
    while True:
        try:
            reply = _counter.send("POST", "/seen", [value])
            if reply.status < HTTPStatus.INTERNAL_SERVER_ERROR:
                break
            problem = f"status {reply.status}"
        except ConnectionError as error:
            problem = str(error)
        print(f"WARN cannot report to the counter: {problem}")
        time.sleep(0.2)

    if reply.status != HTTPStatus.NO_CONTENT:
        print(f"WARN the counter has refused an order: {reply.text}")
    return reply.status == HTTPStatus.NO_CONTENT


def _hang_if_due(hang: Hang, source: str, order: Message) -> None:
    """Hangs before an order is billed, if this is the moment that was asked for."""
    if hang.at_worst and not hang.search_end:
        stopping.wait(BACKLOG_SECONDS)
        hang.search_end = time.monotonic() + SEARCH_SECONDS
    hang.countdown -= 1
    if hang.countdown > 0:
        return

    try:
        committed = {p.partition: p.offset for p in _consumer.committed(_consumer.assignment(), timeout=2)}
    except KafkaException:  # the next order asks again
        return
    places = {(billed.partition(), billed.offset() or 0) for of, billed in _billed if of == source}
    uncommitted = sum(partition in committed and offset >= committed[partition] for partition, offset in places)

    if hang.at_worst:
        would_be_lost = (order.offset() or 0) < committed.get(order.partition() or 0, 0)
        is_due = would_be_lost or uncommitted >= hang.uncommitted or time.monotonic() > hang.search_end
    else:
        is_due = uncommitted == hang.uncommitted
        # If there are too many, the count has to start again after the next commit.
        hang.countdown = hang.uncommitted - uncommitted if uncommitted < hang.uncommitted else hang.uncommitted

    if is_due:
        hang.report = f"hanging for {HANG_SECONDS} s, with {uncommitted} orders billed but not committed"
        hang.begun.set()
        stopping.wait(HANG_SECONDS)


def _respond(request: pages.Request) -> pages.Response:
    match request.method, request.path:
        case "GET", "/status":
            return pages.Response(200, asdict(_status))
        case "GET", "/metrics":
            return pages.metrics({"consumer_partitions": _status.partitions, "consumer_records_total": _status.records})
        case "POST", "/hang" | "/worst":
            return _await_hang(request)
    return pages.Response(HTTPStatus.NOT_FOUND, "the pages are /status and /metrics")


def _await_hang(request: pages.Request) -> pages.Response:
    global _hang
    number = request.parameters.get("uncommitted", "")
    if not (number.isdecimal() and len(number) <= 3 and int(number) > 0):
        return pages.Response(HTTPStatus.BAD_REQUEST, f"use {request.path}?uncommitted=N, with N from 1 to 999")

    _hang = hang = Hang(int(number), at_worst=request.path == "/worst")
    has_begun = hang.begun.wait(HANG_TIMEOUT)
    _hang = None
    if has_begun:
        return pages.Response(200, hang.report)
    return pages.Response(HTTPStatus.CONFLICT, f"it has not had {number} uncommitted orders in {HANG_TIMEOUT} s")

"""Reports the orders that billing.py bills to the counter, and serves these pages on port 8080:

GET /status, /metrics       whether it has joined its group, its partitions, and the orders that it has billed
POST /hang?uncommitted=25   makes it hang as soon as it has billed that many orders since its last commit
"""

import json
import re
import signal
import socket
import threading
import time
from collections import deque
from dataclasses import asdict, dataclass, field
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from confluent_kafka import Consumer, KafkaException, Message, TopicPartition

# The client looks for a new leader more often than by default, and keeps fewer records in memory.
CONNECTION: dict[str, Any] = {
    "bootstrap.servers": "kafka-1:9092,kafka-2:9092,kafka-3:9092",
    "client.id": socket.gethostname(),
    "reconnect.backoff.max.ms": 1000,
    "socket.connection.setup.timeout.ms": 3000,
    "socket.timeout.ms": 5000,
    "topic.metadata.refresh.interval.ms": 5000,
    "queued.min.messages": 5000,
    "log_level": 4,  # warnings
}

COUNTER_TIMEOUT = 60  # seconds; after a timeout, the counter may count an order twice
HANG_SECONDS = 30
HANG_TIMEOUT = 30  # seconds for which POST /hang waits for the uncommitted orders


@dataclass
class Status:
    joined: bool = False  # also if the group has no partition left for it
    partitions: int = 0
    records: int = 0


@dataclass
class Hang:
    """A request to hang at a number of orders that are billed, but not committed."""

    uncommitted: int
    countdown: int = 1  # the orders until it is worth asking the brokers again
    begun: threading.Event = field(default_factory=threading.Event)


_status = Status()
_stopping = threading.Event()
_counter = HTTPConnection("counter", 8080, timeout=COUNTER_TIMEOUT)
_billed: deque[tuple[str, Message]] = deque(maxlen=2000)  # the latest orders that the counter has, with their sources
_hang: Hang | None = None
_consumer: Consumer


def serve(consumer: Consumer) -> None:
    """Starts to serve the pages, and to listen for the stop signal."""
    global _consumer
    _consumer = consumer
    signal.signal(signal.SIGTERM, lambda *_: _stopping.set())
    threading.Thread(target=ThreadingHTTPServer(("", 8080), Pages).serve_forever, daemon=True).start()


def running() -> bool:
    return not _stopping.is_set()


def note_partitions(consumer: Consumer, partitions: list[TopicPartition]) -> None:
    _status.joined, _status.partitions = True, len(partitions)


def bill(order: Message) -> None:
    """Returns when the order is billed. The counter only learns of orders that have a source and a number."""
    try:
        value = json.loads(order.value() or b"")
    except (ValueError, RecursionError):
        value = None
    if not isinstance(value, dict):  # it must not hold up the orders behind it
        print(f"WARN skipped offset {order.offset()} of partition {order.partition()}: it is not a JSON object")
        return

    _status.records += 1
    if "source" in value and "number" in value and _report(value):
        _billed.append((value["source"], order))
        _hang_if_asked(value["source"])


def _report(value: dict[str, Any]) -> bool:
    """Repeats the request until the counter responds, and reports whether it has accepted the order."""
    body = json.dumps([value]).encode()
    while True:
        try:
            _counter.request("POST", "/seen", body, {"Content-Type": "application/json"})
            response = _counter.getresponse()
            text = response.read().decode(errors="replace").strip()
            if response.status < HTTPStatus.INTERNAL_SERVER_ERROR:
                break
            problem = f"status {response.status}"
        except (OSError, HTTPException) as error:
            _counter.close()
            problem = str(error)
        print(f"WARN cannot report to the counter: {problem}")
        time.sleep(0.2)

    if response.status != HTTPStatus.NO_CONTENT:
        print(f"WARN the counter has refused an order: {text}")
    return response.status == HTTPStatus.NO_CONTENT


def _hang_if_asked(source: str) -> None:
    if (hang := _hang) is None:
        return
    hang.countdown -= 1
    if hang.countdown > 0:
        return

    try:
        uncommitted = _count_uncommitted(source)
    except KafkaException:  # the next order asks again
        return

    if uncommitted == hang.uncommitted:
        hang.begun.set()
        _stopping.wait(HANG_SECONDS)
    # If there are too many, the count has to start again after the next commit.
    hang.countdown = hang.uncommitted - uncommitted if uncommitted < hang.uncommitted else hang.uncommitted


def _count_uncommitted(source: str) -> int:
    """Asks the brokers how many of the billed orders of a source come after the committed offsets."""
    committed = {p.partition: p.offset for p in _consumer.committed(_consumer.assignment(), timeout=2)}
    places = {(order.partition(), order.offset() or 0) for of, order in _billed if of == source}
    return sum(partition in committed and offset >= committed[partition] for partition, offset in places)


class Pages(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        match self.path:
            case "/status":
                self.respond(json.dumps(asdict(_status), separators=(",", ":")), content_type="application/json")
            case "/metrics":
                self.respond(
                    f"# TYPE consumer_partitions gauge\nconsumer_partitions {_status.partitions}\n"
                    f"# TYPE consumer_records_total counter\nconsumer_records_total {_status.records}"
                )
            case _:
                self.respond("the pages are /status and /metrics", HTTPStatus.NOT_FOUND)

    def do_POST(self) -> None:
        global _hang
        asked = re.fullmatch(r"/hang\?uncommitted=([1-9]\d{0,2})", self.path)
        if not asked:
            self.respond("use /hang?uncommitted=N, with N from 1 to 999", HTTPStatus.BAD_REQUEST)
            return

        _hang = hang = Hang(int(asked[1]))
        has_begun = hang.begun.wait(HANG_TIMEOUT)
        _hang = None
        if has_begun:
            self.respond(f"hanging for {HANG_SECONDS} s, with {hang.uncommitted} orders billed but not committed")
        else:
            self.respond(
                f"it has not had {hang.uncommitted} uncommitted orders in {HANG_TIMEOUT} s", HTTPStatus.CONFLICT
            )

    def respond(self, text: str, status: HTTPStatus = HTTPStatus.OK, content_type: str = "text/plain") -> None:
        body = text.encode() + b"\n"
        self.send_response(status)
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: Any) -> None:
        pass

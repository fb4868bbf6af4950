"""Runs one function of patterns.py as a stage. It reads batches of events, and forwards each batch in one transaction.

GET /status, /metrics   the events that it has read, sent and dropped, in committed batches
POST /work?each=250ms   makes each event take that long
"""

import argparse
import re
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

import pages
from confluent_kafka import Consumer, KafkaException, Message, Producer, TopicPartition
from kafka_node import CONNECTION, fields_of, note, producer_settings, stop_on_signal, stopping

BATCH_INTERVAL = 1  # seconds; a transaction costs the brokers more than the events in it
MAX_BATCH = 200  # events
MAX_BATCH_WORK = 4  # seconds
MAX_WORK = 2  # seconds for each event
TIMEOUT = 10  # seconds for one step of a transaction

CONSUMER = {
    "enable.auto.commit": False,
    "auto.offset.reset": "earliest",
    "isolation.level": "read_committed",
    "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 1000,
    # A broker responds three times per second, instead of once for each event.
    "fetch.min.bytes": 65536,
    "fetch.wait.max.ms": 300,
}
PRODUCER = {
    "transaction.timeout.ms": 20000,  # then the brokers abort the transaction of a dead stage
    "topic.metadata.propagation.max.ms": 2000,  # then a topic counts as missing
}


@dataclass(frozen=True)
class Event:
    key: str
    value: dict[str, Any]


class Options(argparse.Namespace):
    pattern: str
    name: str
    inputs: list[str]
    to: list[str]
    branches: list[tuple[str, str]]
    rest: str
    last: bool


Pattern = Callable[[Event, Options], list[str]]


def run(patterns: Mapping[str, Pattern]) -> None:
    """Runs the pattern that the command line names, until the node is stopped."""
    options = parse_options(list(patterns))
    stage = Stage(patterns[options.pattern], options)
    stop_on_signal()
    pages.start(stage.respond)

    while not stopping.is_set():
        try:
            stage.run_session()
        except KafkaException as error:
            print(f"WARN repeats the batch: {error.args[0].str()}")
            stopping.wait(0.2)


def parse_options(patterns: list[str]) -> Options:
    def topics(text: str) -> list[str]:
        return [topic.strip() for topic in text.split(",")]

    def branch(text: str) -> tuple[str, str]:
        topic, equals, expression = text.partition("=")
        if not topic or not equals:
            raise argparse.ArgumentTypeError(f"{text} must have the form TOPIC=EXPRESSION, such as eu=^eu-")
        try:
            return topic, re.compile(expression).pattern
        except re.error as error:
            raise argparse.ArgumentTypeError(f"{expression} is not a regular expression: {error}") from None

    parser = argparse.ArgumentParser()
    parser.add_argument("pattern", choices=patterns)
    parser.add_argument("--name", help="of its consumer group and its transactions (default: the pattern)")
    parser.add_argument("--from", dest="inputs", type=topics, action="extend", required=True)
    parser.add_argument("--to", type=topics, action="extend", default=[])
    parser.add_argument("--branch", dest="branches", type=branch, action="append", default=[])
    parser.add_argument("--rest", default="")
    parser.add_argument("--last", action="store_true", help="log the events that it forwards as finished")

    options = parser.parse_args(namespace=Options())
    options.name = options.name or options.pattern
    return options


class Stage:
    def __init__(self, pattern: Pattern, options: Options) -> None:
        self.pattern, self.options = pattern, options
        self.counts = dict.fromkeys(["in", "out", "dropped", "batches", "undone", "partitions"], 0)
        self.work = 0.0  # seconds for each event
        self.batch: list[Message] = []

    def run_session(self) -> None:
        """Forwards batches until the node is stopped or Kafka reports an error."""
        producer = Producer(producer_settings() | PRODUCER | {"transactional.id": self.options.name})
        producer.init_transactions(TIMEOUT)  # aborts the open transaction of an earlier session

        consumer = Consumer(CONNECTION | CONSUMER | {"group.id": self.options.name})
        consumer.subscribe(self.options.inputs, on_assign=self.assigned, on_revoke=self.revoked)
        try:
            while not stopping.is_set():
                begin = time.monotonic()
                self.read_batch(consumer)
                if self.batch:
                    self.forward_batch(consumer, producer)
                stopping.wait(begin + BATCH_INTERVAL - time.monotonic())
        except KafkaException:
            self.counts["undone"] += 1
            raise
        finally:
            consumer.close()  # the next session starts at the committed offsets

    def assigned(self, consumer: Consumer, partitions: list[TopicPartition]) -> None:
        self.counts["partitions"] = len(partitions)

    def revoked(self, consumer: Consumer, partitions: list[TopicPartition]) -> None:
        self.counts["partitions"] = 0
        self.batch.clear()  # the next owner reads these events again

    def read_batch(self, consumer: Consumer) -> None:
        work = self.work
        limit = min(MAX_BATCH, int(MAX_BATCH_WORK / work)) if work else MAX_BATCH

        self.batch.clear()
        while len(self.batch) < limit:
            record = consumer.poll(0 if self.batch else BATCH_INTERVAL)
            if record is None:
                break
            if error := record.error():
                if error.fatal():
                    raise KafkaException(error)
                print(f"WARN cannot read: {error.str()}")
            else:
                self.batch.append(record)

        if stopping.wait(work * len(self.batch)):
            self.batch.clear()

    def forward_batch(self, consumer: Consumer, producer: Producer) -> None:
        routes = [(record, self.topics_for(record)) for record in self.batch]
        offsets, group = offsets_after(self.batch), consumer.consumer_group_metadata()

        producer.begin_transaction()
        for record, topics in routes:
            for topic in topics:
                producer.produce(topic, record.value(), record.key(), headers=record.headers() or [])
        # The output and the input's offsets take effect together, or not at all.
        producer.send_offsets_to_transaction(offsets, group, TIMEOUT)
        producer.commit_transaction(TIMEOUT)

        self.counts["batches"] += 1
        for record, topics in routes:
            self.count(record, topics)

    def topics_for(self, record: Message) -> list[str]:
        event = Event((record.key() or b"").decode(errors="replace"), fields_of(record) or {})
        topics = self.pattern(event, self.options)
        if not isinstance(topics, list):
            raise TypeError(f"{self.pattern.__name__} must return a list of topics, not {topics!r}")
        return topics

    def count(self, record: Message, topics: list[str]) -> None:
        self.counts["in"] += 1
        self.counts["out"] += len(topics)
        self.counts["dropped"] += not topics

        if topics:
            note(record, "finished" if self.options.last else "forwarded", f"{record.topic()} to {', '.join(topics)}")
        else:
            note(record, "dropped", f"from {record.topic()}")

    def respond(self, request: pages.Request) -> pages.Response:
        match request.method, request.path:
            case "GET", "/healthz":
                return pages.Response(200, "ok")
            case "GET", "/status":
                return pages.Response(200, {"name": self.options.name, **self.counts})
            case "GET", "/metrics":
                return pages.metrics({f"stage_{n}_total": self.counts[n] for n in ("in", "out", "dropped", "undone")})
            case "POST", "/work":
                return self.set_work(request.parameters.get("each", ""))
        return pages.Response(404, "the pages are GET /status, GET /metrics and POST /work?each=250ms")

    def set_work(self, each: str) -> pages.Response:
        if duration := re.fullmatch(r"(\d+(?:\.\d+)?)(ms|s)|0", each):
            seconds = float(duration[1] or 0) / (1000 if duration[2] == "ms" else 1)
            if seconds <= MAX_WORK:
                self.work = seconds
                return pages.Response(200, {"each": each})
        return pages.Response(400, f"each must be a duration from 0s to {MAX_WORK}s, such as 250ms")


def offsets_after(batch: list[Message]) -> list[TopicPartition]:
    last = {(record.topic() or "", record.partition() or 0): record.offset() or 0 for record in batch}
    return [TopicPartition(topic, partition, offset + 1) for (topic, partition), offset in last.items()]

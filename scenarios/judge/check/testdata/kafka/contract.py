"""Runs the same cases with the real confluent_kafka or with its stand-in in kafka-pubsub, and prints what they observe.

The two have different numbers of partitions and orders, so no case prints one of these.
"""

import sys
import time
from concurrent.futures import ThreadPoolExecutor

import limits

IS_REAL = "simulated" not in sys.modules
cases = []
case = cases.append


def attempt(call, *arguments, **keywords):
    try:
        call(*arguments, **keywords)
    except kafka.KafkaException as error:
        return error.args[0].name()
    except (TypeError, ValueError, RuntimeError, AttributeError) as error:
        return type(error).__name__
    return "accepted"


def wait(consumer, condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        consumer.poll(0.1)


class Cluster:
    """Has orders in several partitions, and nothing committed."""

    def __init__(self):
        self.settings = {"bootstrap.servers": "none"}
        self.consumer = None
        if not IS_REAL:
            simulated = sys.modules["simulated"]
            simulated.brokers = simulated.Brokers(simulated.Case(""), lambda: None)
            return

        self.host = kafka.Producer({"test.mock.num.brokers": 1, "log_level": 0})
        for number in range(200):
            self.host.produce("orders", '{"item": "lamp"}', f"customer-{number}")
        assert self.host.flush(60) == 0
        [broker] = self.host.list_topics(timeout=60).brokers.values()
        self.settings = {"bootstrap.servers": f"{broker.host}:{broker.port}", "log_level": 0}

    def join(self, settings=None, **callbacks):
        """Returns a consumer and its first order."""
        usual = {"group.id": "billing", "enable.auto.commit": False, "auto.offset.reset": "earliest"}
        self.consumer = kafka.Consumer(self.settings | usual | (settings or {}))
        self.consumer.subscribe(["orders"], **callbacks)
        return self.consumer, self.consumer.poll(60)


def place(order):
    return kafka.TopicPartition(order.topic(), order.partition())


def ahead(partitions, order):
    """Returns how far the offset of the order's partition is after the order, and the set of the other offsets."""
    [own] = [p.offset for p in partitions if p.partition == order.partition()]
    return own if own < 0 else own - order.offset(), {p.offset for p in partitions if p.partition != order.partition()}


def committed(consumer, order):
    return ahead(consumer.committed(consumer.assignment(), timeout=60), order)


@case
def names(cluster):
    """The stand-in has each name of the library, or declares that it lacks it."""
    for owner in "confluent_kafka", "Consumer", "Producer", "Message", "KafkaError":
        found = set(dir(kafka if owner == "confluent_kafka" else getattr(kafka, owner)))
        found |= set(limits.LACKING[owner].split())
        public = {name for name in found if not name.startswith("_")}
        if owner == "KafkaError":
            public = {name for name in public if not name.isupper()}
        if owner == "confluent_kafka" and not IS_REAL:
            public = {name for name in public if name in kafka.__all__ or name in limits.LACKING[owner].split()}
        yield owner, " ".join(sorted(public))


@case
def constants(cluster):
    codes = "_PARTITION_EOF _INVALID_ARG _TIMED_OUT _NO_OFFSET _MAX_POLL_EXCEEDED _ASSIGNMENT_LOST ILLEGAL_GENERATION"
    yield "errors", [getattr(kafka.KafkaError, n) for n in f"{codes} UNKNOWN_MEMBER_ID REBALANCE_IN_PROGRESS".split()]
    yield "others", [getattr(kafka, name) for name in dir(kafka) if name.startswith(("OFFSET_", "TIMESTAMP_"))]


@case
def partitions(cluster):
    first, second = kafka.TopicPartition("orders", 1), kafka.TopicPartition("orders", 1, offset=5)
    yield "defaults", (first.offset, first.error, kafka.TopicPartition("orders").partition)
    yield "offsets do not count", (first == second, len({first, second}), first < kafka.TopicPartition("orders", 2))


@case
def settings(cluster):
    yield "no group", attempt(kafka.Consumer, cluster.settings)
    short = {"group.id": "billing", "session.timeout.ms": 6000, "max.poll.interval.ms": 5000}
    yield "polls within a session", attempt(kafka.Consumer, cluster.settings | short)


@case
def message(cluster):
    _, order = cluster.join()
    yield "place", (order.topic(), order.offset())
    yield "contents", (type(order.key()), type(order.value()), len(order) == len(order.value()))
    yield "extras", (order.error(), order.headers(), order.latency())
    yield "timestamp", (order.timestamp()[0], abs(time.time() - order.timestamp()[1] / 1000) < 600)
    yield "a slip", attempt(lambda: order.offest())


@case
def stored_offsets(cluster):
    consumer, order = cluster.join()
    yield "position", ahead(consumer.position(consumer.assignment()), order)
    yield "before", committed(consumer, order)
    yield "result", ahead(consumer.commit(asynchronous=False), order)
    yield "after", committed(consumer, order)
    try:
        consumer.commit(asynchronous=False)
    except kafka.KafkaException as exception:
        error = exception.args[0]
        yield "again", (str(exception), error.str(), error.fatal(), error.retriable(), error == error._NO_OFFSET)
    yield "store_offsets", attempt(consumer.store_offsets, order)


@case
def batch(cluster):
    consumer, first = cluster.join()
    orders = consumer.consume(9, 60)
    consumer.commit(asynchronous=False)
    yield "committed", (len(orders), sum(max(0, p.offset) for p in consumer.committed(consumer.assignment())))


@case
def explicit_offsets(cluster):
    consumer, order = cluster.join()
    yield "message", ahead(consumer.commit(order, asynchronous=False), order)
    yield "then the stored ones", attempt(consumer.commit, asynchronous=False)
    consumer.commit(offsets=[kafka.TopicPartition("orders", order.partition(), 7)], asynchronous=False)
    yield "offsets", committed(consumer, order)
    yield "no offsets", attempt(consumer.commit, offsets=[], asynchronous=False)
    yield "invalid offsets", attempt(consumer.commit, offsets=[place(order)], asynchronous=False)


@case
def manual_storing(cluster):
    consumer, order = cluster.join({"enable.auto.offset.store": False})
    yield "nothing stored", attempt(consumer.commit, asynchronous=False)
    yield "no argument", attempt(consumer.store_offsets)
    consumer.store_offsets(order)
    yield "stored", ahead(consumer.commit(asynchronous=False), order)


@case
def wrong_arguments(cluster):
    consumer, order = cluster.join()
    yield "both", attempt(consumer.commit, order, [place(order)])
    yield "a list as the message", attempt(consumer.commit, [place(order)])
    yield "None as the message", attempt(consumer.commit, None)
    yield "a tuple", attempt(consumer.commit, offsets=(place(order),))
    yield "None as the timeout", attempt(consumer.poll, None)
    yield "one topic", attempt(consumer.subscribe, "orders")


@case
def on_commit(cluster):
    calls = []
    consumer, order = cluster.join({"on_commit": lambda *arguments: calls.append(arguments)})
    consumer.pause(consumer.assignment())
    yield "result", consumer.commit(order)
    time.sleep(1)
    yield "without a poll", len(calls)
    wait(consumer, lambda: calls)
    yield "confirmed", (calls[0][0], ahead(calls[0][1], order))

    consumer.commit()
    wait(consumer, lambda: len(calls) == 2)
    yield "nothing new", calls[1][0].name()

    consumer.commit(order, asynchronous=False)
    consumer.poll(1)
    yield "after a commit that waits", len(calls) - 2


@case
def automatic_commits(cluster):
    consumer, order = cluster.join({"enable.auto.commit": True, "auto.commit.interval.ms": 100})
    consumer.pause(consumer.assignment())
    wait(consumer, lambda: committed(consumer, order)[0] > 0)
    yield "committed", committed(consumer, order)


@case
def pause(cluster):
    consumer, order = cluster.join()
    consumer.pause(consumer.assignment())
    yield "paused", (consumer.poll(0.5), consumer.consume(5, 0.1))
    consumer.resume([place(order)])
    following = consumer.poll(60)
    yield "resumed", (following.partition() == order.partition(), following.offset() - order.offset())
    low, high = consumer.get_watermark_offsets(place(order), timeout=60)
    yield "watermarks", (low, high > following.offset())


@case
def membership(cluster):
    calls = []

    def assigned(consumer, partitions):
        consumer.assign(partitions)
        calls.append(("assigned", {p.offset for p in partitions}))

    def revoked(consumer, partitions):
        calls.append(("revoked", len(partitions) > 1))

    consumer, _ = cluster.join(on_assign=assigned, on_revoke=revoked)
    consumer.close()
    yield "callbacks", calls
    yield "closed", (attempt(consumer.poll, 0), attempt(consumer.commit), attempt(consumer.close))


@case
def producer(cluster):
    reports, writer = [], kafka.Producer(cluster.settings)
    writer.produce("orders-dead", "value", b"key", headers={"a": "b"}, on_delivery=lambda *got: reports.append(got))
    yield "queued", (len(writer), len(reports))
    yield "flushed", (writer.flush(60), len(writer))
    [(error, record)] = reports
    yield "report", (error, record.topic(), record.key(), record.value())
    yield "an object as the value", attempt(writer.produce, "orders-dead", {"item": "lamp"})


def run(observe):
    cluster = Cluster()
    lines = [f"{observe.__name__}, {what}: {value}" for what, value in observe(cluster)]
    if cluster.consumer:
        cluster.consumer.close()
    return "\n".join(lines)


kafka = __import__("confluent_kafka")
# The real consumers wait three seconds for their groups, so they wait together.
with ThreadPoolExecutor(len(cases) if IS_REAL else 1) as pool:
    print(*pool.map(run, cases), sep="\n")

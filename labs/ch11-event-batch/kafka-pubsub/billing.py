"""Bills the orders, as one member of the consumer group billing. The value of an order looks like this:

{"source": "orders-1700000000000-1", "number": 42, "key": "customer-42", "item": "lamp", "quantity": 2, "sent": "..."}

bill(order)                  bills it, or raises ValueError if it is malformed
wait_to_retry(order, error)  logs the error, and pauses for a second
dead_letter(order, error)    copies the order to the topic orders-dead
"""

import itertools
import os
import time

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, TopicPartition
from plumbing import CONNECTION, bill, dead_letter, note_partitions, running, serve, wait_to_retry

COMMIT_INTERVAL = 2  # seconds
MAX_ATTEMPTS = float(os.environ.get("MAX_ATTEMPTS", 3))


def consume(consumer: Consumer) -> None:
    last_commit = time.monotonic()
    while running():
        order = consumer.poll(timeout=0.2)  # None if there is none
        if order is not None and not order.error():
            handle(order)

        if time.monotonic() - last_commit >= COMMIT_INTERVAL:
            commit(consumer)
            last_commit = time.monotonic()


def commit(consumer: Consumer) -> None:
    """Commits the offsets after all orders that poll has returned, and waits until the brokers have stored them."""
    try:
        consumer.commit(asynchronous=False)
    except KafkaException as error:  # the next commit includes these orders
        if error.args[0].code() != KafkaError._NO_OFFSET:  # there was nothing new
            print(f"WARN cannot commit: {error}")


def handle(order: Message) -> None:
    """Returns when the order is billed, or is in the dead-letter topic."""
    for attempt in itertools.count(1):
        try:
            return bill(order)
        except ValueError as error:
            if attempt >= MAX_ATTEMPTS:
                return dead_letter(order, error)
            wait_to_retry(order, error)


def hand_over(consumer: Consumer, partitions: list[TopicPartition]) -> None:
    """Runs before a rebalance takes the partitions away."""
    commit(consumer)
    note_partitions(consumer, [])


settings = {
    "group.id": "billing",
    "enable.auto.commit": False,  # or the library would commit every 5 s, in the background
    "auto.offset.reset": "earliest",  # where to start if the group has never committed
    "session.timeout.ms": 6000,  # how long the group waits for a silent member
    "heartbeat.interval.ms": 1000,  # a thread of the library sends them, even while handle is busy
    "max.poll.interval.ms": int(os.environ.get("MAX_POLL_INTERVAL_MS", 300_000)),  # then a busy member leaves
}
consumer = Consumer(CONNECTION | settings)
consumer.subscribe(["orders"], on_assign=note_partitions, on_revoke=hand_over)
serve(consumer)
consume(consumer)
consumer.close()  # leaves the group

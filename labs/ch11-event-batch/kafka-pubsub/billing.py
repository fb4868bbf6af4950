"""Bills the orders, as one member of the consumer group billing. The value of an order looks like this:

{"source": "orders-1700000000000-1", "number": 42, "key": "customer-42", "item": "lamp", "quantity": 2, "sent": "..."}
"""

import time

from confluent_kafka import Consumer, KafkaError, KafkaException, TopicPartition
from plumbing import CONNECTION, bill, note_partitions, running, serve

COMMIT_INTERVAL = 2  # seconds


def consume(consumer: Consumer) -> None:
    last_commit = time.monotonic()
    while running():
        order = consumer.poll(timeout=0.2)  # None if there is none
        if order is not None and not order.error():
            bill(order)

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


def hand_over(consumer: Consumer, partitions: list[TopicPartition]) -> None:
    """Runs before a rebalance takes the partitions away."""
    commit(consumer)
    note_partitions(consumer, [])


settings = {
    "group.id": "billing",
    "enable.auto.commit": False,  # or the library would commit every 5 s, in the background
    "auto.offset.reset": "earliest",  # where to start if the group has never committed
    "session.timeout.ms": 6000,  # how long the group waits for a silent member
    "heartbeat.interval.ms": 1000,
}
consumer = Consumer(CONNECTION | settings)
consumer.subscribe(["orders"], on_assign=note_partitions, on_revoke=hand_over)
serve(consumer)
consume(consumer)
consumer.close()  # leaves the group

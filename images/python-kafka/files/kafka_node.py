"""What the programs of the Kafka labs share: their connection to the brokers, their stop signal, and their items."""

import json
import signal
import socket
import threading
from typing import Any

import items
from confluent_kafka import Message

# The client looks for a new leader more often than by default.
CONNECTION: dict[str, Any] = {
    "bootstrap.servers": "kafka-1:9092,kafka-2:9092,kafka-3:9092",
    "client.id": socket.gethostname(),
    "reconnect.backoff.max.ms": 1000,
    "socket.connection.setup.timeout.ms": 3000,
    "socket.timeout.ms": 5000,
    "topic.metadata.refresh.interval.ms": 5000,
    "queued.min.messages": 5000,  # the records that a consumer keeps in memory
    "log_level": 4,  # warnings
}

stopping = threading.Event()


def stop_on_signal() -> None:
    """Lets SIGTERM set stopping, so that the program can leave its consumer group."""
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())


def producer_settings() -> dict[str, Any]:
    """Returns CONNECTION without the setting that a producer would warn about."""
    return {name: value for name, value in CONNECTION.items() if name != "queued.min.messages"}


def fields_of(record: Message) -> dict[str, Any] | None:
    """Returns the value of a record, or None if it is not a JSON object."""
    try:
        value = json.loads(record.value() or b"")
    except (ValueError, RecursionError):
        return None
    return value if isinstance(value, dict) else None


def place_of(record: Message) -> str:
    return f"partition {record.partition()}, offset {record.offset()}"


def note(record: Message, event: str, detail: str, unusual: bool = False) -> None:
    """Logs an event of a record that has a name. An unusual event is always logged, with the record's place as name."""
    name = (fields_of(record) or {}).get("name")
    if name and isinstance(name, str):
        items.note(name, event, detail)
    elif unusual:
        items.note(f"{record.topic()}-p{record.partition()}-{record.offset()}", event, detail)

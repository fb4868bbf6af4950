"""Declares what simulated.py lacks of confluent_kafka. Code that uses any of it is left to the checks in the lab."""

import re
from collections.abc import Collection, Mapping
from typing import Any, NoReturn

import harness

CANNOT_SIMULATE = 77  # the exit code

# What the real library also has. Any other name is a slip, and raises AttributeError as it does there.
LACKING = {
    "confluent_kafka": "DeserializingConsumer SerializingProducer ThrottleEvent admin avro cimpl deserializing_consumer"
    " error libversion schema_registry serialization serializing_producer version",
    "Consumer": "consumer_group_metadata incremental_assign incremental_unassign list_topics offsets_for_times seek"
    " unassign unsubscribe",
    "Producer": "abort_transaction begin_transaction commit_transaction init_transactions list_topics purge"
    " send_offsets_to_transaction",
    "Message": "set_headers set_key set_value",
    "KafkaError": "txn_requires_abort",
}

# The values that a setting can have. Those about connections, logs and buffers change nothing in the simulated cases.
NUMBER, SWITCH, TEXT = r"\d+", "true|false|1|0", ".+"
CLIENT_SETTINGS = {
    "bootstrap.servers": TEXT,
    "client.id": TEXT,
    "error_cb": TEXT,
    "log_level": "[0-7]",
    "queued.min.messages": NUMBER,
    "reconnect.backoff.max.ms": NUMBER,
    "socket.connection.setup.timeout.ms": NUMBER,
    "socket.timeout.ms": "5000",  # a shorter one could end the wait for a commit
    "topic.metadata.refresh.interval.ms": NUMBER,
}
CONSUMER_SETTINGS = CLIENT_SETTINGS | {
    "auto.commit.interval.ms": NUMBER,
    "auto.offset.reset": "earliest",
    "enable.auto.commit": SWITCH,
    "enable.auto.offset.store": SWITCH,
    "group.id": "billing",
    "heartbeat.interval.ms": NUMBER,
    "max.poll.interval.ms": NUMBER,
    "on_commit": TEXT,
    "session.timeout.ms": NUMBER,
}
PRODUCER_SETTINGS = CLIENT_SETTINGS | {"acks": "all|-1", "delivery.timeout.ms": NUMBER, "enable.idempotence": SWITCH}


def cannot_simulate(what: str) -> NoReturn:
    harness.end(CANNOT_SIMULATE, f"cannot simulate: {what}")


def missing(owner: str, name: str) -> NoReturn:
    """Ends the check if the real library has an attribute. The error codes are too many to list."""
    is_constant = owner == "KafkaError" and name.isupper()
    if is_constant or name in LACKING.get(owner, "").split():
        cannot_simulate(f"{owner}.{name}")
    raise AttributeError(f"'{owner}' has no attribute '{name}'")


def check_settings(settings: Mapping[str, Any], known: Mapping[str, str]) -> None:
    for name, value in settings.items():
        if name not in known:
            cannot_simulate(f"the setting {name}")
        if not re.fullmatch(known[name], str(value).lower()):
            cannot_simulate(f"the setting {name} = {value}")


def check_arguments(call: str, others: Collection[str]) -> None:
    for name in others:
        cannot_simulate(f"the argument {name} of {call}")


class Partial:
    """A class of which the real library has more."""

    def __getattr__(self, name: str) -> NoReturn:
        simulated = next(base for base in type(self).__mro__ if Partial in base.__bases__)
        missing(simulated.__name__, name)


class Submodules:
    """Finds no module, but ends the check at the import of a part of the library."""

    @staticmethod
    def find_spec(name: str, *_: object) -> None:
        package, _dot, part = name.partition(".")
        if package == "confluent_kafka" and part in LACKING[package].split():
            cannot_simulate(name)

"""The parts of simulated.py that need no consumer group: errors, partitions, messages and the producer."""

import builtins
import time
from collections import deque
from dataclasses import dataclass, field
from typing import Any, NoReturn

import limits
from brokers import TOPIC
from limits import Partial, cannot_simulate

OFFSET_END, OFFSET_BEGINNING, OFFSET_STORED, OFFSET_INVALID = -1, -2, -1000, -1001
TIMESTAMP_NOT_AVAILABLE, TIMESTAMP_CREATE_TIME, TIMESTAMP_LOG_APPEND_TIME = range(3)

ABSENT: Any = object()  # the library tells a missing argument from None


class _Codes(type):
    def __getattr__(cls, name: str) -> NoReturn:
        limits.missing("KafkaError", name)


class KafkaError(Partial, metaclass=_Codes):
    _PARTITION_EOF, _INVALID_ARG, _TIMED_OUT, _NO_OFFSET = -191, -186, -185, -168
    _MAX_POLL_EXCEEDED, _ASSIGNMENT_LOST = -147, -142
    ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID, REBALANCE_IN_PROGRESS = 22, 25, 27

    def __init__(self, code: int, reason: str = "") -> None:
        self._code, self._reason = code, reason

    def code(self) -> int:
        return self._code

    def name(self) -> builtins.str:
        return next(name for name, code in vars(KafkaError).items() if name.isupper() and code == self._code)

    def fatal(self) -> bool:
        return False

    def retriable(self) -> bool:
        return False

    def __eq__(self, other: object) -> bool:
        return self._code == (other.code() if isinstance(other, KafkaError) else other)

    def __hash__(self) -> int:
        return self._code

    def __repr__(self) -> builtins.str:
        return f'KafkaError{{code={self.name()},val={self._code},str="{self._reason}"}}'

    def str(self) -> builtins.str:
        return self._reason


class KafkaException(Exception):
    pass


@dataclass(unsafe_hash=True, order=True)
class TopicPartition:
    topic: str
    partition: int = -1
    offset: int = field(default=OFFSET_INVALID, compare=False)
    error: None = field(default=None, init=False, compare=False)


class Message(Partial):
    def __init__(self, topic: str, partition: int, offset: int, key: Any, value: Any, sent: float) -> None:
        self._topic, self._partition, self._offset = topic, partition, offset
        self._key, self._value, self._sent = key, value, sent

    def topic(self) -> str:
        return self._topic

    def partition(self) -> int:
        return self._partition

    def offset(self) -> int:
        return self._offset

    def key(self) -> Any:
        return self._key

    def value(self) -> Any:
        return self._value

    def timestamp(self) -> tuple[int, int]:
        return TIMESTAMP_CREATE_TIME, int(self._sent * 1000)

    def headers(self) -> None:
        return None

    def latency(self) -> None:
        return None

    def error(self) -> None:
        return None

    def __len__(self) -> int:
        return len(self._value or b"")


class Producer(Partial):
    """Delivers every record, to any topic but that of the orders."""

    def __init__(self, settings: dict[str, Any] = ABSENT, /, **more: Any) -> None:
        limits.check_settings(more if settings is ABSENT else settings | more, limits.PRODUCER_SETTINGS)
        self._reports: deque[tuple[Any, Message]] = deque()
        self._sent = 0

    def produce(self, topic: str, value: Any = None, key: Any = None, **more: Any) -> None:
        callback = more.pop("on_delivery", None) or more.pop("callback", None)
        more.pop("headers", None)  # nothing reads the record
        limits.check_arguments("produce", more)
        if topic == TOPIC:
            cannot_simulate(f"a producer that writes to {TOPIC}")
        if not all(isinstance(part, str | bytes | None) for part in (key, value)):
            raise TypeError("a bytes-like object is required")

        key, value = (part.encode() if isinstance(part, str) else part for part in (key, value))
        self._reports.append((callback, Message(topic, 0, self._sent, key, value, time.time())))
        self._sent += 1

    def poll(self, timeout: float = -1) -> int:
        count = len(self._reports)
        if not count and timeout > 0:
            time.sleep(timeout)
        while self._reports:
            callback, record = self._reports.popleft()
            if callback:
                callback(None, record)
        return count

    def flush(self, timeout: float = -1) -> int:
        self.poll(0)
        return 0

    def __len__(self) -> int:
        return len(self._reports)

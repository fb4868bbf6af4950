"""A stage of a pipeline: one letter for each event, in order for each user."""

import http.client
import json
import socket
import threading
import time
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from typing import Any, BinaryIO, NamedTuple


class Event(NamedTuple):
    id: str
    user: str
    number: int


def redis(*words: str) -> Any:
    """Sends a command such as redis("GET", "a"), and returns the reply: a string, a list or None."""
    parts = [word.encode() for word in words]
    with socket.create_connection(("redis", 6379), timeout=5) as connection, connection.makefile("rb") as replies:
        connection.sendall(b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(p), p) for p in parts))
        return parse(replies)


def parse(replies: BinaryIO) -> Any:
    line = replies.readline().decode().rstrip()
    kind, rest = line[:1], line[1:]
    if kind in ("+", ":"):
        return rest
    if kind not in ("$", "*"):
        raise OSError(f"Redis replied with {line!r}")
    if rest == "-1":
        return None
    return replies.read(int(rest) + 2)[:-2].decode() if kind == "$" else [parse(replies) for _ in range(int(rest))]


def read(after: str) -> list[Event]:
    """Returns the next events after an ID, or none if none arrives within a second."""
    reply = redis("XREAD", "COUNT", "100", "BLOCK", "1000", "STREAMS", "events", after)
    return [Event(name, fields[1], int(fields[3])) for name, fields in reply[0][1]] if reply else []


def post(event: Event, headers: dict[str, str]) -> int:
    """Asks mail once for a letter, and returns the status, or 0 if there is no response."""
    letter = {"event": event.id, "user": event.user, "number": event.number}
    connection = http.client.HTTPConnection("mail", 8080, timeout=2)
    try:
        connection.request("POST", "/letters", json.dumps(letter).encode(), headers)
        connection.sock.settimeout(6)  # longer than mail may need
        return connection.getresponse().status
    except (OSError, http.client.HTTPException):
        return 0
    finally:
        connection.close()


def send(event: Event) -> None:
    # Without a response, only mail knows whether it has sent the letter. The key lets it recognize a repetition,
    # also after a restart of the mailer, because an event's ID never changes.
    while post(event, {"Idempotency-Key": event.id}) not in (200, 201):
        time.sleep(0.2)


lock = threading.Lock()
queues: dict[str, deque[Event]] = {}  # of each user who waits for letters; the first event is being sent
unsaved: deque[Event] = deque()  # the events after the stored position
sent: set[Event] = set()  # those of them that have their letters


def save_position() -> None:
    # The position moves only past letters that are sent. A crash repeats some work, but never skips any.
    last = None
    while unsaved and unsaved[0] in sent:
        sent.remove(last := unsaved.popleft())
    if last:
        redis("SET", "position", last.id)


def work(name: str) -> None:
    """Sends the letters of a queue. Each waits for the one before it, so none can overtake."""
    queue = queues[name]
    while True:
        send(queue[0])
        with lock:
            sent.add(queue.popleft())
            save_position()
            if not queue:
                del queues[name]
                return


pool = ThreadPoolExecutor(200)
position = redis("GET", "position") or "0"
while True:
    # Reading never waits for a letter, so a user with many events holds up no other user.
    for event in read(position):
        position, name = event.id, event.user
        with lock:
            unsaved.append(event)
            queues.setdefault(name, deque()).append(event)
            if len(queues[name]) == 1:
                pool.submit(work, name)

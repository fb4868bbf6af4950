"""A stage of a pipeline. CONTRACT.md describes what this program must do."""

import http.client
import json
import socket
import time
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


for event in read("0"):
    print("sending a letter is not written yet:", event)
time.sleep(3600)  # a mailer never exits

"""Two-factor login."""

import http.client
import json
import secrets
import socket
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

CODE_SECONDS = "120"
MEMORY_SECONDS = "86400"  # events and used codes are remembered for longer than any event is repeated


def redis(*words: str) -> str | None:
    """Sends a command such as redis("GET", "key"). It returns a single reply as text, or None for nil."""
    with socket.create_connection(("codes", 6379), timeout=2) as connection, connection.makefile("rb") as replies:
        command = f"*{len(words)}\r\n" + "".join(f"${len(word.encode())}\r\n{word}\r\n" for word in words)
        connection.sendall(command.encode())
        line = replies.readline().decode().rstrip()
        if line == "$-1":
            return None
        if line.startswith("$"):
            return replies.read(int(line[1:])).decode()
        if line.startswith(("+", ":")):
            return line[1:]
        raise OSError(f"Redis replied {line!r}")


def send_sms(user: str, code: str, headers: dict[str, str]) -> None:
    """Asks the gateway to send a code. It raises an OSError unless the gateway responds with 2xx."""
    connection = http.client.HTTPConnection("sms", 8080, timeout=2)
    try:
        connection.request("POST", "/sms", json.dumps({"user": user, "code": code}), headers)
        status = connection.getresponse().status
    finally:
        connection.close()
    if status >= 300:
        raise OSError(f"the gateway responded with {status}")


def login(event_id: str, user: str) -> tuple[int, str]:
    # The first delivery chooses the code, and all others get the same one.
    fresh = f"{secrets.randbelow(1_000_000):06d}"
    code = redis("SET", f"event:{event_id}", fresh, "NX", "GET", "EX", MEMORY_SECONDS) or fresh
    # An earlier delivery may have failed at any point, so each one does all the steps. Repeating them does no harm.
    redis("SET", f"code:{user}:{code}", "1", "NX", "EX", CODE_SECONDS)
    # Only the gateway knows whether it has sent the message. The key lets it recognize a repeated request.
    send_sms(user, code, {"Idempotency-Key": event_id})
    return 200, "sent"


def verify(user: str, code: str) -> tuple[int, str]:
    if len(code) != 6:  # or the user "a" could type "b:123456", and get in with the code of the user "a:b"
        return 401, "not a code"
    if not redis("GET", f"code:{user}:{code}"):
        return 401, "wrong or expired code"
    # Only one attempt can set this key. Deleting the code would not do: a repeated event would store it again.
    if not redis("SET", f"used:{user}:{code}", "1", "NX", "EX", MEMORY_SECONDS):
        return 401, "already used"
    return 200, "welcome"


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        try:
            if self.path == "/events/login":
                status, text = login(request["id"], request["user"])
            else:
                status, text = verify(request["user"], request["code"])
        except (OSError, http.client.HTTPException) as error:
            status, text = 502, str(error)
        body = text.encode()
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("", 8080), Handler).serve_forever()

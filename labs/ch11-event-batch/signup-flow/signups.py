"""Connects mailer.py to Kafka and to the service mail.

A child process, `ddsctl node kafka consumer`, is the member of the consumer group. It posts each event to this process,
commits its offset after the response, and serves the metrics on port 8080.
"""

import atexit
import json
import os
import queue
import signal
import subprocess
import threading
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.error import HTTPError

MAIL_TIMEOUT = 25  # seconds; the consumer posts an event again after 30


@dataclass(frozen=True)
class SignUp:
    id: str
    user: str
    at: int


pending: queue.Queue[SignUp] = queue.Queue()


def sign_ups() -> Iterator[SignUp]:
    """Yields the events of the topic sign-ups. An event is done when the caller asks for the next one."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), Inbox)
    threading.Thread(target=server.serve_forever, daemon=True).start()

    options = ["--topic", "sign-ups", "--group", "mailer", "--session", os.environ["SESSION_TIMEOUT"]]
    inbox = f"http://127.0.0.1:{server.server_port}/"
    consumer = subprocess.Popen(["/program/ddsctl", "node", "kafka", "consumer", *options, "--post", inbox])
    signal.signal(signal.SIGTERM, lambda *_: consumer.terminate())
    atexit.register(leave_group, consumer)

    while consumer.poll() is None:
        try:
            event = pending.get(timeout=0.1)
        except queue.Empty:
            continue
        yield event
        pending.task_done()

    if consumer.returncode != 0:
        raise SystemExit(f"the Kafka consumer has exited with code {consumer.returncode}")


def leave_group(consumer: subprocess.Popen[bytes]) -> None:
    """Stops the consumer in order, so that the next mailer need not wait for its session to expire."""
    consumer.terminate()
    consumer.wait()


def request_email(event: SignUp, headers: Mapping[str, Any]) -> None:
    """Asks mail once for an email. Raises HTTPError if asking again cannot help, and another OSError if it can."""
    source, _, number = event.id.rpartition("/")
    email = {"event": event.id, "about": event.user, "source": source, "number": int(number), "at": event.at}
    texts = {name: str(value) for name, value in headers.items()}

    connection = HTTPConnection("mail", 8080, timeout=MAIL_TIMEOUT)
    try:
        connection.request("POST", "/letters", json.dumps(email), {"Content-Type": "application/json", **texts})
        response = connection.getresponse()
        response.read()
    except HTTPException as error:
        raise ConnectionError(f"no complete response from mail: {error}") from error
    finally:
        connection.close()

    if response.status >= 500 or response.status in (408, 429):  # a timeout, or too many requests
        raise OSError(f"mail returned {response.status}")
    if response.status >= 400:
        raise HTTPError("http://mail:8080/letters", response.status, response.reason, response.headers, None)


class Inbox(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self) -> None:
        record = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        pending.put(SignUp(record["event"], record["about"], record["at"]))
        pending.join()
        self.send_response(204)
        self.end_headers()

    def log_message(self, format: str, *args: Any) -> None:
        pass

"""A circuit breaker."""

import contextlib
import http.client
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

TIMEOUT = 1  # seconds
THRESHOLD = 5  # failures in a row
PAUSE = 2  # seconds


def call_payments(payment: bytes) -> tuple[int, bytes]:
    """Sends a payment, and returns the response. It raises OSError or HTTPException if there is none."""
    connection = http.client.HTTPConnection("payments", 8080, timeout=TIMEOUT)
    try:
        connection.request("POST", "/payments", payment, {"Content-Type": "application/json"})
        response = connection.getresponse()
        return response.status, response.read()
    finally:
        connection.close()


class Breaker:
    def __init__(self) -> None:
        self.lock = threading.Lock()  # never held during a call, so that no payment waits for another
        self.failures = 0  # in a row; the breaker is closed while they are below the threshold
        self.pause_ends = 0.0
        self.probing = False

    def admit(self) -> tuple[bool, bool]:
        """Reports whether a call may go through, and whether it is the probe."""
        with self.lock:
            if self.failures < THRESHOLD:
                return True, False
            if self.probing or time.monotonic() < self.pause_ends:
                return False, False
            # A service that has just recovered may not survive the full load, so only one call tries it.
            self.probing = True
            return True, True

    def record(self, probe: bool, failed: bool) -> None:
        with self.lock:
            if probe:
                self.probing = False
            elif self.failures >= THRESHOLD:
                return  # this call began before the breaker opened, so its result is out of date
            self.failures = self.failures + 1 if failed else 0
            if self.failures >= THRESHOLD:
                self.pause_ends = time.monotonic() + PAUSE


breaker = Breaker()
# A connection's timeout starts again with each byte. With the call in another thread, the whole wait can be limited.
callers = ThreadPoolExecutor(256)


def pay(payment: bytes) -> tuple[int, bytes]:
    """Returns the status and the body for the shop. Each request runs in its own thread."""
    admitted, probe = breaker.admit()
    if not admitted:
        return 503, b"the breaker is open"
    # There is no retry: a payment without a response may have been made.
    try:
        status, body = callers.submit(call_payments, payment).result(TIMEOUT)
    except TimeoutError:
        status, body = 504, b"payments did not respond in time"
    except (OSError, http.client.HTTPException):
        status, body = 502, b"the connection to payments failed"
    # A 4xx is the fault of one buyer, and must not lock out the others.
    breaker.record(probe, failed=status >= 500)
    return status, body


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_POST(self) -> None:
        status, body = pay(self.rfile.read(int(self.headers.get("Content-Length", 0))))
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body)))
        with contextlib.suppress(ConnectionError):  # the shop may have left
            self.end_headers()
            self.wfile.write(body)


class Server(ThreadingHTTPServer):
    request_queue_size = 128


Server(("", 8080), Handler).serve_forever()

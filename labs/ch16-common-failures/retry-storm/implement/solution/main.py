"""A client that retries."""

import contextlib
import http.client
import random
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

TIMEOUT = 1  # seconds
MAX_ATTEMPTS = 4
FIRST_BACKOFF = 0.2  # seconds
# The budget counts tenths of a retry, because sums of 0.1 are not exact.
RETRY_COST = 10
MAX_BUDGET = 100 * RETRY_COST


def call_stock(path: str) -> tuple[int, bytes]:
    """Makes one attempt, and returns the response. It raises OSError or HTTPException if there is none."""
    connection = http.client.HTTPConnection("stock", 8080, timeout=TIMEOUT)
    try:
        connection.request("GET", path)
        response = connection.getresponse()
        return response.status, response.read()
    finally:
        connection.close()


class Budget:
    """Limits retries to a tenth of the requests, so that an outage adds 10% to the load instead of 300%."""

    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.left = MAX_BUDGET

    def earn(self) -> None:
        with self.lock:
            # Without the cap, a quiet week would pay for a long storm.
            self.left = min(self.left + 1, MAX_BUDGET)

    def spend(self) -> bool:
        """Pays for a retry, and reports whether that was possible."""
        with self.lock:
            if self.left < RETRY_COST:
                return False
            self.left -= RETRY_COST
            return True


budget = Budget()
# A connection's timeout starts again with each byte. With the call in another thread, the whole wait can be limited.
callers = ThreadPoolExecutor(512)


def fetch(path: str) -> tuple[int, bytes]:
    """Returns the status and the body for the user. Each request runs in its own thread."""
    budget.earn()
    limit = FIRST_BACKOFF
    for attempt in range(1, MAX_ATTEMPTS + 1):
        try:
            status, body = callers.submit(call_stock, path).result(TIMEOUT)
            if status < 500:  # a 404 would be the same the next time
                return status, body
        except (OSError, http.client.HTTPException):
            pass  # a GET changes nothing, so it is safe to repeat even if it has arrived
        if attempt == MAX_ATTEMPTS or not budget.spend():
            break
        # A random pause keeps requests that failed together from coming back together.
        time.sleep(random.uniform(0, limit))
        limit *= 2
    return 503, b"stock is not available"


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        status, body = fetch(self.path)
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body)))
        with contextlib.suppress(ConnectionError):  # the user may have left
            self.end_headers()
            self.wfile.write(body)


class Server(ThreadingHTTPServer):
    request_queue_size = 128


Server(("", 8080), Handler).serve_forever()

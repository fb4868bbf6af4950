"""The slow store, which has every page. A page that was never edited has a standard text."""

import argparse
import hashlib
import heapq
import tempfile
import threading
import time
from pathlib import Path

from serving import Failure, Metric, Request, Server


class Workers:
    """The store's capacity: each worker handles one request at a time, and the other requests wait in a queue."""

    def __init__(self, count: int, latency: float, max_wait: float) -> None:
        self.latency, self.max_wait = latency, max_wait
        self.free_at = [0.0] * count  # a heap; booking the time keeps the capacity the same on a slow machine
        self.mutex = threading.Lock()

    def wait_time(self) -> float:
        return max(0, self.free_at[0] - time.monotonic())

    def work(self) -> None:
        """Waits for a worker and for its work, or rejects the request if the queue is too long."""
        with self.mutex:
            wait = self.wait_time()
            if wait > self.max_wait:
                raise Failure(503, "the store is overloaded")
            heapq.heapreplace(self.free_at, time.monotonic() + wait + self.latency)
        time.sleep(wait + self.latency)


def file_of(key: str) -> Path:
    return Path(options.data, hashlib.sha256(key.encode()).hexdigest())


def load(key: str) -> str:
    try:
        return file_of(key).read_bytes().decode()
    except FileNotFoundError:
        return f"the original text of {key}"


def save(key: str, page: str) -> None:
    with tempfile.NamedTemporaryFile(dir=options.data, delete=False) as draft:
        draft.write(page.encode())
    Path(draft.name).replace(file_of(key))


def take_turn() -> None:
    try:
        workers.work()
    except Failure:
        requests.count("rejected")
        raise
    requests.count("served")


def route(request: Request) -> str:
    match [request.method, *request.path]:
        case ["GET", "page", key]:
            take_turn()
            return load(key)
        case ["PUT", "page", key]:
            take_turn()
            save(key, request.body)
            return "saved"
        case ["GET", "metrics"]:
            return f"{requests.text()}\n# TYPE store_wait_seconds gauge\nstore_wait_seconds {workers.wait_time()}"
        case ["GET", "readyz"]:
            return "ok"
    raise Failure(404, "the routes are GET and PUT /page/KEY, GET /metrics and GET /readyz")


def duration(text: str) -> float:
    """Returns the seconds of a text such as 30ms or 1s."""
    return float(text.removesuffix("ms")) / 1000 if text.endswith("ms") else float(text.removesuffix("s"))


parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--latency", type=duration, required=True, help="how long a worker needs for a request")
parser.add_argument("--workers", type=int, required=True, help="how many requests it handles at a time")
parser.add_argument("--max-wait", type=duration, required=True, help="reject a request that would wait longer")
parser.add_argument("--data", default="/data", help="the folder for edited pages")
parser.add_argument("--port", type=int, default=8080)
options = parser.parse_args()
if options.workers < 1:
    parser.error("--workers must be at least 1")

workers = Workers(options.workers, options.latency, options.max_wait)
requests = Metric("store_requests_total")
Server(options.port, route).run()

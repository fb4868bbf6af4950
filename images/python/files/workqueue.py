"""A worker's client for the work queue, with its metrics and its shutdown."""

import contextlib
import os
import re
import signal
import socket
import subprocess
import sys
import threading
import time
import traceback
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from urllib.parse import urlencode

import pages
from peer import Peer, Reply

QUEUE = os.environ.get("QUEUE", "queue:8080")
PORT = int(os.environ.get("PORT", pages.PORT))

# All times are in seconds.
POLL = 1  # how long a request for an item waits at the queue
TIMEOUT = 5
SHORT_TIMEOUT = 1  # for a renewal or a release
PAUSE = 0.2  # after a failed request
REPORT_TIMEOUT = 30  # the queue may be down, and restarts the lease when it comes back

OUTCOMES = "done", "failed", "final", "late", "lost", "given_back"


@dataclass(eq=False)
class Task:
    """One attempt at an item."""

    item: str
    data: str
    attempt: int
    lease: float  # seconds
    token: str = field(repr=False)
    outcome: str = ""  # one of OUTCOMES, once it is known

    def renew(self) -> bool:
        """Restarts the lease, or returns False if it is lost. Raises ConnectionError if the queue does not respond."""
        reply = post_once(QUEUE, f"/tasks/{self.token}/renew?{urlencode({'worker': name})}", b"", SHORT_TIMEOUT)
        if not _accepted(reply):
            self._count("lost")
            return False
        return True

    def ack(self, result: str) -> bool:
        """Reports that the item is done, and returns whether the queue has accepted that."""
        accepted = self._report("done", result)
        self._count("done" if accepted else "late")
        return accepted

    def fail(self, reason: object, final: bool = False) -> bool:
        """Reports a failed attempt, and returns whether the queue has accepted that. final forbids a retry."""
        accepted = self._report("fail?final=true" if final else "fail", reason)
        self._count("final" if final else "failed")
        return accepted

    @contextlib.contextmanager
    def heartbeat(self) -> Iterator[None]:
        """Renews the lease in the background, three times per lease, until the block ends."""
        over = threading.Event()

        def beat() -> None:
            while not over.wait(self.lease / 3):
                with contextlib.suppress(ConnectionError):
                    if not self.renew():
                        return

        threading.Thread(target=beat, daemon=True).start()
        try:
            yield
        finally:
            over.set()

    def _report(self, verb: str, text: object) -> bool:
        deadline = time.monotonic() + max(REPORT_TIMEOUT, 2 * self.lease)
        while self.outcome != "given_back":
            try:
                return _accepted(_queue.send("POST", f"/tasks/{self.token}/{verb}", str(text).encode()))
            except ConnectionError as error:
                if time.monotonic() > deadline:
                    print(f"cannot report {self.item}: {error}")
                    break
                time.sleep(PAUSE)
        return False

    def _count(self, outcome: str) -> bool:
        """Records the first outcome of an attempt, and returns whether this is the first."""
        with _lock:
            if self.outcome:
                return False
            self.outcome = outcome
            _outcomes[outcome] += 1
            return True


name = socket.gethostname()
running: dict[object, Task] = {}  # the jobs whose processes are alive, with or without a lease

_queue = Peer(QUEUE, TIMEOUT)
_lock = threading.Condition()  # for the following three
_held: dict[int, tuple[Task, float]] = {}  # by thread: its task, and when it took that
_outcomes = dict.fromkeys(OUTCOMES, 0)
_polling: set[int] = set()  # the threads that wait for a response with a task
_seconds = 0.0
_slots = 1
_stopping = threading.Event()


def post_once(address: str, path: str, body: object, timeout: float) -> Reply:
    """Uses a new connection, because one that was idle fails if the server has restarted meanwhile."""
    return Peer(address, timeout).send("POST", path, body, {"Connection": "close"})


def _accepted(reply: Reply) -> bool:
    if reply.status not in (200, 409):
        raise ConnectionError(f"the queue returned {reply.status}: {reply.text}")
    return reply.status == 200


def take() -> Task:
    """Waits for an item, and leases it. This ends the thread's previous attempt."""
    global _seconds
    with _lock:
        if previous := _held.pop(threading.get_ident(), None):
            _seconds += time.monotonic() - previous[1]

    while True:
        try:
            task = _poll()
        except ConnectionError as error:
            print(f"cannot get work: {error}")
            time.sleep(PAUSE)
            continue
        if _stopping.is_set():
            threading.Event().wait()  # serve releases the task, and exits
        if task:
            return task


def _poll() -> Task | None:
    thread = threading.get_ident()
    with _lock:
        if _stopping.is_set():
            return None
        _polling.add(thread)

    try:
        reply = _queue.send("POST", "/tasks?" + urlencode({"worker": name, "slots": _slots, "wait": f"{POLL}s"}), b"")
        if reply.status == 204:
            return None
        if reply.status != 200:
            raise ConnectionError(f"the queue returned {reply.status}: {reply.text}")

        fields = reply.json()
        task = Task(fields["item"], fields["data"], fields["attempt"], fields["lease_seconds"], fields["token"])
        with _lock:
            _held[thread] = task, time.monotonic()
        return task
    finally:
        with _lock:
            _polling.discard(thread)
            _lock.notify_all()


def _respond(request: pages.Request) -> pages.Response:
    if request.path == "/healthz":
        return pages.Response(200, "ok")
    if request.path != "/metrics":
        return pages.Response(404, "the paths are /healthz and /metrics")

    with _lock:
        busy = {task for task, _ in _held.values()} | set(running.copy().values())
        jobs = {f'worker_jobs_total{{outcome="{outcome}"}}': count for outcome, count in _outcomes.items()}
    return pages.metrics({"worker_slots": _slots, "worker_busy": len(busy), "worker_seconds_total": _seconds, **jobs})


def _node_name() -> str:
    """Returns a name such as worker-2. A replica's host name is its container's ID, so this asks the engine's DNS."""
    if not re.fullmatch("[0-9a-f]{12}", name):
        return name

    with contextlib.suppress(OSError, subprocess.TimeoutExpired):
        lookup = ["getent", "-s", "dns", "hosts", socket.gethostbyname(name)]
        names = subprocess.run(lookup, capture_output=True, text=True, timeout=TIMEOUT).stdout
        if found := re.search(r"-([a-z]+-\d+)[.\s]", names):
            return found[1]
    return name


def _release_all() -> None:
    """Gives the items back, so that a restart costs them no attempt."""
    with _lock:
        _stopping.set()
        _lock.wait_for(lambda: not _polling, 2 * POLL)
        tasks = [task for task, _ in _held.values() if task._count("given_back")]

    for task in tasks:
        with contextlib.suppress(ConnectionError):  # the lease then expires
            post_once(QUEUE, f"/tasks/{task.token}/release", b"", SHORT_TIMEOUT)


def serve(loop: Callable[[], None], slots: int = 1) -> None:
    """Runs loop in one thread for each slot, until the worker is stopped or a loop ends."""
    global name, _slots
    name, _slots = _node_name(), slots
    ended = threading.Event()

    def run() -> None:
        try:
            loop()
            print("the worker's loop has returned")
        except Exception:
            traceback.print_exc()
        finally:
            ended.set()

    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    pages.start(_respond, PORT)
    try:
        for _ in range(slots):
            threading.Thread(target=run, daemon=True).start()
        while not ended.wait(PAUSE):  # Python handles a signal that another thread has received only between two waits
            pass
        sys.exit(1)
    finally:
        _release_all()

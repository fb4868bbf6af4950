"""A worker's loop: it leases an item, runs the job, and reports the result.

take()               waits for an item, and leases it for task.lease seconds
task.renew()         restarts the lease. Returns False if the lease is lost,
                     and raises ConnectionError after 1 s without a response
task.ack(result)     reports that the item is done
task.fail(reason)    reports a failed attempt; final=True forbids a retry
start(task, script)  runs the script in the background, and returns the job
job.wait(seconds)    waits at most that long; returns True if the job has ended
job.progress()       the number of bytes that the job has read so far
job.stop()           kills the job
"""

from contextlib import contextmanager
from dataclasses import dataclass, field
from time import time

import jobs
import workqueue

STALL_SECONDS = 7.0
POLL_SECONDS = 0.2


class Hung(Exception):
    pass


class LeaseLost(Exception):
    pass


@dataclass
class Watchdog:
    read: int = 0
    deadline: float = field(default_factory=lambda: time() + STALL_SECONDS)

    def check(self, read: int) -> None:
        if read > self.read:
            self.read = read
            self.deadline = time() + STALL_SECONDS
        elif time() >= self.deadline:
            raise Hung(f"no progress after {read} bytes")


class Heartbeat:
    def __init__(self, task):
        self.task = task
        self.interval = min(task.lease / 4, 1.0)
        self.due = time() + self.interval

    def beat(self) -> None:
        if time() < self.due:
            return
        try:
            held = self.task.renew()
        except ConnectionError:
            return  # still due, so the next poll tries again
        if not held:
            raise LeaseLost
        self.due = time() + self.interval


@contextmanager
def running(task):
    job = jobs.start(task, "/etc/lab/thumbnail.sh")
    try:
        yield job
    except Exception:
        job.stop()
        raise


def work(task: workqueue.Task) -> None:
    try:
        with running(task) as job:
            watchdog, heartbeat = Watchdog(), Heartbeat(task)
            while not job.wait(POLL_SECONDS):
                watchdog.check(job.progress())
                heartbeat.beat()
    except LeaseLost:
        print("the lease is lost")
    except Hung as hung:
        task.fail(str(hung), final=False)
    else:
        if job.error:
            task.fail(job.error, final=job.final)
        else:
            task.ack(job.result)


def loop() -> None:
    while True:
        work(workqueue.take())


workqueue.serve(loop)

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

import logging
import threading
import time

from jobs import start
from workqueue import Task, serve, take

logging.basicConfig(level=logging.INFO)
log = logging.getLogger("worker")

STALL = 7.5


def heartbeat(task: Task, done: threading.Event, lost: threading.Event) -> None:
    while not done.wait(min(task.lease / 4, 1.0)):
        try:
            if not task.renew():
                lost.set()
                return
        except ConnectionError:
            log.warning("the queue does not respond")


def watch(job, lost: threading.Event) -> str:
    read, since = job.progress(), time.monotonic()
    while not job.wait(0.1):
        if lost.is_set():
            return "lost"
        if (current := job.progress()) > read:
            read, since = current, time.monotonic()
        elif time.monotonic() - since > STALL:
            return "hung"
    return "ended"


def work(task: Task) -> None:
    job = start(task, "/etc/lab/thumbnail.sh")
    done, lost = threading.Event(), threading.Event()
    thread = threading.Thread(target=heartbeat, args=(task, done, lost), daemon=True)
    thread.start()
    try:
        outcome = watch(job, lost)
        if outcome != "ended":
            job.stop()
    finally:
        done.set()
        thread.join()

    if lost.is_set():
        log.warning("the lease is lost")
    elif outcome == "hung":
        task.fail(f"no progress for {STALL} s")
    elif job.error:
        task.fail(job.error, final=job.final)
    else:
        task.ack(job.result)


def loop() -> None:
    while True:
        work(take())


serve(loop)

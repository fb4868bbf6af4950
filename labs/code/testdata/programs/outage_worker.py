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

import time

from jobs import start
from workqueue import Task, serve, take


def work(task: Task) -> None:
    job = start(task, "/etc/lab/thumbnail.sh")
    seen, seen_at = job.progress(), time.monotonic()

    while not job.wait(min(task.lease / 3, 0.5)):
        try:
            if not task.renew():
                job.stop()
                return
            read = job.progress()
            if read > seen:
                seen, seen_at = read, time.monotonic()
        except ConnectionError:
            print("the queue does not respond")
        if time.monotonic() - seen_at > 6:
            job.stop()
            task.fail("the job hangs")
            return

    if job.error:
        task.fail(job.error, final=job.final)
    else:
        task.ack(job.result)


def loop() -> None:
    while True:
        work(take())


serve(loop)

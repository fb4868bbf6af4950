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

from jobs import start
from workqueue import Task, serve, take

TICK = 0.5
STALL = 7


def work(task: Task) -> None:
    job = start(task, "/etc/lab/thumbnail.sh")
    seen, idle = job.progress(), 0.0

    while not job.wait(TICK):
        read = job.progress()
        idle = 0.0 if read > seen else idle + TICK
        seen = read
        if idle >= STALL:
            job.stop()
            task.fail("the job hangs")
            return
        try:
            if not task.renew():
                job.stop()
                return
        except ConnectionError:
            print("the queue does not respond")

    if job.error:
        task.fail(job.error, final=job.final)
    else:
        task.ack(job.result)


def loop() -> None:
    while True:
        work(take())


serve(loop)

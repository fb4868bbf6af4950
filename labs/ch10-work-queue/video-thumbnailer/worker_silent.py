"""Like worker.py, but without a heartbeat."""

from jobs import start
from workqueue import Task, serve, take


def work(task: Task) -> None:
    job = start(task, "/etc/lab/thumbnail.sh")
    job.wait()  # however long it takes

    # Until this report, the item stays in the queue.
    if job.error:
        task.fail(job.error, final=job.final)
    else:
        task.ack(job.result)


def loop() -> None:
    while True:
        work(take())


serve(loop)

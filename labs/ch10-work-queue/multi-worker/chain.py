"""The multi-worker: it passes each item of the queue through the stages.

take()                      waits for an item, and leases it
task.heartbeat()            renews the lease until the with block ends
task.ack(result)            reports that the item is done
task.fail(reason)           reports a failed attempt; final=True forbids a retry
call(stage, task, results)  returns the stage's result, or raises StageError
"""

import json
import sys

from jobs import StageError, call
from workqueue import Task, serve, take

STAGES = sys.argv[1:]  # from compose.yaml: detect, then tag
TRIES = 1  # calls of one stage before the whole item fails


def run_stage(stage: str, task: Task, results: dict[str, str]) -> str:
    for _ in range(TRIES - 1):
        try:
            return call(stage, task, results)
        except StageError as error:
            if error.final:
                raise
    return call(stage, task, results)


def work(task: Task) -> None:
    results: dict[str, str] = {}  # only in memory
    try:
        with task.heartbeat():
            for stage in STAGES:
                results[stage] = run_stage(stage, task, results)
    except StageError as error:
        task.fail(error, final=error.final)
    else:
        task.ack(json.dumps(results))


def loop() -> None:
    while True:
        work(take())


serve(loop, slots=2)

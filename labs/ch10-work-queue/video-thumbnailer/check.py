"""Checks worker.py against a simulated queue and simulated jobs, in virtual time. The running lab is not involved."""

import math
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import NoReturn

import harness  # only in the lab: ddsctl lab exec video-thumbnailer worker-1 python3 /app/check.py
import jobs
import virtual_time
import workqueue
from virtual_time import now

PROGRAM = Path(__file__).with_name("worker.py")

# All times are in seconds. Those of a Case count from when its item was taken.
LEASE = 6
PAUSE = 4.9  # of a healthy job
MAX_HANG = 10
AT_ONCE = 1
PATIENCE = 30  # how long a case goes on after the worker should have ended it
FAST = 0.002  # a request without a delay
ROUNDING = 0.1
NEVER = math.inf

READ_RATE = 50_000  # bytes per second
RESULT = "film-3, 29546 bytes"
CANNOT_SIMULATE = 77  # an exit code


@dataclass
class Case:
    """One item: what happens to its job and to the queue, and what the worker does."""

    story: str
    takes: float = NEVER  # the duration of the job
    pauses: tuple[float, ...] = ()  # when each begins
    hangs: float = NEVER
    error: str = ""
    final: bool = False
    outage: tuple[float, float] = (NEVER, NEVER)  # afterwards, the queue restarts the lease
    failure_takes: float = FAST  # for a renewal during the outage
    revoked: float = NEVER  # another worker gets the item

    began: float = 0
    lease_end: float = LEASE
    started: float = NEVER
    stopped: float = NEVER
    told: float = NEVER  # that the lease is lost
    reported: float = NEVER
    report: tuple[str, str] = ("", "")  # the first one: its verb and its text

    @property
    def age(self) -> float:
        return now() - self.began

    @property
    def end(self) -> float:
        return min(self.started + self.takes, self.stopped)

    @property
    def limit(self) -> float:
        return min(self.takes, self.hangs, self.revoked) + PATIENCE

    def has_lease(self, at: float) -> bool:
        down, up = self.outage
        end = max(self.lease_end, up + LEASE) if down < self.lease_end else self.lease_end
        return at < min(end, self.revoked)

    def fail(self, mistake: str) -> NoReturn:
        harness.fail(f"{mistake}\nthe case: {self.story}")

    def enforce_limit(self) -> None:
        if self.age >= self.limit:
            judge(self)
            self.fail("the worker never takes the next item")


class Simulated:
    def __getattr__(self, name: str) -> object:
        if name.startswith("_") and not name.startswith("__"):
            harness.end(CANNOT_SIMULATE, f"cannot simulate: the private attribute {name}")
        raise AttributeError(f"'{type(self).__name__}' object has no attribute '{name}'")


class Task(Simulated, workqueue.Task):
    def __init__(self, case: Case) -> None:
        super().__init__("video", "film-3", 1, LEASE, "token")
        self._case = case

    def renew(self) -> bool:
        case = self._case
        if case is not current or case.reported < NEVER:
            time.sleep(FAST)
            return False

        case.enforce_limit()
        if case.outage[0] <= case.age < case.outage[1]:
            time.sleep(case.failure_takes)
            raise ConnectionError("queue does not respond")
        time.sleep(FAST)
        if not case.has_lease(case.age):
            case.told = min(case.told, case.age)
            self._count("lost")
            return False
        case.lease_end = case.age + LEASE
        return True

    def _report(self, verb: str, text: object) -> bool:
        case = self._case
        if case.reported < NEVER:
            return False

        case.reported, case.report = case.age, (verb, str(text))
        down, up = case.outage
        time.sleep(up - case.age if down <= case.age < up else FAST)
        return case.has_lease(case.age)


class Job(Simulated):
    def __init__(self, task: Task, script: str) -> None:
        self._case = case = task._case
        if case.started < NEVER:
            case.fail("the worker starts a second job for the same attempt")
        case.started = case.age

    def _has_ended(self) -> bool:
        return self._case.age >= self._case.end - 1e-9

    @property
    def error(self) -> str:
        if self._case.stopped < NEVER:
            return "the job was stopped"
        return self._case.error if self._has_ended() else ""

    @property
    def result(self) -> str:
        return RESULT if self._has_ended() and not self.error else ""

    @property
    def final(self) -> bool:
        return self._case.final and self._has_ended() and self._case.stopped == NEVER

    def wait(self, seconds: float | None = None) -> bool:
        case, timeout = self._case, NEVER if seconds is None else seconds
        if not self._has_ended():
            if timeout >= 0.01:
                harness.progress()
            virtual_time.wait(self._has_ended, max(0, min(timeout, min(case.end, case.limit) - case.age)))
        if case is current:
            case.enforce_limit()
        return self._has_ended()

    def progress(self) -> int:
        case = self._case
        age = min(case.age, case.end, case.hangs)
        paused = sum(min(max(age - pause, 0), PAUSE) for pause in case.pauses)
        return max(0, round(READ_RATE * (age - case.started - paused)))

    def stop(self) -> None:
        if not self._has_ended():
            self._case.stopped = self._case.age


def judge_healthy(case: Case) -> None:
    verb, text = case.report
    if not case.has_lease(min(case.end, case.reported, case.age)):
        case.fail(f"the lease expired after {case.lease_end:.1f} s, although the job was healthy")
    if (ended := min(case.stopped, case.reported, case.age)) < case.takes - ROUNDING:
        case.fail(f"the worker gave up a healthy job after {ended:.1f} s")
    if not verb:
        case.fail("the job has ended, but the worker has not reported that")
    if not case.has_lease(case.reported):
        case.fail("the worker reported the end of the job only after the lease had expired")

    if not case.error and case.report != ("done", RESULT):
        case.fail(f"the job has succeeded, but the worker did not acknowledge its result: it sent {text!r}")
    if case.error and verb == "done":
        case.fail("the job has failed, but the worker acknowledged the item as done")
    if case.error and case.final != (verb != "fail"):
        case.fail(f"job.final is {case.final}, but the worker reported the opposite")


def judge_hanging(case: Case) -> None:
    verb, deadline = case.report[0], case.hangs + MAX_HANG + ROUNDING
    if case.stopped == NEVER:
        case.fail(f"the job is still running {case.age - case.hangs:.0f} s after its last progress")
    if case.stopped < case.hangs:
        case.fail(f"the worker gave up a healthy job after {case.stopped:.1f} s")
    if case.stopped > deadline:
        case.fail(
            f"the worker stopped the job {case.stopped - case.hangs:.1f} s after its last progress, not within 10 s"
        )
    if verb == "done":
        case.fail("the job has hung, but the worker acknowledged the item as done")
    if verb not in ("fail", ""):
        case.fail("the worker reported the failure as final, so the item is not retried")
    if min(case.reported, case.told) > deadline:
        case.fail("the worker stopped the job, but did not report a failed attempt within 10 s")


def judge_lost(case: Case) -> None:
    if case.told == NEVER:
        case.fail("the worker did not notice that its lease was lost")
    if case.stopped > case.told + AT_ONCE:
        case.fail("renew has returned False, but the worker did not stop the job at once")
    if case.age > case.told + LEASE:
        case.fail("the worker stopped the job, but did not take the next item")


def judge(case: Case) -> None:
    if case.started == NEVER:
        case.fail("the worker did not start the job")
    if case.hangs < NEVER:
        judge_hanging(case)
    elif case.revoked < NEVER:
        judge_lost(case)
    else:
        judge_healthy(case)


def keeps() -> Iterator[Case]:
    yield Case("a job of one second", takes=1)
    yield Case("a job of 50 s that makes progress all the time", takes=50)
    yield Case("a job that fails", takes=3, error="exit status 1")
    yield Case("a job that fails, and forbids a retry", takes=3, error="exit status 65", final=True)
    for start in 0, 1.9, 2.1, 3, 9.5:
        yield Case(f"a job that pauses for {PAUSE} s after {start} s", takes=20, pauses=(start,))
    yield Case(f"a job that pauses five times for {PAUSE} s", takes=45, pauses=(1.9, 9.9, 17.9, 25.9, 33.9))
    yield Case("the queue is down for 15 s, and each renewal fails at once", takes=30, outage=(3, 18))
    yield Case("the queue does not respond for 15 s", takes=30, outage=(3, 18), failure_takes=1)


def hangs() -> Iterator[Case]:
    for start in 3, 0, 4.1, 5.9, 20.5:
        yield Case(f"a job that hangs after {start} s", hangs=start)
    yield Case("a job that hangs while the queue is down", hangs=4.5, outage=(3, 25))
    yield Case("a job that hangs while each renewal fails after 1 s", hangs=4.5, outage=(3, 25), failure_takes=1)
    yield Case("a healthy job after one that has hung", takes=15)


def loses() -> Iterator[Case]:
    for revoked in 1, 9:
        yield Case(f"another worker gets the item after {revoked} s", takes=40, revoked=revoked)
    yield Case("another worker gets the item while the job pauses", takes=40, pauses=(4.5,), revoked=6.5)
    yield Case("a healthy job after a lost lease", takes=15)


def take() -> Task:
    global current
    if current:
        judge(current)
    current = next(cases, None) or harness.succeed()
    harness.case(current.story)
    current.began = now()
    return Task(current)


def serve(loop: Callable[[], None], slots: int = 1) -> None:
    loop()
    harness.fail("the loop has returned, so the worker takes no more items")


def report(failure: threading.ExceptHookArgs) -> None:
    with harness.reporting():
        if failure.exc_value:
            raise failure.exc_value


current: Case | None = None
cases = harness.choose(keeps, hangs, loses)()
vars(workqueue).update(take=take, serve=serve)
vars(jobs).update(start=Job, Job=Job)
threading.excepthook = report

# The harness adds the skipped time to these clocks. They stand still, so that a busy machine changes no verdict.
vars(virtual_time).update(_real_clock=lambda: 0.0)
vars(time).update(monotonic=lambda: 1000.0, perf_counter=lambda: 1000.0, time=lambda: 1_800_000_000.0)

harness.watch(PROGRAM)
harness.run()
harness.fail(f"{PROGRAM.name} ended without calling serve")

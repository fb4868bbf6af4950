"""Runs release.py on reports with scripted parts, in virtual time."""

import itertools
import math
import time
from dataclasses import dataclass, field
from pathlib import Path

import barrier_server
import harness  # only in the lab: ddsctl lab exec join-barrier join python3 /app/checks.py
import virtual_time
from barrier import Policy

PROGRAM = Path(__file__).with_name("release.py")

TICK = 0.1  # seconds between two calls of decide; all times here are in seconds
SLACK = 2.5 * TICK
MIN_PAUSE, MAX_PAUSE = 0.5, 2
MAX_ATTEMPTS = 3
LONG = 20  # a report that has waited this long counts as waiting for ever

WAITS, RELEASES, FAILS = Policy("wait", 2), Policy("release", 12), Policy("fail", 12)
WORDS = {
    "whole": "released with all parts",
    "partial": "released without a part",
    "abandoned": "abandoned",
    "waiting": "still waiting",
}

numbers = itertools.count(1)


@dataclass
class Part:
    """The script of one part, and its progress."""

    failures: float = 0  # how many of its attempts fail
    permanent_from: float = math.inf  # the first attempt whose failure is permanent
    takes: float = TICK  # for each attempt

    started: float = 0
    failed: int = 0
    failed_at: float | None = None  # until the part is retried
    arrived: bool = False

    def work(self, now: float) -> None:
        if self.arrived or self.failed_at is not None or now < self.started + self.takes:
            return
        if self.failed < self.failures:
            self.failed, self.failed_at = self.failed + 1, now
        else:
            self.arrived = True

    @property
    def permanent(self) -> bool:
        return self.failed >= self.permanent_from

    @property
    def hopeless(self) -> bool:
        return self.permanent or self.failed >= MAX_ATTEMPTS


@dataclass
class Report:
    story: str
    policy: Policy
    scripts: dict[int, Part]  # by the number of the quarter; the others arrive at once

    name: str = field(default_factory=lambda: f"order-{next(numbers)}")
    state: str = "waiting"
    now: float = 0

    def __post_init__(self) -> None:
        self.parts = {f"quarter-{n}": self.scripts.get(n, Part()) for n in range(1, 5)}
        timeout = "" if self.policy.late == "wait" else f" after {self.policy.patience:g} s"
        self.story += f' (policy "{self.policy.late}"{timeout})'

    def require(self, holds: bool, mistake: str) -> None:
        harness.require(holds, f"{mistake}\nthe case: {self.story}")

    def play(self) -> "Report":
        harness.case(self.story)
        for tick in range(round(LONG / TICK)):
            self.now = round(tick * TICK, 3)
            for part in self.parts.values():
                part.work(self.now)
            self.review()
            if self.state != "waiting":
                break
            virtual_time.skip(TICK)
            virtual_time.reset_polls()
        return self

    def review(self) -> None:
        arrived = [name for name, part in self.parts.items() if part.arrived]
        missing = [name for name in self.parts if name not in arrived]
        failures = [
            {"part": name, "attempts": p.failed, "permanent": p.permanent, "seconds": round(self.now - p.failed_at, 3)}
            for name, p in self.parts.items()
            if p.failed_at is not None
        ]
        question = {"name": self.name, "arrived": arrived, "missing": missing, "failures": failures}

        with harness.reporting():
            decision = barrier_server.ask(decide, {**question, "seconds": self.now}, self.policy)

        if decision["action"] == "wait":
            for name in decision["retry"]:
                self.retry(name, self.parts[name])
        elif decision["action"] == "release" and arrived:
            self.state = "partial" if missing else "whole"
        else:
            self.state = "abandoned"

    def retry(self, name: str, part: Part) -> None:
        pause = round(self.now - (part.failed_at or 0), 3)
        self.require(not part.permanent, f"{name} was retried, although its failure is permanent")
        self.require(not part.hopeless, f"{name} got a fourth attempt. Give up after its third failure")
        self.require(
            MIN_PAUSE <= pause <= MAX_PAUSE + SLACK,
            f"{name} was retried {pause:g} s after its failure. Let between 0.5 s and 2 s pass",
        )
        part.started, part.failed_at = self.now, None

    def ends(self, state: str, earliest: float = 0, latest: float = LONG) -> None:
        """Requires a state, which the report must reach within a period."""
        happened = f"after {self.now:.1f} s, the report was {WORDS[self.state]}"
        waiting = [name for name, part in self.parts.items() if part.failed_at is not None and not part.hopeless]
        if state == "whole" and waiting:
            self.require(False, f"{happened}, but {waiting[0]} should have got another attempt")

        self.require(self.state == state, f"{happened}, but it should be {WORDS[state]}")
        self.require(self.now >= earliest - TICK / 2, f"{happened}, but it should wait for {earliest:g} s")
        self.require(self.now <= latest + SLACK, f"{happened}, but that should happen within {latest:.1f} s")

    def gives_up_at_once(self, part: Part) -> None:
        self.ends("abandoned")
        self.require(part.hopeless, f"the report was abandoned after attempt {part.failed} of 3")
        self.ends("abandoned", latest=part.failed_at or 0)


def retries() -> None:
    for policy in WAITS, FAILS, RELEASES:
        for story, scripts in {
            "no part fails": {},
            "quarter-2 fails once": {2: Part(failures=1)},
            "quarter-4 fails twice": {4: Part(failures=2)},
            "all parts fail twice": {n: Part(failures=2) for n in range(1, 5)},
            "two parts fail twice, at different times": {1: Part(failures=2), 3: Part(failures=2, takes=0.4)},
            "quarter-2 works for 3 s, and fails once": {2: Part(failures=1, takes=3)},
        }.items():
            Report(story, policy, scripts).play().ends("whole")


def giving_up() -> None:
    for story, failures, permanent_from in [
        ("always fails", math.inf, math.inf),
        ("fails permanently", math.inf, 1),
        ("fails once, and then permanently", math.inf, 2),
    ]:
        for policy in WAITS, FAILS:
            part = Part(failures, permanent_from)
            Report(f"quarter-2 {story}", policy, {2: part}).play().gives_up_at_once(part)

        scripts = {2: Part(failures, permanent_from), 3: Part(takes=6)}
        report = Report(f"quarter-2 {story}, and quarter-3 takes 6 s", RELEASES, scripts)
        report.play().ends("partial", earliest=6, latest=RELEASES.patience)

    for bad, flaky in (1, 4), (4, 1):
        story = f"quarter-{bad} fails permanently, and quarter-{flaky} fails once"
        part = Part(math.inf, 1)
        Report(story, WAITS, {bad: part, flaky: Part(failures=1)}).play().gives_up_at_once(part)

        report = Report(story, RELEASES, {bad: Part(math.inf, 1), flaky: Part(failures=1)}).play()
        report.ends("partial", latest=RELEASES.patience)
        report.require(report.scripts[flaky].arrived, f"the report lacks quarter-{flaky}, which was never retried")


def timeout() -> None:
    Report("quarter-3 is frozen", WAITS, {3: Part(takes=math.inf)}).play().ends("waiting")

    for late, state in ("release", "partial"), ("fail", "abandoned"):
        Report("quarter-3 is frozen", Policy(late, 4), {3: Part(takes=math.inf)}).play().ends(state, 4, 4)
        Report("quarter-3 takes 3 s", Policy(late, 4), {3: Part(takes=3)}).play().ends("whole", 3, 3)

        story = "quarter-2 fails just before the timeout"
        Report(story, Policy(late, 4), {2: Part(failures=1, takes=3.9)}).play().ends(state, 3.9, 4)
        story = "the second attempt of quarter-2 is in progress at the timeout"
        Report(story, Policy(late, 5), {2: Part(failures=1, takes=2.5)}).play().ends(state, 5, 5)


def refuse_to_sleep(seconds: float) -> None:
    harness.fail(f"{PROGRAM.name} sleeps for {seconds:g} s, which holds up all other reports. Return WAIT instead")


check = harness.choose(retries, giving_up, timeout)
harness.watch(PROGRAM)
time.sleep = refuse_to_sleep  # type: ignore[assignment]
with harness.reporting():
    decide = barrier_server.load(str(PROGRAM))
check()
harness.succeed()

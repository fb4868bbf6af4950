"""Checks the rules of a contract over the whole history of a stage, and plays users that keep acting.

A lab's checks.py marks one function for each rule with @always, and the actions of its users with @user. During a
stage, ddsctl reports faults and the program's calls to `check rules`. `check users` starts the users.
"""

import contextlib
import json
import math
import random
import re
import socket
import string
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime
from fnmatch import fnmatchcase
from functools import partial
from typing import Any

from tester import Broken, Call, dialogues, observers, require, rng, rule, step, verdict

SLACK = 0.2  # seconds that any time limit may be exceeded by
COLD = 3  # seconds after a restart in which a runtime may still be loading its code
DEADLY = ("kill", "stop", "restart")


@dataclass
class Fault:
    """A fault of ddsctl. It may have an effect from began to ended, and certainly has one from active to healing.

    A time that has not come yet is infinite. A fault that kills the program has ended when the program listens again.
    A neighbour may still be starting then.
    """

    kind: str
    targets: list[str]
    params: dict[str, str]  # its flags, such as action and operation
    began: float = math.inf
    active: float = math.inf
    healing: float = math.inf
    ended: float = math.inf

    @property
    def drops(self) -> bool:
        """Whether it breaks a call that it would otherwise only slow down."""
        return self.params.get("then") == "drop"

    def hits(self, place: str) -> bool:
        """Reports whether the fault is on a node such as "a", or on a link such as "a->etcd" or one of its ends."""
        ends = place.split("->")
        for target in self.targets:
            sides = re.split("<?->", target)
            if len(sides) == 1 and any(fnmatchcase(end, target) for end in ends):
                return True
            if len(sides) == len(ends) and any(all(map(fnmatchcase, way, sides)) for way in (ends, ends[::-1])):
                return True
        return False


@dataclass
class Sent(Call):
    """A call of the program, as the wire saw it at the program's interface. It has neither body nor headers.

    A reply of Redis has the status 200, or 500 if it is an error. A connection that failed has the request "connect".
    """

    fault: str = ""  # the action of the fault on requests that hit it


@dataclass
class Stage:
    """What has happened since the warm-up. All times are Unix times."""

    began: float = math.inf
    now: float = 0  # when the rules were last asked for a verdict
    calls: list[Call] = field(default_factory=list)  # of the tester, in the order of their starts; also open ones
    faults: list[Fault] = field(default_factory=list)
    sent: list[Sent] = field(default_factory=list)  # in the order of their starts; also those during the warm-up
    # sent has all calls that ended before this time. If the wire has missed some, it stops growing.
    seen_until: float = 0
    gaps: bool = False
    clock: float = math.inf  # how far the tester's clock is ahead of ddsctl's, at most

    def to(self, *nodes: str) -> list[Call]:
        """Returns the tester's calls to some nodes that had ended by now."""
        return [made for made in self.calls if made.to in nodes and not made.open and made.end <= self.now]

    def faults_on(self, place: str, start: float, end: float, *kinds: str) -> list[Fault]:
        """Returns the faults that may have affected a node or a link in a period, by default of any kind."""
        during = (f for f in self.faults if f.began <= end and f.ended >= start)
        return [f for f in during if (not kinds or f.kind in kinds) and f.hits(place)]

    def throughout(self, place: str, start: float, end: float, *kinds: str) -> bool:
        """Reports whether one fault was certainly active during a whole period.

        A fault on a link needs a moment to follow a node that has started again with another address.
        """
        moved = self.faults_on(place, start - COLD, end, *DEADLY)
        certain = (f for f in self.faults_on(place, start, end, *kinds) if not moved or f.kind in (*DEADLY, "pause"))
        return any(f.active <= start and end <= f.healing for f in certain)

    def quiet(self, *places: str) -> list[tuple[float, float]]:
        """Returns the periods up to now in which no fault can have affected these nodes and links."""
        periods, start = [], self.began
        for f in self.faults:
            if any(map(f.hits, places)):
                periods.append((start, min(f.began, self.now)))
                start = max(start, f.ended)
        return [(first, last) for first, last in [*periods, (start, self.now)] if first < last]

    def cold(self, node: str, start: float, end: float) -> bool:
        """Reports whether a node was down in a period, or had only just started. It may be slow then."""
        return bool(self.faults_on(node, start - COLD, end, *DEADLY))

    def late(self, start: float, end: float, limit: float) -> bool:
        """Reports whether something has taken longer than its limit. Report that with on_time or lateness."""
        return end - start > limit + SLACK


stage = Stage()

Check = Callable[[], None]
Action = Callable[[int, random.Random], None]

_rules: list[Check] = []
_actions: list[tuple[Action, int]] = []
_users: list[threading.Thread] = []
_complaints: list[Exception] = []
_stopped = threading.Event()


def always(number: int) -> Callable[[Check], Check]:
    """Marks a function that checks a rule over `stage`. It runs after each stage, and once a second while users act."""

    def mark(check: Check) -> Check:
        _rules.append(rule(number)(check))
        return check

    return mark


@contextlib.contextmanager
def lateness(condition: object = True) -> Iterator[None]:
    """Marks the failures of a block or a function: the program may only have been too slow.

    ddsctl decides whether a busy machine excuses that, and then another try can pass. So never mark wrong data.
    """
    try:
        yield
    except Broken as broken:
        broken.late = broken.late or bool(condition)
        raise


@contextlib.contextmanager
def unclear(condition: object = True) -> Iterator[None]:
    """Marks failures that a bug can cause, but also a timeout or a lease that expires while the machine stalls."""
    try:
        yield
    except Broken as broken:
        broken.unclear = broken.unclear or bool(condition)
        raise


@lateness()
def on_time(condition: object, why: str, *calls: Call) -> None:
    """Is like require, for a time limit."""
    require(condition, why, *calls)


def user(count: int = 1) -> Callable[[Action], Action]:
    """Marks an action that some users repeat at the same time. It gets the user's number and source of choices."""

    def mark(action: Action) -> Action:
        _actions.extend((action, number) for number in range(count))
        return action

    return mark


def pause(seconds: float) -> bool:
    """Lets a user wait. It returns False at once if the users are being stopped."""
    return not _stopped.wait(seconds)


def any_name(choices: random.Random, number: int) -> str:
    """Returns a name of letters, digits and hyphens, which no other number gets."""
    letters = string.ascii_letters + 4 * "etaonsd"  # the frequent ones also end the names of files and fields
    start, end = ("".join(choices.choices(letters, k=choices.choice([1, 3, 12]))) for _ in range(2))
    return f"{start}{choices.choice(['', '-', '--'])}{number}{end}"


def hang_up(to: str, path: str, times: int) -> None:
    """Plays users who leave before the response. With more than can be open at a time, a leak shows afterwards."""
    for _ in range(times):
        with contextlib.suppress(OSError), socket.create_connection((to, 8080), timeout=0.2) as connection:
            connection.sendall(f"GET {path} HTTP/1.1\r\nHost: {to}\r\n\r\n".encode())
        time.sleep(0.03)


def _act(action: Action, number: int, choices: random.Random) -> None:
    try:
        while not _stopped.is_set():
            action(number, choices)
    except Exception as error:
        _complaints.append(error)


@step
def users() -> None:
    for action, number in _actions:
        _users.append(threading.Thread(target=_act, args=(action, number, random.Random(rng.random())), daemon=True))
        _users[-1].start()


def stop_users(after: float = 0) -> None:
    """Stops the users some seconds after the last fault. Each one finishes the current action."""
    require(_users, "this stage runs only in `ddsctl implement`")
    time.sleep(max([0, *(min(f.ended - time.time(), 0) + after for f in stage.faults)]))
    _stopped.set()
    for thread in _users:
        thread.join()
    if _complaints:
        raise min(_complaints, key=_is_late)


def _sent(exchange: dict[str, Any]) -> Sent:
    operation, status = exchange["operation"], exchange["status"]
    has_path = exchange.get("target") and " /" in operation
    request = f"{operation.split()[0]} {exchange['target']}" if has_path else operation
    start = datetime.fromisoformat(exchange["time"]).timestamp()
    made = Sent(exchange["from"], exchange["to"], request, start, exchange["duration_ns"] / 1e9)
    made.fault = exchange.get("fault", "")
    if status in ("unanswered", "refused"):
        made.error = status
    else:
        made.status = int(status) if status.isdigit() else 500 if exchange["failed"] else 200
    return made


def _receive(news: dict[str, Any], faults: dict[int, Fault]) -> None:
    now = time.time()
    stage.clock = min(stage.clock, now - news["time"])
    if told := news.get("fault"):
        if told["id"] not in faults:
            faults[told["id"]] = Fault(told["kind"], told["targets"] or [], told.get("params", {}), now)
            stage.faults.append(faults[told["id"]])
        setattr(faults[told["id"]], told["phase"], now)
    if told := news.get("judge"):
        stage.now = now
        stage.sent = sorted([*stage.sent, *map(_sent, told.get("exchanges", []))], key=lambda made: made.start)
        stage.gaps = stage.gaps or told["gaps"]
        if not stage.gaps:
            stage.seen_until = news["time"] + stage.clock - told["lag"]
        _judge()


def _judge() -> None:
    """Checks all rules. Lateness comes last, because it may be excused, and must not hide another failure."""
    failures = list(_complaints)
    for check in _rules:
        if not all(map(_is_late, failures)):
            break
        try:
            check()
        except Broken as broken:
            failures.append(broken)
    if failures:
        raise min(failures, key=_is_late)


def _is_late(failure: Exception) -> bool:
    return isinstance(failure, Broken) and failure.late


def _follow(lines: Iterable[str]) -> Iterator[str]:
    stage.began = time.time()
    observers.append(stage.calls.append)
    faults: dict[int, Fault] = {}
    try:
        for line in lines:
            code, output = verdict("rules", partial(_receive, json.loads(line), faults))
            yield json.dumps({"exit": code, "output": "\n".join(output)})
    finally:
        observers.clear()
        _stopped.set()


dialogues["rules"] = _follow

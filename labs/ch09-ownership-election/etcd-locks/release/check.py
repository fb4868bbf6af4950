"""Checks lock.py in virtual time, with a lock of its own. The running contenders notice nothing of it.

etcd is simulated, unless the variable ETCD has the address of a real one.
"""

import contextlib
import os
import threading
import time
import uuid
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from typing import NoReturn

import contender  # only in the lab: ddsctl lab exec etcd-locks contender-1 python3 /app/release/check.py
import harness
import virtual_time
from contender import LOCK, NAME
from etcd_client import Compare, Etcd, Fields, Key, Put
from simulated_etcd import SimulatedEtcd
from virtual_time import now

PROGRAM = Path(__file__).parent.with_name("lock.py")
CANNOT_SIMULATE = 77

MAX_REQUESTS = 10  # of a release, before each of which the owner is paused
MAX_RESPONSES = 100  # that count as progress, so that an endless loop of requests is found
MAX_RELEASE = 0.5  # seconds
LONG_TERM = 10  # seconds, which are several leases
SHORT_TERM = 1.5  # seconds, for one renewal with a real etcd, whose requests take real time
RIVAL_TTL = 60  # seconds

Own = Callable[[], None]


@dataclass
class Case:
    """One call of own."""

    story: str
    term: float = 0  # how long the owner works before it must hand over
    pause_before: int = 0  # the number of the release's request before which the owner is paused
    rival_name: str = "contender-9"

    began: float | None = None  # its first use of the vault
    progressed: float = 0  # its latest use
    asked: float | None = None  # when it learned that it must hand over
    leases: list[int] = field(default_factory=list)
    requests: int = 0  # since then
    responses: int = 0  # in the whole case
    rival: Key | None = None  # the lock of the other contender

    def fail(self, mistake: str) -> NoReturn:
        harness.fail(f"{mistake}\nthe case: {self.story}")


class WatchedEtcd(Etcd):
    """The program's client, whose requests can be late."""

    def call(self, operation: str, request: Fields) -> Fields:
        if case.asked is not None:
            case.requests += 1
            if case.requests == case.pause_before:
                expire()

        response = etcd.call(operation, request)
        case.responses += 1
        if case.responses <= MAX_RESPONSES:
            harness.progress()  # a real etcd can be slow
        if operation == "lease/grant":
            case.leases.append(int(response["ID"]))
        return response


def cannot_simulate(what: str) -> NoReturn:
    harness.end(CANNOT_SIMULATE, f"cannot simulate: {what}")


def let_rival_take(case: Case) -> None:
    if not etcd.txn(when=[Compare(LOCK, created=0)], then=[Put(LOCK, case.rival_name, etcd.grant(RIVAL_TTL))]):
        case.fail("the lock has outlasted its lease")
    case.rival = etcd.get(LOCK)


def expire() -> None:
    """Does what happens during a long pause."""
    for lease in case.leases:
        etcd.revoke(lease)
    let_rival_take(case)


def use_vault(token: int) -> bool:
    lock = etcd.get(LOCK)
    if case.asked is not None:
        case.fail("the owner used the vault after it had been asked to hand over the lock")
    if not lock or lock.value != NAME or lock.created != token:
        case.fail("the contender used the vault without the lock, or with another token")
    if case.began is None or now() > case.progressed:
        case.progressed = now()
        harness.progress()
    case.began = now() if case.began is None else case.began
    if now() > case.began + case.term + LONG_TERM:
        case.fail("the owner does not call must_hand_over any more")
    return True


def must_hand_over() -> bool:
    if case.asked is None and case.began is not None and now() >= case.began + case.term:
        case.asked = now()
    return case.asked is not None


def play(own: Own, next_case: Case, taken: bool = False) -> Key | None:
    """Returns the lock as the contender has left it."""
    global case
    case = next_case
    harness.case(case.story)
    if taken:
        let_rival_take(case)

    with contextlib.suppress(ConnectionError):  # as in the running contender
        own()
    if case.asked is None and not taken:
        case.fail("own returned before the owner was asked to hand over the lock")
    time.sleep(max(0, (case.asked or 0) + MAX_RELEASE - now()))

    lock = etcd.get(LOCK)
    etcd.delete(LOCK)
    if case.rival:
        etcd.revoke(case.rival.lease)
    return lock


def frees(own: Own) -> None:
    term = SHORT_TERM if address else LONG_TERM
    if play(own, Case(f"the owner works for {term} s, and then hands over the lock", term=term)):
        case.fail("the lock still exists after its release, so the next owner has to wait for the TTL")
    if (took := now() - (case.asked or 0)) > 2 * MAX_RELEASE:
        case.fail(f"the release took {took:.1f} s, but must free the lock at once")

    if play(own, Case("another contender gets the lock first"), taken=True) != case.rival:
        case.fail("the contender changed a lock that it never had")


def spares(own: Own) -> None:
    for name, rival in ("contender-9", "another contender"), (NAME, "a new process with the same name"):
        for request in range(1, MAX_REQUESTS + 1):
            story = f"the owner is paused before request {request} of its release, until {rival} has the lock"
            lock = play(own, Case(story, pause_before=request, rival_name=name))
            if not case.rival:
                break  # the release has fewer requests
            if lock != case.rival:
                case.fail(f"the release {'changed' if lock else 'deleted'} the next owner's lock")


def both(own: Own) -> None:
    frees(own)
    spares(own)


def serve(own: Own) -> None:
    check(own)
    harness.succeed()


def report(failure: threading.ExceptHookArgs) -> None:
    with harness.reporting():
        if failure.exc_value:
            raise failure.exc_value


check = harness.choose(frees, spares, both)
case = Case("lock.py starts")
threading.excepthook = report

# The harness adds the skipped time to these clocks. They stand still, so that a busy machine changes no verdict.
vars(virtual_time).update(_real_clock=lambda: 0.0)
vars(time).update(monotonic=lambda: 1000.0)
harness.watch(PROGRAM)

address = os.environ.get("ETCD")
etcd = Etcd(address, namespace=f"check-{uuid.uuid4()}/") if address else SimulatedEtcd(cannot_simulate)
watched = WatchedEtcd(namespace=etcd.namespace)
vars(watched).update(stream=etcd.stream)
vars(contender).update(etcd=watched, use_vault=use_vault, must_hand_over=must_hand_over, serve=serve)

harness.run()
harness.fail(f"{PROGRAM.name} ended without calling serve")

"""Checks owner.py against a simulated etcd and vault, in virtual time. The running lab notices nothing of it."""

import math
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from typing import NoReturn

import contender  # only in the lab: ddsctl lab exec etcd-leases contender-1 python3 /app/check.py
import harness
import plumbing
import virtual_time
from virtual_time import now

PROGRAM = Path(__file__).with_name("owner.py")
CANNOT_SIMULATE = 77

# All times are in seconds.
MIN_TTL, MAX_TTL = 2, 9
MIN_MARGIN, MAX_MARGIN = 0.5, 1.0  # what is left of its lease when an owner stops
OUTAGE = 3
FAST = 0.002  # a request without a delay
SLOW = 0.9  # a response that is just in time
ROUND = 0.25  # more than an owner needs to get from one use to the next
ROUNDING = 0.001

Own = Callable[[], None]


@dataclass
class Case:
    """One call of own. Requests reach etcd at once, and only responses are slow: that is the worst for an owner."""

    story: str
    renewals: float = math.inf  # how many succeed before the outage, which starts just before the next one
    outage: float = math.inf
    failure_takes: float = contender.TIMEOUT
    response_takes: float = FAST
    last_response_takes: float | None = None  # for the last renewal before the outage
    use_takes: float = FAST
    revoked: bool = False  # the lease is revoked instead of the outage
    set_back: float = 0  # by how much the time of day jumps when the outage starts
    taken: bool = False  # another contender gets the lock

    ttl: int = 0
    locked: bool = False
    end: float = 0  # of the lease in etcd
    known_end: float = 0  # according to the responses that the owner has got
    renewed: int = 0
    outage_from: float = math.inf
    told_at: float = math.inf  # that the lease is gone
    uses: list[tuple[float, float]] = field(default_factory=list)  # when each began, and what was left of the lease
    returned: bool = False
    over: bool = False  # the lock was handed over

    def grant(self, ttl: int) -> None:
        harness.require(isinstance(ttl, int) and ttl >= MIN_TTL, f"the TTL must be {MIN_TTL} or more whole seconds")
        harness.require(
            ttl <= MAX_TTL,
            f"with a TTL of {ttl} s, the vault can be unused for {ttl} s after a crash: keep it below {MAX_TTL + 1} s",
        )
        if self.ttl:
            cannot_simulate("a second lease in one call of own")
        self.ttl = ttl
        self.extend(self.response_takes)

    def lock(self) -> bool:
        is_free, has_lease = not (self.taken or self.locked), now() < self.end
        time.sleep(self.response_takes)
        if not is_free:
            self.end = 0  # a contender that loses the race revokes its lease
            return False
        if not has_lease:
            raise ConnectionError("etcd does not know the lease")
        self.locked = True
        return True

    def extend(self, response_takes: float) -> None:
        self.end = end = now() + self.ttl
        time.sleep(response_takes)
        self.known_end = end

    def keep_alive(self) -> bool:
        if self.over:
            time.sleep(FAST)
            return False
        if self.renewed >= self.renewals:
            self.outage_from = min(self.outage_from, now())
        failing = self.outage_from <= now() < self.outage_from + self.outage
        if failing and not self.revoked:
            time.sleep(self.failure_takes)
            raise ConnectionError("etcd does not respond")
        if failing or now() >= self.end:
            time.sleep(FAST)
            self.told_at = min(self.told_at, now())
            return False

        self.renewed += 1
        is_last = self.renewed == self.renewals
        self.extend(self.last_response_takes if is_last and self.last_response_takes else self.response_takes)
        return True

    def use_vault(self) -> None:
        if self.over:
            time.sleep(FAST)
            return
        if not self.locked:
            self.fail("the contender used the vault without the lock")
        harness.progress()
        self.uses.append((now(), self.end - now()))
        time.sleep(self.use_takes)

    def fail(self, mistake: str) -> None:
        harness.fail(f"{mistake}\nthe case: {self.story}")


cases: list[Case] = []  # a lease's ID is the number of its case


def cannot_simulate(what: str) -> NoReturn:
    harness.end(CANNOT_SIMULATE, f"cannot simulate: {what}")


def grant(ttl: int) -> int:
    cases[-1].grant(ttl)
    return len(cases)


def lock(lease: int) -> bool:
    return cases[lease - 1].lock()


def keep_alive(lease: int) -> bool:
    return cases[lease - 1].keep_alive()


def time_of_day() -> float:
    return 1_800_000_000 - sum(case.set_back for case in cases if now() >= case.outage_from)


def duration(seconds: float) -> str:
    return f"{seconds * 1000:.0f} ms" if seconds < 1 else f"{seconds:.1f} s"


def play(own: Own, case: Case) -> Case:
    """Lets own run for several leases. If it is still the owner then, its lease is revoked as for a handover."""

    def run() -> None:
        with harness.reporting():
            own()
        case.returned = not case.over

    cases.append(case)
    harness.case(case.story)
    thread = threading.Thread(target=run, daemon=True)
    thread.start()
    thread.join(MIN_TTL)
    thread.join(3 * (case.ttl or MAX_TTL))
    if thread.is_alive() and not case.uses:
        harness.fail_blocked()
    if not case.uses and not case.taken:
        case.fail("own returned without having used the vault")

    if case.returned:
        time.sleep(2 * case.ttl + contender.TIMEOUT)
        if case.end > now():
            case.fail("the lease is still being renewed after the owner has stopped, so nobody can take over")

    case.over = True
    thread.join(2 * case.ttl)
    if thread.is_alive():
        case.fail("own has not returned, although etcd no longer knows its lease")
    return case


def require_margin(case: Case) -> None:
    left = min(left for _, left in case.uses)
    if left < 0:
        case.fail(f"the owner still used the vault {duration(-left)} after its lease had ended")
    if left < MIN_MARGIN - ROUNDING:
        case.fail(f"the owner used the vault {duration(left)} before its lease ended, but must stop 500 ms before")


def require_work(case: Case) -> None:
    left = case.known_end - case.uses[-1][0] - case.use_takes
    if left > MAX_MARGIN + ROUND:
        case.fail(f"the owner stopped with {duration(left)} of its lease left, but must work until the last second")


def require_third(case: Case) -> None:
    interval = (case.uses[-1][0] - case.uses[0][0]) / max(case.renewed - 1, 1)
    if interval < 0.9 * case.ttl / 3:
        case.fail(f"the owner renews its lease every {duration(interval)}, but should wait for a third of the TTL")


def silences() -> list[Case]:
    cut = "the owner is cut off from etcd"
    return [
        Case(f"{cut} after two renewals", renewals=2),
        Case(f"{cut} before its first renewal", renewals=0),
        Case("etcd is down, and each renewal fails at once", renewals=2, failure_takes=FAST),
        Case("each renewal fails after 900 ms", renewals=2, failure_takes=SLOW),
        Case(f"the response to a renewal takes 900 ms, and then {cut}", renewals=2, last_response_takes=SLOW),
        Case(f"the responses to grant and lock take 600 ms each, and then {cut}", renewals=0, response_takes=0.6),
        Case(f"each use of the vault takes 300 ms, and {cut}", renewals=2, use_takes=0.3),
        Case(f"{cut}, and its time of day is set back by a minute", renewals=2, set_back=60),
    ]


def stops(own: Own) -> str:
    for case in silences():
        require_margin(play(own, case))
        if not case.returned:
            case.fail("own has not returned, so the contender still believes that it is the owner")

    case = play(own, Case("the lease is revoked, and keep_alive returns False", renewals=2, revoked=True))
    if (late := case.uses[-1][0] - case.told_at) > ROUND:
        case.fail(f"the owner still used the vault {duration(late)} after etcd had said that the lease is gone")

    story = "etcd returns 300 ms before the end of the lease"
    require_margin(play(own, Case(story, renewals=2, outage=case.ttl * 2 / 3 - 0.3, failure_takes=FAST)))
    play(own, Case("another contender gets the lock first", taken=True))
    return "no mistake found"


def works(own: Own) -> str:
    for case in (
        Case("nothing fails"),
        Case("each response of etcd takes 300 ms", response_takes=0.3),
        Case("renewals fail for 300 ms, and then succeed again", renewals=2, outage=0.3, failure_takes=FAST),
    ):
        play(own, case)
        if case.returned:
            require_work(case)
            case.fail("the owner did not renew its lease in time, although etcd was responding")
        require_third(case)

    for case in silences():
        require_work(play(own, case))
    return "no mistake found"


def outlasts(own: Own) -> str:
    """Finds the longest outage that the owner survives, in tenths of a second."""
    survived, fatal = 0, 10 * MAX_TTL
    while fatal - survived > 1:
        tenths = (survived + fatal) // 2
        case = play(own, Case(f"an outage of {tenths / 10} s", renewals=2, outage=tenths / 10 - ROUNDING))
        survived, fatal = (survived, tenths) if case.returned else (tenths, fatal)

    found = f"with a TTL of {cases[-1].ttl} s, the owner survives an outage of {survived * 100} ms"
    harness.case()
    harness.require(survived > 10 * OUTAGE, f"{found} that starts just before a renewal, but needs more than 3000 ms")
    return found


def send_directly(operation: str, _request: object) -> NoReturn:
    cannot_simulate(f"etcd's {operation} without grant, lock or keep_alive")


def report(failure: threading.ExceptHookArgs) -> None:
    with harness.reporting():
        if failure.exc_value:
            raise failure.exc_value


def main() -> None:
    check = harness.choose(stops, works, outlasts)
    vars(plumbing).update(grant=grant, lock=lock, keep_alive=keep_alive, use_vault=lambda: cases[-1].use_vault())
    vars(plumbing).update(serve=lambda own: harness.succeed(check(own)))
    vars(contender.etcd).update(call=send_directly, stream=send_directly)
    threading.excepthook = report

    # The harness adds the skipped time to these clocks. They stand still, so that a busy machine changes no verdict.
    vars(virtual_time).update(_real_clock=lambda: 0.0)
    vars(time).update(monotonic=lambda: 1000.0, perf_counter=lambda: 1000.0, time=time_of_day)

    harness.watch(PROGRAM)
    harness.run()
    harness.fail(f"{PROGRAM.name} ended without calling serve")


if __name__ == "__main__":
    main()

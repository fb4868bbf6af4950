"""The rules of the contract, over everything that happens in a stage."""

import math
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import NoReturn

from contract import DEADLY, SLACK, always, lateness, on_time, stage, unclear
from scripted import Arrival, Delays, Neighbour, Plan
from tester import Call, difference, expect, fail, require, rule

THRESHOLD = 5  # failures in a row
PAUSE = 2  # seconds, like all that follow
TIMEOUT = 1
AT_ONCE = 0.3
RECOVERY = 3  # after an outage
EARLY = 0.05  # by which a timer may be early
COUNTING = 0.015  # by which a result may count after its response

service = Neighbour("payments", caller="ambassador")
plans: dict[str, Plan] = {}  # by the body of the payment


@dataclass(eq=False)
class Payment:
    made: Call
    arrivals: list[Arrival]

    @property
    def refused(self) -> bool:
        return self.made.status == 503 and not self.arrivals

    @property
    def failed(self) -> bool:
        return self.made.status >= 500

    @property
    def relayed(self) -> bool:
        return any((a.status, a.body) == (self.made.status, self.made.body) for a in self.arrivals)

    @property
    def decided_by(self) -> float:
        """The latest time at which the breaker let it through or refused it."""
        return min([self.made.end, *(a.start for a in self.arrivals)])

    @property
    def counted_from(self) -> float:
        """The earliest time at which the breaker knew its result."""
        if self.relayed:
            return min(self.arrivals[0].end, self.made.end)
        return min(self.made.start + (TIMEOUT - EARLY) * (self.made.status == 504), self.made.end)

    @property
    def disturbed(self) -> bool:
        """Whether a fault can have kept it from payments, or changed the response."""
        faults = stage.faults_on("ambassador->payments", self.made.start - RECOVERY, self.made.end)
        return any(f.kind != "request" or f.ended > self.made.start for f in faults)


known: dict[str, Payment] = {}  # the states of the breaker refer to these from one verdict to the next


def payments() -> list[Payment]:
    """Returns the payments that have ended, except those that a dead program could not answer."""
    service.catch_up()
    ended = stage.to("ambassador")
    alive = (made for made in ended if made.status or not stage.faults_on(made.to, made.start, made.end))
    return [known.setdefault(made.sent, Payment(made, plans[made.sent].arrivals)) for made in alive]


@always(1)
def once_and_unchanged() -> None:
    for p in payments():
        why = f"one payment reached payments {len(p.arrivals)} times, so the buyer could pay more than once"
        require(len(p.arrivals) <= 1, why, p.made, *p.arrivals)
        why = f"the shop got a {p.made.status}, but its payment never reached payments with an unchanged body"
        require(p.arrivals or p.failed or p.made.error, why, p.made)


@always(8)
def responses() -> None:
    for p in payments():
        made = p.made
        require(made.status, f"a payment got no answer: {made.error}", *p.arrivals, made)
        if p.relayed and not p.disturbed:
            why = f"the ambassador waited for {made.seconds:.1f} s for payments, instead of 1 s"
            on_time(not stage.late(p.arrivals[0].start, p.arrivals[0].end, TIMEOUT), why, *p.arrivals, made)
        if p.refused or p.relayed:
            continue
        if made.status == 504:
            why = f"the ambassador answered with its own 504 after only {made.seconds:.2f} s"
            require(made.seconds > TIMEOUT - EARLY, why, *p.arrivals, made)
        if p.disturbed and made.status in (502, 504):
            continue
        answer = plans[made.sent].answers[0]
        if made.status == 504 and answer.delay + AT_ONCE + SLACK > TIMEOUT:
            continue
        why = f"payments works, but a payment never reached it, and the shop got {made.response}"
        with lateness(made.status == 504):
            require(p.arrivals or p.disturbed, why, made)
            wanted = {"hang": 504, "close": 502}.get(answer.flaw, answer.status) if p.arrivals else 502
            expect(made, wanted, before=p.arrivals)
        why = f"the shop got another body than the one that payments has sent: {difference(made.body, answer.body)}"
        require(answer.flaw, why, *p.arrivals, made)


@always(8)
def nothing_waits() -> None:
    forwards, answers = Delays(), Delays()
    for p in payments():
        made = p.made
        if stage.cold(made.to, made.start, made.end):
            continue
        if p.refused:
            limit = AT_ONCE
        elif p.disturbed or not p.arrivals:
            limit = RECOVERY
        else:
            arrival = p.arrivals[0]
            waited = arrival.start - made.start
            if stage.late(made.start, arrival.start, AT_ONCE):
                forwards.add(f"a payment waited for {waited:.1f} s before it was forwarded", made, arrival)
            limit = waited + AT_ONCE + (TIMEOUT if made.status == 504 else arrival.seconds)
        if stage.late(made.start, made.end, limit):
            answers.add(f"the shop waited for {made.seconds:.1f} s for its {made.status}", made, *p.arrivals)


@dataclass(frozen=True)
class Breaker:
    """A state in which a correct breaker can be. There are several, since concurrent payments count in any order."""

    failures: int = 0
    opener: Payment | None = None  # whose failure has started the pause; None while it is closed
    probe: Payment | None = None
    undecided: frozenset[Payment] = frozenset()
    uncounted: frozenset[Payment] = frozenset()

    def explains(self, p: Payment) -> bool:
        """Reports whether the breaker can treat a payment as the program did, and stay as it is."""
        if not self.opener:
            return not p.refused
        return p.refused and bool(self.probe or not stage.late(self.opener.made.end, p.made.start, PAUSE))

    def count(self, p: Payment) -> "Breaker":
        after = replace(self, uncounted=self.uncounted - {p})
        if self.opener and p is not self.probe:
            return after
        failures = self.failures + 1 if p.failed else 0
        return replace(after, failures=failures, opener=p if failures >= THRESHOLD else None, probe=None)

    def steps(self, now: float) -> Iterator["Breaker"]:
        if explained := set(filter(self.explains, self.undecided)):
            yield replace(self, undecided=self.undecided - explained)
            return
        if self.opener and not self.probe and now > self.opener.counted_from + PAUSE - EARLY:
            yield from (replace(self, probe=p, undecided=self.undecided - {p}) for p in self.undecided if not p.refused)
        # Of equal results, it is enough to try the one that must count first.
        ready = sorted((p for p in self.uncounted - self.undecided if p.counted_from <= now), key=lambda p: -p.made.end)
        yield from map(self.count, {(p.failed, p is self.probe): p for p in ready}.values())


def reachable(states: set[Breaker], now: float) -> set[Breaker]:
    new = states
    while new := {after for state in new for after in state.steps(now)} - states:
        states = states | new
    return states


@unclear()
def blame(states: set[Breaker], p: Payment, history: list[Payment]) -> NoReturn:
    state = min(states, key=lambda state: (len(state.uncounted), len(state.undecided), -state.failures))
    before = sorted((old for old in history if old.made.end < p.decided_by), key=lambda old: old.made.end)
    results = [old.made for old in before if not old.refused]
    if not state.opener:
        shown = results[-state.failures - 1 :]
        after_probe = shown and any(old.refused and old.made.end > shown[0].start - AT_ONCE for old in before)
        after_4xx = shown and 400 <= shown[0].status < 500
        with rule(2 if after_4xx else 6 if after_probe else 3):
            why = f"the breaker refused a payment, although the number of failures in a row was {state.failures}"
            fail(f"{why}, not {THRESHOLD}", *shown, p.made)
    opener, reopened = state.opener.made, state.failures > THRESHOLD
    if state.probe:
        with rule(5):
            fail("a second payment went through before the probe had ended", opener, state.probe.made, p.made)
    late = [made for made in results if made.end > opener.end][-1:]
    cause = "a probe had failed" if reopened else f"{THRESHOLD} failures in a row"
    when = f"{max(p.made.start - opener.end, 0):.1f} s after {cause}"
    if p.refused:
        with rule(7 if reopened else 4 if late else 5), lateness():
            fail(f"the breaker still lets no payment through, {when}", opener, *late, p.made)
    if reopened or late or any(old.refused and old.made.end > opener.end for old in before):
        with rule(7 if reopened else 4):
            fail(f"a payment went through only {when}", opener, *late, p.made)
    fail(f"a payment went through only {when}", *results[-THRESHOLD:], p.made)


class Run:
    """Follows one run of the program. It continues where the previous verdict has ended."""

    def __init__(self) -> None:
        self.states = {Breaker()}
        self.judged_until = 0.0

    def follow(self, history: list[Payment], until: float) -> None:
        events = [(p.made.start, "sent", p) for p in history] + [(p.decided_by, "decided", p) for p in history]
        events += [(p.made.end + COUNTING, "counted", p) for p in history]
        for now, event, p in sorted((e for e in events if self.judged_until < e[0] < until), key=lambda e: e[0]):
            states = reachable(self.states, now)
            if event == "sent":
                result = set() if p.refused else {p}
                left = {replace(s, undecided=s.undecided | {p}, uncounted=s.uncounted | result) for s in states}
            else:
                left = {s for s in states if p not in (s.undecided if event == "decided" else s.uncounted)}
            if not left:
                blame(states, p, history)
            self.states, self.judged_until = left, now


runs: dict[float, Run] = {}  # by their start


@always(3)
def a_breaker_explains_it() -> None:
    """Checks the rules 2 to 7."""
    unfinished = [made.start for made in stage.calls if made.open or made.end > stage.now]
    deaths = stage.faults_on("ambassador", stage.began, stage.now, *DEADLY)
    starts, ends = [stage.began, *(f.healing for f in deaths)], [*(f.began for f in deaths), math.inf]
    history = payments()
    for start, end in zip(starts, ends, strict=True):
        cut_off = [made.start for made in stage.calls if made.start < end < made.end]
        own = [p for p in history if start < p.made.end < end]
        runs.setdefault(start, Run()).follow(own, min(stage.now - COUNTING, end, *unfinished, *cut_off))

"""The rules of the contract, over everything that happens in a stage."""

import math
from bisect import bisect_left, bisect_right
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise

from contract import DEADLY, always, lateness, on_time, stage
from scripted import CLOSE, Arrival, Delays, Neighbour
from tester import Call, difference, expect, fail, require, rule

MAX_ATTEMPTS = 4
MAX_BUDGET = 100
EARNED = 0.1  # by a request
LIMITS = [0.2, 0.4, 0.8]  # of the pauses; in seconds, like all that follow
TIMEOUT = 1
AT_ONCE = 0.3
RECOVERY = 3  # after an outage
LONGEST = 10  # for a request during an outage
EARLY = 0.05  # by which a timer may be early
TURN = 0.003  # for which each other request of a crowd may occupy the processor

stock = Neighbour("stock", caller="shop")


def valid(attempt: Call) -> bool:
    return 0 < attempt.status < 500


@dataclass
class Visit:
    """The request of a user, and the attempts that stock has seen for it."""

    request: Call
    attempts: list[Arrival]
    crowd: int  # requests that were sent together

    @property
    def calls(self) -> list[Call]:
        return [self.request, *self.attempts[: MAX_ATTEMPTS + 1]]

    @property
    def pauses(self) -> list[float]:
        return [retry.start - failed.end for failed, retry in pairwise(self.attempts)]

    @property
    def retries(self) -> list[tuple[Arrival, Arrival]]:
        """The retries that cannot be the work of an HTTP library, each with the attempt before it."""
        if self.has_met("request", "reset", *DEADLY):  # these close connections too
            return []
        return [(failed, retry) for failed, retry in pairwise(self.attempts) if failed.answer != CLOSE]

    def has_met(self, *kinds: str) -> bool:
        faults = stage.faults_on("shop->stock", self.request.start - RECOVERY, self.request.end, *kinds)
        return any(f.kind != "request" or f.ended > self.request.start for f in faults)

    @cached_property
    def clear(self) -> bool:
        """Whether no fault has come between the shop and stock."""
        return not self.has_met()

    @cached_property
    def counted(self) -> bool:
        """Whether stock has seen all attempts: there was no fault, and no gap in which one could time out."""
        ends = [self.request.start, *map(self.over_by, self.attempts)]
        starts = [*(attempt.start for attempt in self.attempts), self.request.end]
        return self.clear and all(start - end < TIMEOUT - EARLY for end, start in zip(ends, starts, strict=True))

    def late(self, start: float, end: float, limit: float) -> bool:
        return stage.late(start, end, limit + TURN * self.crowd)

    def over_by(self, attempt: Arrival) -> float:
        """Returns when an attempt has ended at the latest."""
        answered = attempt.status >= 500 or attempt.answer.flaw == "close"
        passed_on = attempt is self.attempts[-1] and valid(self.request)
        return attempt.end if answered or passed_on else attempt.start + TIMEOUT


visited: list[Visit] = []


def clear_visits() -> list[Visit]:
    return [v for v in visited if v.clear and v.attempts]


@always(8)
def responses() -> None:
    delays = Delays()
    for v in list(visited):
        made = v.request
        if stage.faults_on("shop", made.start, made.end):
            continue
        if not valid(made):
            expect(
                made, next((a.status for a in v.attempts if valid(a) and made.status != 503), 503), before=v.attempts
            )
        with rule(1):
            why = f"the shop answered {made.request} with {made.status} without asking stock for this path"
            require(v.attempts or not v.clear and made.status == 503, why, made)
        bodies = [a.body for a in v.attempts if a.status == made.status]
        if made.status != 503 and made.body not in bodies:
            detail = f": {difference(made.body, bodies[-1])}" if bodies else ""
            fail(f"the user got another status or body than stock has sent{detail}", *v.calls)
        on_time(not v.late(made.start, made.end, LONGEST), f"a user waited for {made.seconds:.1f} s", *v.calls)
        if v.clear and v.late(over := v.over_by(v.attempts[-1]), made.end, AT_ONCE):
            delays.add(
                f"the user got the response only {made.end - over:.1f} s after the last attempt was over", *v.calls
            )


@always(1)
def first_attempt_at_once() -> None:
    delays = Delays()
    for v in clear_visits():
        if v.late(v.request.start, v.attempts[0].start, AT_ONCE):
            delays.add(
                f"a request waited for {v.attempts[0].start - v.request.start:.1f} s for its first attempt", *v.calls
            )


@always(2)
def only_failures_fail() -> None:
    for v in clear_visits():
        last = v.attempts[-1]
        why = f"the shop waited for {last.seconds:.1f} s for the response to an attempt"
        on_time(not valid(v.request) or not v.late(last.start, last.end, TIMEOUT), why, *v.calls)
        next_steps = [a.start for a in v.attempts[1:]] + [v.request.end] * (v.request.status == 503)
        earliest = v.request.start  # at which the attempt has begun
        for attempt, left in zip(v.attempts, next_steps, strict=False):
            if attempt.answer.flaw == "hang" or not attempt.answer.flaw and attempt.answer.status < 500:
                why = f"the shop abandoned an attempt after only {left - attempt.start:.1f} s"
                if valid(attempt) and not attempt.answer.delay:
                    why = f"the shop treated a {attempt.status} as a failure, although it is a valid response"
                earliest += TIMEOUT - EARLY
                require(left > earliest, why, *v.calls)
            elif attempt.answer != CLOSE:
                earliest = min(attempt.end, earliest + TIMEOUT - EARLY)


@always(3)
def four_attempts() -> None:
    for v in list(visited):
        require(len(v.retries) < MAX_ATTEMPTS, f"the shop made {len(v.attempts)} attempts for one request", *v.calls)


@dataclass
class Pause:
    visit: Visit
    number: int  # from 0
    share: float  # of its limit; a busy machine can only increase it


def pauses() -> Iterator[Pause]:
    for v in clear_visits():
        for number, (failed, retry) in enumerate(pairwise(v.attempts[:MAX_ATTEMPTS])):
            if failed.answer == CLOSE:
                break
            if failed.status >= 500 or failed.answer.flaw == "close":
                yield Pause(v, number, (retry.start - failed.end) / LIMITS[number])
            elif number == 0:
                yield Pause(v, number, (retry.start - v.request.start - TIMEOUT) / LIMITS[number])


def no_accident(hits: int, total: int, chance: float) -> bool:
    """Reports whether so many hits happen less than once in ten million times, by the Chernoff bound."""
    if total < 10 or hits <= chance * total:
        return False
    sides = (hits, chance), (total - hits, 1 - chance)
    return sum(count * math.log(count / total / p) for count, p in sides if count) > math.log(1e7)


@always(4)
def pauses_fit_their_limits() -> None:
    delays = Delays()
    for v in clear_visits():
        way = v.attempts[0].start - v.request.start  # a retry may need as long to reach stock
        for (failed, retry), limit in zip(pairwise(v.attempts), LIMITS, strict=False):
            if v.late(v.over_by(failed), retry.start, limit + 2 * way):
                why = f"a retry came {retry.start - v.over_by(failed):.1f} s after the attempt before it had failed"
                delays.add(f"{why}, but the limit of this pause is {limit} s", v.request, failed, retry)
    groups: dict[str, list[Pause]] = {}
    for p in pauses():
        cause = {"": "an error", "hang": "a timeout", "close": "a broken connection"}
        for name in f"before retry {p.number + 1}", "after " + cause[p.visit.attempts[p.number].answer.flaw]:
            groups.setdefault(name, []).append(p)
    for name, group in groups.items():
        for share in 0.1, 0.3, 0.53, 0.77, 0.8, 0.85:
            short = [p for p in group if p.share < share]
            if no_accident(len(short), len(group), share):
                why = f"{len(short)} of {len(group)} pauses {name} were shorter than {share:.0%} of their limit"
                fail(why, *short[-1].visit.calls)


@always(5)
@lateness()  # a wait for a processor ends many pauses together
def pauses_are_random() -> None:
    seen = list(pauses())
    for number, limit in enumerate(LIMITS):
        group = sorted((p for p in seen if p.number == number), key=lambda p: p.share)
        shares = [p.share for p in group]
        for first, p in enumerate(group):
            # At most 30% are expected here. With the margin, the one crowd of the stage before jitter proves nothing.
            alike = bisect_right(shares, p.share + 0.15) - first
            if no_accident(alike, len(group), 0.55):
                why = f"{alike} of {len(group)} pauses before retry {number + 1} took about {p.share * limit:.2f} s"
                fail(why, *p.visit.calls)
    pairs = [(a, b) for a, b in pairwise(seen) if a.visit is b.visit and a.number == 1]
    doubled = [b for a, b in pairs if abs(a.share - b.share) < 0.03]
    if no_accident(len(doubled), len(pairs), 0.55):
        why = f"in {len(doubled)} of {len(pairs)} requests, the third pause was not random, but twice the second"
        fail(why, *doubled[-1].visit.calls)


class Count:
    """Counts events up to a moment. Of each, only a period is known in which it has happened."""

    def __init__(self, periods: list[tuple[float, float]]) -> None:
        self.starts = sorted(start for start, _ in periods)
        self.ends = sorted(end for _, end in periods)

    def most(self, moment: float) -> int:
        return bisect_right(self.starts, moment)

    def least(self, moment: float) -> int:
        return bisect_left(self.ends, moment)


def arrivals(visits: list[Visit]) -> Count:
    return Count(
        [(v.request.start, v.attempts[0].start if v.counted and v.attempts else v.request.end) for v in visits]
    )


def gave_up_early(v: Visit) -> bool:
    return v.counted and v.request.status == 503 and 0 < len(v.attempts) < MAX_ATTEMPTS


def runs() -> Iterator[tuple[list[Visit], float]]:
    """Yields the visits of each run of the program, and the time up to which none is missing."""
    visits = list(visited)
    known = {id(v.request) for v in visits}
    until = min([stage.now, *(made.start for made in stage.calls if made.to == "shop" and id(made) not in known)])
    deaths = stage.faults_on("shop", stage.began, stage.now, *DEADLY)
    starts, ends = [stage.began, *(f.healing for f in deaths)], [*(f.began for f in deaths), until]
    for start, end in zip(starts, ends, strict=True):
        own = (v for v in visits if v.request.end > start and v.request.start < end)
        yield [v for v in own if v.request.status or v.request.end > end], min(end, until)


@always(7)
def the_budget_is_used() -> None:
    """Follows the least that can be left, which is base + earned - spent. The cap lowers the base."""
    for number, (visits, until) in enumerate(runs()):
        periods = [(a.start, b.start) for v in visits if v.counted for a, b in pairwise(v.attempts)]
        periods += [(v.request.start, v.request.end) for v in visits if not v.counted] * (MAX_ATTEMPTS - 1)
        earned, spent = arrivals(visits), Count(periods)
        base = MAX_BUDGET - (0.0 if number else 12)  # a cold program may have retried during the warm-up
        events = [(v.request.start, v) for v in visits] + [(v.request.end, v) for v in visits]
        for now, v in sorted((e for e in events if e[0] < until), key=lambda e: e[0]):
            balance = EARNED * earned.most(now) - spent.least(now)
            base = min(max(base, -balance), MAX_BUDGET - balance)
            if now == v.request.end and gave_up_early(v):
                left = base + EARNED * earned.least(v.attempts[-1].start) - spent.most(now)
                why = f"the shop gave up after attempt {len(v.attempts)}, although its budget was at least {left:.1f}"
                with rule(3 if left > MAX_BUDGET / 2 else 7):
                    require(left < 1 + 1.5 * EARNED, why, *v.calls)


@always(6)
def the_budget_is_kept() -> None:
    """Follows the most that can be left. A request that gives up early shows that this is less than 1."""
    for visits, until in runs():
        retries = [(v, failed, retry) for v in visits if v.counted for failed, retry in v.retries]
        earned, spent = arrivals(visits), Count([(failed.start, retry.start) for _, failed, retry in retries])
        base = float(MAX_BUDGET)
        events = [(retry.start, v) for v, _, retry in retries] + [(v.request.end, v) for v in visits]
        for now, v in sorted((e for e in events if e[0] < until), key=lambda e: e[0]):
            base = min(base, MAX_BUDGET - EARNED * earned.least(now) + spent.most(now))
            if now != v.request.end:
                left = base + EARNED * earned.most(now) - spent.least(now)
                why = f"the shop made a retry, although its budget was at most {max(left, 0):.1f}"
                require(left > 1 - 2.5 * EARNED, why, *v.calls)
            elif gave_up_early(v):
                base = min(base, 1 - EARNED * earned.least(v.attempts[-1].start) + spent.most(now))

"""The rules of the contract, over everything that happens in a stage."""

import itertools
import json
import math
from collections.abc import Iterator
from dataclasses import dataclass, replace

from contract import COLD, SLACK, always, lateness, stage, unclear
from ledger import Ledger, Record
from outages import Outage, deaths, excused, failures, hangs, missed, period, restarts
from tester import Call, fail, require, rule

SLOWEST = 5  # seconds that mail may need
RECOVERY = 5  # seconds after a failure or a restart
MAX_REPEATED = 10


@dataclass
class Event:
    id: str
    user: str
    number: int
    published: Call

    def __str__(self) -> str:
        return f"event {self.number} of {self.user}"


outbox = Ledger("mailer", "mail", "letters")
stream: list[Event] = []


def letters() -> list[tuple[Event, list[Record]]]:
    stored = outbox.by("event")
    return [(event, stored.get(event.id, [])) for event in stream]


def sending(event: Event, record: Record) -> Call:
    return outbox.storing(record, f"letter for {event}")


def latency(start: float, end: float) -> float:
    """Returns the longest time that mail has needed for a request in a period."""
    periods = ((first, last, float(s["latency"].removesuffix("s"))) for first, last, s in outbox.periods())
    return max((seconds for first, last, seconds in periods if first <= end and start <= last + seconds), default=0)


def outages(hanging: bool = True) -> list[Outage]:
    """Returns the failures and restarts, with or without the single requests that hang."""
    periods = [(start, end + latency(start, end)) for start, end in outbox.failing()]
    periods += [period(f, SLOWEST) for f in failures("mailer", "mail") if hanging or not hangs(f)]
    found = [Outage(start, end, RECOVERY, 2, "mail began to work again") for start, end in periods]
    found += [Outage(f.began, f.ended, 2, 1, "a slow reply of Redis") for f in failures("mailer", "redis")]
    return found + restarts("mailer", RECOVERY + COLD, 4)


def overdue(failed: list[Outage]) -> Iterator[tuple[Event, Outage, Call]]:
    """Yields each event whose letter is late, with the limit and the call that shows it."""
    seen, unseen = outbox.seen_until, outbox.unseen_until()
    previous: dict[str, float] = {}  # when each user's letters so far were sent
    for event, records in letters():
        ready = max(stage.began, event.published.end, previous.get(event.user, 0))
        if event.published.start < unseen:
            previous[event.user] = max([ready, *(record.time for record in records)])
            continue
        previous[event.user] = max(ready, records[0].time if records else math.inf)
        done = records[0].time if records else seen
        limit = Outage(ready, ready, 2, 1, "it was its turn")
        if done > limit.over and (late := missed(limit, done - latency(ready, done), failed)):
            yield event, late, sending(event, records[0]) if records else outbox.showing(f"no letter for {event}")


@always(1)
def letters_are_right() -> None:
    outbox.look()
    for event, records in letters():
        for record in records:
            user, number = record.data.get("user"), record.data.get("number")
            if user != event.user or str(number) != str(event.number):
                why = f"the letter for {event} has the user {user!r} and the number {number!r}"
                fail(why, event.published, sending(event, record))


@always(3)
def one_letter() -> None:
    for event, records in letters():
        for first, second in itertools.pairwise(records):
            why = f"{event} got {len(records)} letters"
            require(first.life != second.life, why, event.published, sending(event, first), sending(event, second))


@always(6)
def in_order() -> None:
    unseen = outbox.unseen_until()
    previous: dict[str, tuple[Event, list[Record]]] = {}
    for event, records in letters():
        older, its = previous.get(event.user, (event, records))
        previous[event.user] = event, records
        if not records or older.published.start < unseen:
            continue
        shown = older.published, sending(event, records[0])
        if not its and stage.faults_on("mailer", older.published.start, records[0].time, "kill"):
            with rule(4):
                fail(f"after its restart, the mailer has skipped {older}", *shown)
        why = f"{event.user} got the letter for event {event.number} before the letter for event {older.number}"
        require(its and its[0].time <= records[0].time, why, *shown)


@always(1)
@lateness()
def letters_are_in_time() -> None:
    for event, limit, shown in overdue(outages()):
        with rule(limit.rule):
            fail(
                f"{event} had no letter for {shown.start - limit.end:.1f} s after {limit.event}", event.published, shown
            )


@always(1)
@lateness()
def a_request_holds_up_one_user() -> None:
    if hanging := sum(map(hangs, failures("mailer", "mail"))):
        held = {event.user: (event.published, shown) for event, _, shown in overdue(outages(hanging=False))}
        if len(held) > hanging:
            fail(f"a request that hangs has held up the letters of {len(held)} users", *held.popitem()[1])


@always(3)
@unclear()
def slow_responses_are_awaited() -> None:
    failed = [o._replace(grace=0) for o in outages()]
    for sent in stage.sent:
        if sent.to != "mail" or sent.error != "unanswered" or not sent.request.startswith("POST"):
            continue
        early = 0.2 < sent.seconds < latency(sent.start, sent.start) - SLACK
        if early and not excused(sent.start, sent.end, failed):
            fail(f"the mailer gave a request up after {sent.seconds:.1f} s, while mail was working on it", sent)


@always(4)
@lateness()  # a mailer that saves its position late repeats more
def old_events_are_left_alone() -> None:
    failed = sorted(outages(), reverse=True)
    counts = [made for made in stage.to("mail") if made.request == "GET /counts" and made.ok]
    for death in deaths("mailer"):
        # Only the restart explains the repetitions, until the next one or until responses get lost.
        others = [(f.began, f.ended) for f in stage.faults if f.params.get("action") == "lose-response"]
        others = [(start, end) for start, end in others + outbox.failing() if end > death.healing]
        until = min([math.inf, *(start for start, _ in others), *(o.start for o in failed if o.start > death.began)])
        during = [made for made in counts if death.active < made.start and made.end < until]
        if not during:
            continue
        confirmed = death.began - 1 - SLACK
        for o in failed:  # a letter from such a time may never have been confirmed
            if o.start < confirmed < o.over:
                confirmed = o.start - 1
        sent = [
            records[0].time if records else math.inf for e, records in letters() if e.published.start < death.active
        ]
        recent = len(sent) - next((i for i, moment in enumerate(sent) if moment > confirmed), len(sent))
        again = json.loads(during[-1].body)["replayed"] - json.loads(during[0].body)["replayed"]
        why = f"after its restart, the mailer asked again for {again} letters, but at most {recent} events were not old"
        require(again <= MAX_REPEATED + recent, why, replace(during[-1], note=f"{again} requests were repeated"))

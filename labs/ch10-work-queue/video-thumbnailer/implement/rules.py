"""The rules of the contract, over everything that happens in a stage."""

import itertools
import math
import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from contract import DEADLY, always, lateness, stage
from outages import Outage, excused, failures, period, restarts, slow_disk
from tester import Call, difference, expect, fail, require, rule, shorten

ASK = "POST /tasks"
LEASE = 2  # seconds
CERTAIN = LEASE - 0.05  # a program may round its times
RECOVERY = 4  # seconds after a failure of the source

films: dict[str, str] = {}  # the data of each item
added: dict[str, Call] = {}
tokens: dict[int, str] = {}  # of each done and renew that has ended, by the call's id


@dataclass
class Lease:
    """An item that was handed out, with the later requests that have its token."""

    item: str
    token: str
    taken: Call
    uses: list[Call] = field(default_factory=list)

    def confirmed(self, action: str) -> list[Call]:
        return [made for made in self.uses if made.ok and action_of(made) == action]


def action_of(made: Call) -> str:
    return made.request.split()[1].rpartition("/")[2]


def killed(start: float, end: float) -> bool:
    return bool(stage.faults_on("queue", start, end, *DEADLY))


def source_failures() -> list[Outage]:
    return [Outage(*period(f, timeout=2), RECOVERY) for f in failures("queue", "source")]


def own_outages() -> list[Outage]:
    return restarts("queue", 3, 6) + slow_disk(7)


@rule(7)
def lease_in(made: Call) -> Lease:
    item, data, token = (made.field(name, str) for name in ("item", "data", "token"))
    require(re.fullmatch(r"[\w.-]+", token, re.ASCII), f"the token {token!r} cannot be part of a path", made)
    require(item in films, f"queue handed out {item!r}, which is not an item of the source", made)
    made.note, made.about = item, [item]
    if data != films[item]:
        fail(f"the worker got wrong data for {item}: {difference(data, films[item])}", made)
    return Lease(item, token, made)


def leases() -> dict[str, list[Lease]]:
    """Returns the leases of each item."""
    by_token: dict[str, Lease] = {}
    by_item: dict[str, list[Lease]] = {}
    for made in stage.to("queue"):
        if made.request == ASK and made.status == 200:
            lease = lease_in(made)
            by_token[lease.token] = lease
            by_item.setdefault(lease.item, []).append(lease)
        elif tokens.get(id(made)) in by_token:
            by_token[tokens[id(made)]].uses.append(made)
    return by_item


def rivals() -> Iterator[tuple[Lease, Lease]]:
    return (pair for own in leases().values() for pair in itertools.permutations(own, 2))


def finishing() -> dict[str, float]:
    """Returns from when each item may be finished."""
    reports = (made for made in stage.calls[::-1] if made.to == "queue" and action_of(made) == "done")
    return {made.request.split()[2].strip("()"): made.start for made in reports if made.status != 409}


@always(7)
def responses() -> None:
    failing, own = source_failures(), own_outages()
    for made in stage.to("queue"):
        if made.error and killed(made.start, made.end):
            continue
        hindered = made.request == ASK and excused(made.start, made.end, failing)
        slow = excused(made.start, made.end, own)  # and so it may run into its own timeouts
        if 0 < made.status < 500 or not (hindered or slow and made.request == ASK):
            expect(made, 200, 204 if made.request == ASK else 409)
        if not slow and stage.late(made.start, made.end, 5 if hindered else 1):
            with lateness():
                fail(f"queue needed {made.seconds:.1f} s to answer {made.request}", made)


@always(5)
def tokens_are_new() -> None:
    seen: dict[str, Lease] = {}
    for lease in itertools.chain(*leases().values()):
        if (first := seen.setdefault(lease.token, lease)) is not lease:
            fail(f"queue has handed out the token {shorten(lease.token)} twice", first.taken, lease.taken)


@always(1)
def finished_for_ever() -> None:
    for old, new in rivals():
        for done in old.confirmed("done"):
            if done.end < new.taken.start:
                with rule(6 if killed(done.start, new.taken.end) else 1):
                    fail(f"{old.item} was handed out again after it was done", old.taken, done, new.taken)


@always(2)
def one_worker() -> None:
    for old, new in rivals():
        first, second = old.taken, new.taken
        start = min(first.start, second.start)
        if first.end <= second.end < start + CERTAIN and not killed(start, second.end):
            why = f"{second.by} got {old.item} only {second.end - first.end:.1f} s after {first.by}"
            fail(why + ", whose lease had not expired", first, second)


@always(4)
def renewals_count() -> None:
    for old, new in rivals():
        for renewal in old.confirmed("renew"):
            other = new.taken
            if renewal.end < other.start < other.end < renewal.start + CERTAIN and not killed(renewal.start, other.end):
                why = f"{other.by} got {old.item} only {other.end - renewal.end:.1f} s after its lease was renewed"
                fail(why, old.taken, renewal, other)


@always(2)
def valid_tokens_work() -> None:
    finished = finishing()
    for lease in itertools.chain(*leases().values()):
        for made in lease.uses:
            if made.status != 409 or finished.get(lease.item, math.inf) < made.end:
                continue
            story = [lease.taken, *[r for r in lease.confirmed("renew") if r.end < made.start][-1:]]
            if made.end < story[-1].start + CERTAIN and not killed(story[-1].start, made.end):
                with rule(2 if len(story) == 1 else 4):
                    fail(f"queue refused the token for {lease.item}, although its lease had not expired", *story, made)


@always(5)
def old_tokens_do_not() -> None:
    for old, new in rivals():
        for made in (made for made in old.uses if made.ok and old.taken.end < new.taken.start):
            if action_of(made) == "done" or new.taken.end < made.start:
                why = f"queue accepted an earlier token for {old.item}, although it has handed the item out again"
                fail(why, old.taken, new.taken, made)
        for one, other in itertools.product(old.confirmed("done"), new.confirmed("done")):
            fail(f"{old.item} was finished with two different tokens", old.taken, new.taken, one, other)
    for lease in itertools.chain(*leases().values()):
        for done, renewal in itertools.product(lease.confirmed("done"), lease.confirmed("renew")):
            require(renewal.start < done.end, f"{lease.item} is finished, but its lease was renewed", done, renewal)


@always(1)
@lateness()
def items_are_waiting() -> None:
    outages = source_failures() + own_outages()
    calls = [made for made in stage.calls if made.to == "queue"]
    # A request with an unknown result may have begun or renewed the lease of any item.
    known_until = min([stage.now, *(made.start for made in calls if made.open or made.end > stage.now - 0.1)])
    outages += [Outage(made.start, made.end, LEASE + 1) for made in calls if made.error or made.status >= 500]
    empty = [m for m in calls if m.status == 204 and m.end < known_until and not excused(m.start, m.end, outages)]
    held, finished = leases(), finishing()
    for item, order in list(added.items()):
        claims = [made for lease in held.get(item, []) for made in (lease.taken, *lease.confirmed("renew"))]
        first, last = order.end + 1, finished.get(item, math.inf)
        for made in (made for made in empty if first < made.start and made.end < last):
            since = max((c for c in claims if c.start < made.end), key=lambda c: c.end, default=order)
            if stage.late(since.end, made.start, 1 if since is order else LEASE + 1):
                what = "it was added" if since is order else "its last lease began"
                with rule(6 if killed(since.start, made.end) else 1 if since is order else 3):
                    fail(f"{item} is not waiting, {made.start - since.end:.1f} s after {what}", since, made)

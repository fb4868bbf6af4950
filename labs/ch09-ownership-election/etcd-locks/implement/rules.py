"""The rules of the contract, over everything that happens in a stage."""

import base64
import itertools
import json
from bisect import bisect
from dataclasses import dataclass

from contract import DEADLY, SLACK, always, lateness, on_time, stage, unclear
from tester import Call, expect, fail, require

CONTENDERS = ["a", "b", "c"]
LOOK = "get locks/vault"  # the label of the tester's calls to etcd
LEASE = 2  # seconds
FREE_WITHIN = 4

not_yet: set[int] = set()  # the rules that only a later stage introduces


def owner_in(look: Call) -> str:
    found = json.loads(look.body).get("kvs", [{}])
    return base64.b64decode(found[0].get("value", "")).decode(errors="replace")


def looks() -> list[tuple[Call, str]]:
    return [(look, owner_in(look)) for look in stage.to("etcd") if look.request == LOOK and look.ok]


def last_trouble(moment: float) -> float:
    """Returns when etcd last failed the tester, or was slow. It needs some time to start after a fault has ended."""
    seen = (made for made in reversed(stage.calls) if made.request == LOOK and made.start < moment)
    ends = ((made, end_of(made)) for made in seen)
    return next((end for made, end in ends if end - made.start > 0.5 or not made.ok and not made.open), 0)


def requests(path: str) -> list[Call]:
    return [made for made in stage.calls if made.request == "POST " + path]


def end_of(made: Call) -> float:
    return stage.now if made.open else made.end


@dataclass
class Tenure:
    """The time in which an application believes that it owns the lock."""

    grant: Call
    release: Call | None

    @property
    def name(self) -> str:
        return self.grant.to

    def certain_until(self) -> float:
        """Returns when it was released, or when a fault has first allowed the lease to expire."""
        start, end = self.grant.start, self.release.start if self.release else stage.now
        if self.grant.seconds > LEASE / 4 or stage.cold(self.name, start, start):
            return start
        faults = stage.faults_on(f"{self.name}->etcd", start - 1, end)
        renewals = [f for f in faults if "keepalive" in f.params.get("operation", "")]
        risks = [f.began for f in faults if f.kind != "delay" and "nth" not in f.params or f in renewals[1:]]
        return min([end, *risks])

    def possible_until(self) -> float:
        end = end_of(self.release) if self.release else stage.now
        deaths = stage.faults_on(self.name, self.grant.end, end, *DEADLY)
        return min([end, *(f.active for f in deaths if f.active > self.grant.start)])

    def confirmed_release(self) -> Call | None:
        """Returns the release that has ended with 200, also if the application had to repeat it."""
        if not self.release:
            return None
        later = (made for made in stage.calls if made.to == self.name and made.start >= self.release.start)
        releases = itertools.takewhile(lambda made: made.request == "POST /release", later)
        return next((made for made in releases if made.ok and not made.open), None)

    def further_tries(self, until: float) -> list[Call]:
        """Returns the acquisitions that the owner has got since, which may have confused it."""
        return [a for a in requests("/acquire") if a.to == self.name and self.grant.start < a.start < until]

    def covers(self, made: Call) -> bool:
        return self.grant.end < made.start < self.possible_until()


def tenures() -> list[Tenure]:
    releases = requests("/release")
    grants = [made for made in stage.to(*CONTENDERS) if made.request == "POST /acquire" and made.ok]
    return [Tenure(g, next((r for r in releases if r.to == g.to and r.start >= g.end), None)) for g in grants]


def losses() -> list[tuple[Tenure, Call, str]]:
    """Returns the moments at which etcd did not name a contender that certainly owned the lock."""
    seen = looks()
    return [
        (t, look, name)
        for t, until in ((t, t.certain_until()) for t in tenures())
        for look, name in seen
        if name != t.name and t.grant.end < look.start and look.end < until
    ]


@always(7)
def responses() -> None:
    for made in stage.to(*CONTENDERS):
        if stage.faults_on(made.to, made.start, made.end):
            continue
        healthy = not stage.faults_on(f"{made.to}->etcd", made.start - FREE_WITHIN, made.end)
        if healthy and (made.status >= 500 or made.seconds > 1):
            healthy = last_trouble(made.end) < made.start - FREE_WITHIN
        if healthy or made.status < 500:
            expect(made, *((200, 409) if made.request == "POST /acquire" else (200,)))
        why = f"{made.to} needed {made.seconds:.1f} s to answer {made.request}"
        on_time(not stage.late(made.start, made.end, 1 if healthy else 5), why, made)


@always(7)
def failures_are_no_answers() -> None:
    held = tenures()
    for failed in (sent for sent in stage.sent if sent.fault == "error" and "/v3/kv/" in sent.request):
        for made in stage.to(failed.by):
            if made.request != "POST /acquire" or not made.start < failed.start < made.end < stage.seen_until:
                continue
            own = (sent for sent in stage.sent if sent.by == made.to and made.start < sent.start < made.end)
            knows = any(sent.ok and "/v3/kv/" in sent.request for sent in own)
            owns = any(t.name == made.to and t.covers(made) for t in held)
            why = f"etcd has failed and said nothing about the lock, but {made.to} answered with {made.status}"
            require(knows or owns or made.status not in (200, 409), why, made, failed)


@always(7)
def a_free_lock_is_granted() -> None:
    seen, held = [look for look, name in looks() if not name], tenures()
    for made in (made for made in stage.to(*CONTENDERS) if made.status == 409 and made.seconds < LEASE):
        first = bisect(seen, made.start, key=lambda look: look.end) - 1
        last = bisect(seen, made.end, key=lambda look: look.start)
        if first < 0 or last == len(seen):
            continue
        before, after = (look.field("header", dict)["revision"] for look in (seen[first], seen[last]))
        # A contender needs some time to notice that it has lost the lock.
        if before == after and not any(t.name == made.to and t.covers(made) for t in held):
            fail(f"the lock was free all the time, but {made.to} answered with 409", seen[first], made)


@always(1)
def a_release_frees_it() -> None:
    seen, tries = looks(), requests("/acquire")
    for t in tenures():
        freed = t.confirmed_release()
        if not freed or stage.faults_on(t.name, t.grant.start, freed.end, *DEADLY):
            continue
        index = bisect(seen, freed.end, key=lambda entry: entry[0].start)
        for look in (look for look, name in seen[index : index + 1] if name == t.name):
            recent = (
                a for a in tries if a.to == t.name and freed.start - FREE_WITHIN < end_of(a) and a.start < look.end
            )
            if not any(a.start > freed.start or a.status not in (200, 409) for a in recent):
                why = f"{t.name} has answered a release with 200, but etcd still names it"
                fail(why, t.grant, *t.further_tries(freed.start), freed, look)


@always(6)
def not_taken_away() -> None:
    for t, look, _ in losses():
        if look.start - t.grant.start < LEASE:  # too early for an expiry
            others = [r for r in requests("/release") if 0 < look.end - r.start < FREE_WITHIN]
            guilty = [r for r in others if not r.ok] or [r for r in others if r.end > t.grant.start]
            if guilty:
                fail(f"a release by {guilty[-1].to} has taken the lock away from {t.name}", guilty[-1], t.grant, look)


@always(1)
def etcd_names_the_owner() -> None:
    for t, look, name in losses():
        why = f"{t.name} says that it owns the lock, but etcd names {name or 'no owner'}"
        require(look.start - t.grant.start >= LEASE, why, t.grant, look)


@always(4)
@unclear()
def the_owner_keeps_it() -> None:
    for t, look, _ in losses():
        why = f"{t.name} is alive and can reach etcd, but has lost the lock after {look.start - t.grant.end:.1f} s"
        fail(why, t.grant, *t.further_tries(look.start), look)


@always(2)
def one_owner() -> None:
    for first, second in itertools.pairwise(sorted(tenures(), key=lambda t: t.grant.end)):
        if second.grant.end < min(first.certain_until(), second.certain_until()):
            with unclear(second.grant.end > first.grant.start + LEASE):
                fail(f"{second.name} got the lock while {first.name} owned it", first.grant, second.grant)


@always(3)
@lateness()
def the_lock_is_freed() -> None:
    claims = [(t.grant, t.possible_until(), t.release) for t in tenures()]
    claims += [(a, end_of(a), None) for a in requests("/acquire") if a.end > stage.now or a.open or a.status >= 500]
    claims += [(a, a.end, None) for a in requests("/acquire") if a.error or a.status == 409 and a.seconds > LEASE]
    for look, name in looks():
        since = look.start - FREE_WITHIN - SLACK
        if not name or since < stage.began or stage.faults_on("etcd", since - LEASE, look.end):
            continue  # etcd renews all leases when it is back
        own = sorted((c for c in claims if c[0].to == name and c[0].start < look.end), key=lambda claim: claim[1])
        if not own or own[-1][1] < since or stage.throughout(name, since, look.start, "pause"):
            shown = [made for first, _, last in own[-1:] for made in (first, last) if made and not made.open]
            fail(f"etcd still names {name}, which has not used the lock for {FREE_WITHIN} s", *shown, look)


@always(5)
def tokens_grow() -> None:
    for old, new in itertools.pairwise(t.grant for t in tenures() if 5 not in not_yet):
        before, after = old.field("token", int), new.field("token", int)
        why = f"{new.to} got the token {after} after {old.to} had got {before}"
        require(after > before or new.start < old.end and after != before, why, old, new)

"""The rules of the contract, over everything that happens in a stage.

The tester does not know the proxy's hash. But by rules 2, 4 and 5, a key that has gone to one shard while another one
was on the list prefers the first to the second on every list. The tester learns these preferences from the responses.
"""

import math
from dataclasses import dataclass
from functools import lru_cache
from urllib.parse import unquote

from contract import DEADLY, SLACK, Fault, always, on_time, stage, unclear
from tester import Call, difference, expect, fail, require, rule, shorten

SHARDS = ["shard-1", "shard-2", "shard-3", "shard-4"]
PAGE = "GET /pages/"
HEALTHY = 0.5  # seconds in which a healthy shard responds
NOTICE = 3  # seconds in which the proxy must notice that a shard is back

Shards = frozenset[str]


@dataclass
class Change:
    """A list that came into force between two moments, by a PUT or a start. If the PUT failed, it may not have."""

    shards: Shards
    start: float
    end: float
    put: Call | None = None
    replaced: float = math.inf  # when it was certainly out of force


@dataclass
class Reading:
    """A request for a page, and its circumstances."""

    call: Call
    changes: list[Change]  # that may have been in force
    healthy: Shards  # the proxy had no reason to avoid these
    dead: Shards  # during the whole request

    @property
    def key(self) -> str:
        return self.call.request.removeprefix(PAGE)

    @property
    def label(self) -> str:
        return f"the key {shorten(self.key, 24)}"

    @property
    def lists(self) -> list[Shards]:
        return list(dict.fromkeys(change.shards for change in self.changes))

    def shown(self, *earlier: "Reading") -> list[Call]:
        """Returns some earlier requests and this one, each after the PUT that has set its list."""
        calls: dict[int, Call] = {}
        for reading in (*earlier, self):
            ended = [change.put for change in reading.changes if not (change.put and change.put.open)]
            calls.update((id(made), made) for made in (*ended[-1:], reading.call) if made)
        return list(calls.values())

    def on_list(self, why: str) -> str:
        """Adds the list to a reason. After a start, or during a PUT, no request in the diagram shows it."""
        return f"{why}; the list was " + " or ".join(f"[{', '.join(sorted(shards))}]" for shards in self.lists)


judged: set[int] = set()
preferences: dict[tuple[str, str, str], Reading] = {}  # by the key, the shard that got it, and one that did not
substitutes: dict[tuple[str, Shards, Shards], Reading] = {}  # by the key, the list and its dead shards
last_used: dict[str, float] = {}  # by shard
stalls: list[Call] = []  # so slow that the proxy may have taken a healthy shard for dead


def shard(made: Call) -> str:
    return made.headers.get("x-shard", "")


def answered(made: Call) -> bool:
    return 0 < made.status < 500


def deaths(name: str, start: float, end: float) -> list[Fault]:
    """Also returns the faults that only slow a shard down, because a link with a fault can lose a packet."""
    return [f for f in stage.faults_on(f"proxy->{name}", start, end) if f.targets != ["proxy"]]


def back_after(death: Fault, name: str) -> float:
    if death.kind not in DEADLY:
        return death.ended + (1 if death.kind == "request" else 0)  # until the wire has left the link
    return next(
        (made.end for made in stage.calls if made.to == name and made.ok and made.start > death.ended), math.inf
    )


def changes() -> list[Change]:
    first = frozenset(SHARDS[:3])
    found = [Change(first, 0, 1)]
    found += [Change(first, f.began, min(f.active, f.ended)) for f in stage.faults_on("proxy", 0, stage.now, *DEADLY)]
    for put in (made for made in stage.calls if made.request.startswith("PUT")):
        found.append(Change(frozenset(put.sent), put.start, math.inf if put.open else put.end, put))
    certain = [change for change in found if not change.put or change.put.ok]
    for change in found:
        change.replaced = min((later.end for later in certain if later.start >= change.end), default=math.inf)
    return sorted(found, key=lambda change: change.start)


def trusted(name: str, made: Call, outages: list[tuple[float, float]], history: list[Change]) -> bool:
    """Reports whether a shard was alive during a request, and the proxy has had time to notice that."""
    back = max((up for down, up in outages if down <= made.end), default=0)
    since = made.start - NOTICE - SLACK
    if back > since:
        return False
    # A proxy need not watch a shard that is not on the list.
    unlisted = any(name not in c.shards and c.start < made.end and c.replaced > since for c in history)
    return not back or last_used.get(name, 0) > back or not unlisted


@lru_cache(1)
def new_readings(now: float) -> list[Reading]:
    """Returns the requests for pages that have ended since the last verdict."""
    history, readings = changes(), []
    outages = {name: [(f.began, back_after(f, name)) for f in deaths(name, 0, now)] for name in SHARDS}
    for made in sorted(stage.to("proxy"), key=lambda made: made.end):
        if id(made) in judged or not made.request.startswith(PAGE):
            continue
        judged.add(id(made))
        if stage.faults_on("proxy", made.start, made.end):
            continue
        during = {name: deaths(name, made.start, made.end) for name in SHARDS}
        cold = stage.cold("proxy", made.start, made.end)
        if made.seconds > HEALTHY and (cold or not any(during.values())):
            stalls.append(made)
        since = made.start - NOTICE
        unsure = cold or stalls and stalls[-1].end > since
        healthy = (name for name in SHARDS if not unsure and trusted(name, made, outages[name], history))
        dead = (n for n in SHARDS if stage.throughout(f"proxy->{n}", made.start, made.end, "kill", "pause", "cut"))
        possible = [change for change in history if change.start <= made.end and made.start <= change.replaced]
        readings.append(Reading(made, possible, frozenset(healthy), frozenset(dead)))
    last_used.update((shard(reading.call), reading.call.start) for reading in readings)
    return readings


def require_page(made: Call) -> None:
    key = unquote(made.request.removeprefix(PAGE))
    status, text = (404, "there is no such page") if key.startswith("missing-") else (200, f"this is {key}")
    expect(made, status)
    if (got := made.body.strip()) != text:
        fail(f"the body of the response is not the shard's page {shorten(key)}: {difference(got, text)}", made)
    require(shard(made), "the response has no header X-Shard, so the tester cannot tell which shard answered", made)


def require_in_time(made: Call) -> None:
    if stage.late(made.start, made.end, 3) and not stage.cold("proxy", made.start, made.end):
        many_dead = sum(bool(deaths(name, made.start - 1, made.start + 3)) for name in SHARDS) > 2
        on_time(many_dead, f"the proxy had not answered {made.request} after {made.seconds:.1f} s", made)
    elif made.seconds < 3:
        require(made.status, f"{made.request} to proxy: {made.error}", made)


@always(8)
def responses() -> None:
    for reading in new_readings(stage.now):
        require_in_time(reading.call)
        if answered(reading.call):
            require_page(reading.call)
    for made in stage.to("proxy"):
        if made.request.startswith("PUT") and not stage.faults_on("proxy", made.start, made.end):
            require_in_time(made)
            if made.status:
                expect(made, 200, 204)


@always(1)
def on_the_list() -> None:
    for r in new_readings(stage.now):
        if answered(r.call):
            name = shard(r.call)
            listed = any(name in shards for shards in r.lists)
            require(listed, r.on_list(f"{r.label} came from {name}, which is not on the list"), *r.shown())
            require(name not in r.dead, f"{r.label} has not gone to a shard: {name} is dead", r.call)


@always(6)
def no_request_fails() -> None:
    for r in new_readings(stage.now):
        if not answered(r.call) and all(shards & r.healthy and len(shards - r.healthy) <= 2 for shards in r.lists):
            why = f"a request failed ({r.call.response}), although {min(r.lists[-1] & r.healthy)} was listed and alive"
            with rule(8 if r.lists[-1] <= r.healthy else 6):
                fail(r.on_list(why), *r.shown())


def objection(r: Reading, shards: Shards) -> Reading | None:
    """Returns an earlier request which shows that, on this list, the key belongs to another shard."""
    for other in sorted(shards & r.healthy):
        if earlier := preferences.get((r.key, other, shard(r.call))):
            owner = all((r.key, other, third) in preferences for third in shards - {other})
            if owner or shards <= r.healthy:
                return earlier
    return None


def broken_rule(r: Reading, earlier: Reading) -> tuple[int, str]:
    owner, before, now = shard(earlier.call), earlier.lists[0], r.lists[-1]
    if len(r.lists) > 1 and not stage.faults:
        return 1, "which follows neither the old list nor the new one"
    if deaths(owner, earlier.call.end, r.call.start):
        return 7, f"although {owner} has been back for {NOTICE} s"
    if not now <= r.healthy:
        return 6, f"although {owner} is healthy"
    if before == now:
        return 2, "although the shards are the same"
    return 4 if before < now else 5, "although both shards were on the list both times"


@always(2)
@unclear()  # a shard that has timed out seems dead
def keys_stay() -> None:
    for r in new_readings(stage.now):
        if not answered(r.call):
            continue
        name = shard(r.call)
        objections = [objection(r, shards) for shards in r.lists if name in shards]
        if all(objections) and (earlier := objections[-1]):
            number, why = broken_rule(r, earlier)
            with rule(number):
                fail(r.on_list(f"{r.label} has moved from {shard(earlier.call)} to {name}, {why}"), *r.shown(earlier))
        if len(r.changes) == 1 and r.lists[0] <= r.healthy:
            preferences.update(((r.key, name, other), r) for other in r.lists[0] - {name})


@always(2)
def slow_is_not_dead() -> None:
    for sent in (sent for sent in stage.sent if sent.fault in ("hold-response", "pieces")):
        if any(f.drops or "nth" not in f.params for f in deaths(sent.to, sent.start, sent.start + HEALTHY)):
            continue
        own = [made for made in stage.calls if made.request == sent.request and abs(made.start - sent.start) < 3]
        own = [made for made in own if made.start < sent.start and (made.open or sent.start < made.end)]
        if own and all(not made.open and made.seconds < 0.9 * HEALTHY and shard(made) != sent.to for made in own):
            fail(f"the proxy gave up on {sent.to} within {own[0].seconds:.1f} s, before it had failed", own[0], sent)


@always(6)
@unclear()
def same_substitute() -> None:
    for r in new_readings(stage.now):
        shards = r.lists[0]
        if answered(r.call) and len(r.lists) == 1 and shards & r.dead and shards <= r.healthy | r.dead:
            earlier = substitutes.setdefault((r.key, shards, shards & r.dead), r)
            old, new = shard(earlier.call), shard(r.call)
            why = f"{r.label} went to {old} and then to {new}, although the same shards were listed and dead"
            require(old == new, r.on_list(why), *r.shown(earlier))

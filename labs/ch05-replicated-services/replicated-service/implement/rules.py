"""The rules of the contract, over everything that happens in a stage."""

import itertools
import math
import re
from collections import defaultdict
from functools import lru_cache
from typing import NoReturn
from urllib.parse import unquote

from contract import DEADLY, SLACK, Fault, Sent, always, lateness, stage
from tester import Call, difference, expect, fail, require

REPLICAS = ["dictionary-1", "dictionary-2", "dictionary-3"]
REPLICA = re.compile(r"dictionary-\d")
HEALTHY = 0.2  # seconds in which a healthy replica responds
NOTICE = 2  # seconds in which the balancer must notice that a replica has changed
SAMPLE = 36  # lookups; a random choice leaves a replica out of that many once in two million times
IMPATIENT = "a lookup whose user may hang up"

originals: dict[str, Call] = {}  # some lookups that the tester has sent to a replica itself, by request
judged: set[int] = set()


@lateness()
def misrouted(why: str, *calls: Call) -> NoReturn:
    """Fails for a wrong choice of replicas, which a late probe can explain."""
    fail(why, *calls)


def harmless(fault: Fault) -> bool:
    """Reports whether the replicas still respond in time."""
    return fault.kind == "delay" or fault.params.get("delay") == "120ms"


def ready_after(fault: Fault, replica: str) -> float:
    if fault.kind not in DEADLY:
        return fault.ended
    probes = (made for made in stage.calls if made.to == replica and made.request == "GET /readyz")
    return next((made.end for made in probes if made.ok and made.start > fault.ended), math.inf)


@lru_cache(len(REPLICAS))
def outages(replica: str, now: float) -> list[tuple[float, float]]:
    faults = stage.faults_on(f"balancer->{replica}", 0, now)
    return [(f.began, ready_after(f, replica)) for f in faults if not harmless(f)]


def ready(start: float, end: float) -> list[str]:
    """Returns the replicas that were certainly ready during a whole period."""
    return [r for r in REPLICAS if not any(down <= end and start <= up for down, up in outages(r, stage.now))]


def usable(start: float, end: float) -> list[str]:
    """Returns the ready replicas that the balancer had time to notice, and that the wire has not seen to be slow."""
    since = start - NOTICE - SLACK
    slow = {sent.to for sent in stage.sent if sent.seconds > HEALTHY and since < sent.start < end - HEALTHY}
    return [replica for replica in ready(since, end) if replica not in slow]


def reported(moment: float) -> bool:
    """Reports whether the wire has had time to report the calls up to a moment."""
    return moment < max(stage.seen_until, stage.now - 5)


def lookups() -> list[Call]:
    return [made for made in stage.to("balancer") if made.request != IMPATIENT]


def failed(made: Call) -> bool:
    return not 0 < made.status < 500


@lru_cache(1)
def attempts(now: float) -> list[tuple[Call, list[Sent]]]:
    """Returns the lookups with their calls to replicas. It leaves out those that could be mistaken for each other."""
    asked, sent = defaultdict(list), defaultdict(list)
    for made in stage.calls:
        if made.to == "balancer" and made.request != IMPATIENT:
            asked[unquote(made.request)].append(made)
    for onward in stage.sent:
        sent[unquote(onward.request)].append(onward)
    return [
        (made, [onward for onward in sent[request] if made.start - 0.1 < onward.start < made.end + 0.1])
        for request, same in asked.items()
        for made in same
        if not made.open and made.end < now
        if not any(other is not made and made.start - 5 < other.start < made.end + 1 for other in same)
    ]


def count_in(metrics: Call, status: int) -> int:
    found = re.search(rf'^dictionary_lookups_total{{code="{status}"}} (\S+)', metrics.body, re.MULTILINE)
    return int(float(found[1])) if found else 0


@always(7)
def responses() -> None:
    for made in lookups():
        if id(made) in judged:
            continue
        judged.add(id(made))
        if not ready(made.start - NOTICE, made.end):
            why = f"while no replica was ready, a lookup ended after {made.seconds:.1f} s: {made.response}"
            with lateness(made.status):
                require(made.status and not stage.late(made.start, made.end, 5), why, made)
        if failed(made):
            continue
        word = made.request.removeprefix("GET /")
        if original := originals.get(made.request):
            expect(made, original.status)
            got, right = (REPLICA.sub("", each.body).strip() for each in (made, original))
            why = f"the response to {made.request} does not have the body that a replica returns"
            require(got == right, f"{why}: {difference(got, right)}", made)
        elif expect(made, 200 if word.isdigit() else 404).ok:
            found = made.field("number", int)
            require(found == int(word), f"the lookup of {word} returned the entry of {found}", made)


@always(1)
def one_replica() -> None:
    for made, sent in attempts(stage.now):
        if not sent and not failed(made) and made.end + 0.1 < stage.seen_until:
            undisturbed = ready(made.start - NOTICE, made.end) == REPLICAS
            require(not undisturbed, f"the balancer answered {made.request} without asking a replica", made)
        for first, second in itertools.pairwise(sent):
            if second.start - made.start > 0.9 * HEALTHY or second.to == first.to:
                continue
            if (not failed(first) or first.fault.startswith("hold")) and first.to in ready(made.start, made.end):
                why = f"a lookup also went to {second.to}, although {first.to} had not failed and was not slow"
                fail(why, made, first, second)


@always(3)
def no_lookup_fails() -> None:
    for made in lookups():
        if not failed(made) and not stage.late(made.start, made.end, 3) or not reported(made.end):
            continue
        end = min(made.end, made.start + 3)
        if ready(made.start - NOTICE, end) and (able := usable(made.start, end)):
            how = f"failed ({made.response})" if failed(made) else f"took {made.seconds:.1f} s"
            misrouted(f"a lookup {how}, although {able[0]} was ready", made)


@always(4)
def spared_while_loading() -> None:
    for metrics in stage.to(*REPLICAS):
        if metrics.request != "GET /metrics" or (count := count_in(metrics, 503)) <= 5:
            continue
        for restart in stage.faults_on(metrics.to, 0, metrics.start, *DEADLY)[-1:]:
            loaded = ready_after(restart, metrics.to)
            if reported(loaded) and usable(restart.began, loaded):
                misrouted(f"{metrics.to} got {count} lookups while it was still loading its dictionary", metrics)


@always(5)
def frozen_replicas_are_avoided() -> None:
    for freeze in stage.faults:
        if freeze.kind != "pause" or not reported(freeze.healing):
            continue
        since = freeze.active + NOTICE + SLACK
        during = [(made, sent) for made, sent in attempts(stage.now) if since < made.start < freeze.healing]
        slow = [
            (made, sent[0])
            for made, sent in during
            if made.seconds > 0.4 and sent and freeze.hits(sent[0].to) and usable(made.start, made.end)
        ]
        if len(during) >= 2 * SAMPLE and len(slow) >= 0.1 * len(during):
            why = f"{len(slow)} of {len(during)} lookups waited for a replica that had been frozen for {NOTICE} s"
            misrouted(why, *slow[-1])


@always(6)
def used_again() -> None:
    answered = [made for made in lookups() if made.ok]
    for replica in REPLICAS:
        for _, up in outages(replica, stage.now):
            due = up + NOTICE + SLACK
            later = [made for made in answered if made.start > due][:SAMPLE]
            if len(later) < SAMPLE or not reported(later[-1].end):
                continue
            since = [made for made in answered if up < made.end and made.start <= later[-1].start]
            if not any(replica in made.body for made in since) and replica in usable(due + 0.1, later[-1].end):
                why = f"{replica} has been ready again for {later[-1].start - up:.1f} s"
                misrouted(f"{why}, but has answered none of the {len(since)} lookups since then", *later[-2:])

"""The rules of the contract, over everything that happens in a stage."""

import itertools
import json
import math
import re
from collections import defaultdict
from dataclasses import dataclass, field

from contract import DEADLY, always, lateness, stage
from ledger import Ledger, Record
from outages import Outage, excused, failures, missed, period, restarts, slow_disk
from tester import Call, expect, fail, require, rule

reports = Ledger("barrier", "reports", "reports")
parts_of: dict[str, list[str]] = {}  # each join


@dataclass
class Requests:
    """The requests for a join, also the open ones."""

    creations: list[Call] = field(default_factory=list)
    puts: dict[str, list[Call]] = field(default_factory=lambda: defaultdict(list))


def requests() -> dict[str, Requests]:
    joins: dict[str, Requests] = defaultdict(Requests)
    for made in stage.calls:
        if found := re.match(r"POST /joins \((.+)\)", made.request):
            joins[found[1]].creations.append(made)
        elif found := re.match(r"PUT (.+)/(.+) =", made.request):
            joins[found[1]].puts[found[2]].append(made)
    return joins


def answered(calls: list[Call], *statuses: int) -> list[Call]:
    """Returns the calls that have got one of the statuses, in the order of their responses."""
    return sorted((m for m in calls if not m.open and m.end <= stage.now and m.status in statuses), key=lambda m: m.end)


@rule(7)
def recorded(made: Call) -> bool:
    return made.field("recorded", bool)


def firsts(puts: list[Call]) -> list[Call]:
    """Returns the requests for a part whose value can be the one that counts."""
    confirmed = answered(puts, 200)
    until = confirmed[0].end if confirmed else math.inf
    possible = [made for made in puts if made.start < until and made not in confirmed]
    return [made for made in confirmed if recorded(made)] or possible


def killed(start: float, end: float) -> bool:
    return bool(stage.faults_on("barrier", start, end, *DEADLY))


def own_outages() -> list[Outage]:
    return restarts("barrier", 3, 6) + slow_disk(1)


def outages() -> list[Outage]:
    event = "reports began to work again"
    found = [Outage(start, end, 2, 4, event) for start, end in reports.failing()]
    for f in failures("barrier", "reports"):
        grace = 2 if f.params.get("action") in ("error", "lose-response") else 4
        found.append(Outage(*period(f, timeout=1), grace, 4, event))
    return found + own_outages()


def sending(name: str, record: Record) -> Call:
    return reports.storing(record, f"report {name} = {json.dumps(record.data.get('sum'))}")


@always(7)
def responses() -> None:
    own = own_outages()
    for made in stage.to("barrier"):
        if stage.late(made.start, made.end, 1) and not excused(made.start, made.end, own):
            with rule(4), lateness():
                fail(f"barrier needed {made.seconds:.1f} s to answer {made.request}", made)
        if not (made.error and killed(made.start, made.end)):
            expect(made, *((200, 404) if made.request.startswith("PUT") else (201, 409)))


@always(7)
def joins_exist() -> None:
    for name, join in requests().items():
        for made in answered(join.creations, 409):
            possible = any(other.status != 409 and other.start < made.end for other in join.creations)
            require(possible, f"the join {name} is new, but the barrier says that it exists", made)
        for first, second in itertools.pairwise(answered(join.creations, 201)):
            with rule(6 if killed(first.start, second.end) else 7):
                fail(f"the join {name} was created twice", first, second)
        created = answered(join.creations, 201, 409)[:1]
        for part, puts in join.puts.items():
            for made in answered(puts, 200, 404):
                if not join.creations or made.end < join.creations[0].start or part not in parts_of[name]:
                    expect(made, 404, before=[c for c in created if c.end < made.start])
                elif made.status == 404 and created and created[0].end < made.start:
                    with rule(6 if killed(created[0].start, made.end) else 7):
                        fail(f"the barrier has forgotten the join {name}, or its part {part}", *created, made)


@always(3)
def the_first_value_counts() -> None:
    for name, join in requests().items():
        for part, puts in join.puts.items():
            confirmed = answered(puts, 200)
            if confirmed and not firsts(puts):
                fail(f"the part {part} of {name} arrived for the first time, but was not recorded", *confirmed[:4])
            for first, second in itertools.combinations(confirmed, 2):
                if recorded(second) and (recorded(first) or first.end < second.start):
                    with rule(6 if killed(first.start, second.end) else 3):
                        fail(f"the part {part} of {name} had arrived before, but was recorded again", first, second)


@always(1)
def sums_are_right() -> None:
    reports.look()
    stored = reports.by("item")
    for name, join in requests().items():
        for record in stored.get(name, []):
            sums, shown = {0}, []
            for part in parts_of.get(name, []):
                possible = [made for made in firsts(join.puts[part]) if made.start < record.time]
                with rule(2):
                    why = f"{name} was reported while its part {part} was still missing"
                    require(possible, why, *join.creations[:1], sending(name, record))
                sums = {total + int(made.sent) for total in sums for made in possible}
                shown.append(possible[0])
            if (got := record.data.get("sum")) not in list(sums):
                terms = " + ".join(made.sent for made in shown)
                why = f"the report of {name} has the sum {json.dumps(got)}, but its parts are {terms}"
                fail(why, *shown, sending(name, record))


@always(5)
def one_report() -> None:
    for name, stored in reports.by("item").items():
        for first, second in itertools.pairwise(stored if name in parts_of else []):
            why = f"{name} has {len(stored)} reports instead of one"
            require(first.life != second.life, why, sending(name, first), sending(name, second))


@always(1)
@lateness()
def reports_are_in_time() -> None:
    seen, unseen = reports.seen_until, reports.unseen_until()
    stored, failed = reports.by("item"), outages()
    for name, join in requests().items():
        arrivals = [answered(join.puts[part], 200) for part in parts_of.get(name, [])]
        if not arrivals or not all(arrivals) or all(join.puts[part][0].start < unseen for part in parts_of[name]):
            continue
        last = max((calls[0] for calls in arrivals), key=lambda made: made.end)
        done = stored[name][0].time if name in stored else seen
        if limit := missed(Outage(last.start, last.end, 1, 1, "its last part"), done, failed):
            shown = sending(name, stored[name][0]) if name in stored else reports.showing(f"none for {name}")
            with rule(limit.rule):
                fail(f"{name} had no report for {done - limit.end:.1f} s after {limit.event}", last, shown)

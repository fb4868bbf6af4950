"""The rules of the contract, over everything that happens in a stage."""

import math
from bisect import bisect
from dataclasses import dataclass, replace
from itertools import pairwise
from pathlib import Path

from contract import COLD, DEADLY, Fault, always, lateness, stage
from tester import Call, difference, fail, rule, shorten

FILE = Path("/data/app.conf")
NO_VALUE = "color: none\n"  # the application has this before a stage
CHANGE_LIMIT = 2  # seconds
WITHOUT_APP_LIMIT = 4
CATCH_UP_LIMIT = 5  # also after a start


@dataclass
class Change:
    """A value that differs from the one before it. put is None until etcd has confirmed it."""

    value: str
    start: float
    put: Call | None = None

    @property
    def calls(self) -> list[Call]:
        return [self.put] if self.put else []


changes: list[Change] = []
not_yet: set[int] = set()  # the rules that only a later stage introduces


def title(value: str) -> str:
    return shorten(value.partition("\n")[0])


def describe(made: Call, wanted: str) -> str:
    """Returns how the file or the application differs from the key."""
    if not made.ok:
        missing = made.note.startswith("no such file")
        return "does not exist, although the key has a value" if missing else f"cannot be read ({made.note})"
    if not made.body:
        return "is empty"
    if title(made.body) == title(wanted):
        return f"differs from the key: {difference(made.body, wanted)}"
    return f'contains "{title(made.body)}" instead of ' + (f'"{title(wanted)}"' if wanted else "the empty value")


def is_behind(made: Call) -> bool:
    """Reports whether a read has found nothing, or an earlier value. Any other content is damaged."""
    return not made.ok or made.body in (NO_VALUE, *(change.value for change in changes))


def latest(moment: float) -> int:
    """Returns the index of the last change that had begun."""
    return bisect(changes, moment, key=lambda change: change.start) - 1


def answers() -> list[Call]:
    return [made for made in stage.to("app") if made.ok]


def over(fault: Fault) -> float:
    """Returns when a fault has ended, and a node that it has killed works again."""
    if fault.kind not in DEADLY:
        return fault.ended
    if fault.hits("sidecar"):
        first = (sent.start for sent in stage.sent if sent.start > fault.healing)
        return max(fault.ended, min(next(first, math.inf), fault.ended + 2 * COLD))
    return next((made.end for made in stage.to(*fault.targets) if made.ok and made.start > fault.ended), math.inf)


def require_current(reads: list[Call], subject: str, own_rule: int) -> None:
    ends = [(fault, over(fault)) for fault in stage.faults]
    for made in reads:
        change = changes[latest(made.end)]
        if not change.put or made.ok and made.body == change.value:
            continue
        changed = change.put.end
        limits = [(changed, CHANGE_LIMIT, "the key changed", own_rule)]
        limits.append((stage.began, CATCH_UP_LIMIT, "the sidecar started", own_rule))
        for fault, end in ends:
            if fault.began > made.end or end + CATCH_UP_LIMIT < changed:
                continue
            if fault.hits("sidecar->etcd") or made.to == "app":
                number = 6 if fault.hits("sidecar->app") and fault.kind != "io" else 5
                limits.append((end, CATCH_UP_LIMIT, "the last failure ended", number))
            else:
                limits.append((changed, WITHOUT_APP_LIMIT, "the key changed", 6))
        if all(stage.late(since, made.start, limit) for since, limit, _, _ in limits):
            _, limit, event, number = max(limits, key=lambda entry: entry[0] + entry[1])
            with rule(number), lateness(is_behind(made)):
                fail(f"{limit} s after {event}, {subject} {describe(made, change.value)}", change.put, made)


def progress(reads: list[Call]) -> list[float]:
    """Returns for each change when the reads had certainly got as far as it."""
    reached: list[float] = []
    for made in sorted((made for made in reads if made.ok), key=lambda made: made.end):
        if made.seconds < 0.1:  # a slow reader's old value could be taken for its later repetition
            possible = range(max(len(reached) - 1, 0), latest(made.end) + 1)
            index = next((i for i in possible if changes[i].value == made.body), -1)
            reached += [made.end] * (index + 1 - len(reached))
    return reached


@always(4)
def whole_values() -> None:
    reads = [] if 4 in not_yet else stage.to(FILE.name)
    reached = progress(reads)
    exists_since = min((made.end for made in reads if made.ok), default=math.inf)
    for made in (made for made in reads if made.start > exists_since):
        # Events that are under way can still bring a value that is a little older.
        oldest = max(bisect(reached, made.start - CHANGE_LIMIT) - 1, 0)
        recent = changes[oldest : latest(made.end) + 1]
        if made.ok and any(change.value == made.body for change in recent):
            continue
        if made.body and any(change.value == made.body for change in changes):
            with rule(1):
                fail(f'the file went back to the outdated value "{title(made.body)}"', *recent[0].calls, made)
        found = f"{len(made.body.encode())} bytes" if made.body else "an empty file" if made.ok else "no file"
        fail(f"a reader found {found}, and not a value of the key, byte for byte", *recent[-1].calls, made)


@always(1)
def the_file_follows() -> None:
    require_current(stage.to(FILE.name), str(FILE), 1)


@always(2)
def the_app_follows() -> None:
    require_current(answers(), "the app's configuration", 2)


def loads(made: Call) -> int:
    return int(made.headers["x-config-loads"])


def reasons_to_reload(reached: list[float]) -> list[tuple[float, float]]:
    """Returns a period for each reload that is allowed, in the order of their ends."""

    def until(index: int) -> float:
        # The reload for an earlier value may have read this one already, just before its own reload.
        return reached[index] + CHANGE_LIMIT if index < len(reached) else math.inf

    reasons = [(change.start, until(i)) for i, change in enumerate(changes)]
    for fault in stage.faults:
        if fault.hits("sidecar->app"):
            reasons.append((fault.began, until(latest(fault.ended) + 1)))
    return sorted(reasons, key=lambda period: period[1])


@always(3)
@lateness()  # a reload that comes too late seems to have no reason
def each_reload_has_a_reason() -> None:
    seen: list[Call] = []
    for made in [] if 3 in not_yet else answers():
        if not seen or made.start > seen[-1].end:
            seen.append(made)
    reasons = reasons_to_reload(progress(seen))
    for before, after in pairwise(seen):
        since = before.start - CATCH_UP_LIMIT
        if loads(after) <= loads(before):
            continue
        faults = stage.faults_on("sidecar->app", since, after.end)
        if any("nth" not in f.params and not f.hits("sidecar") for f in faults):
            continue  # any number of reloads has failed, and can still arrive
        for _ in range(loads(after) - loads(before)):
            reason = next((r for r in reasons if r[0] < after.end and before.start < r[1]), None)
            if not reason:
                shown = (replace(made, note=f"load number {loads(made)}") for made in (before, after))
                fail("the app reloaded more often than the value changed", *changes[latest(after.end)].calls, *shown)
            reasons.remove(reason)

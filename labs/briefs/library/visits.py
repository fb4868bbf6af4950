"""What happened to the users' requests."""

from collections import Counter
from dataclasses import dataclass

WRONG_CONTENT = "wrong content"
NARROW = 4  # failed visits beyond those that are allowed


@dataclass
class Visit:
    kind: str
    start: float
    seconds: float = float("inf")
    error: str = ""

    def problem(self, limit: float) -> str:
        return self.error or (f"slower than {limit:g} s" if self.seconds > limit else "")


def shortfall(visits: list[Visit], limit: float, allowed: float) -> str:
    """Describes the failures if there are too many of any kind of visit. One failure among several is forgiven."""
    bad = [visit for visit in visits if visit.problem(limit)]
    total = Counter(visit.kind for visit in visits)
    for kind, count in Counter(visit.kind for visit in bad).most_common():
        if count > max(1, allowed * total[kind]) or count == total[kind]:
            (why, _), *others = Counter(visit.problem(limit) for visit in bad if visit.kind == kind).most_common()
            late = " or are late" if others and any(not visit.error for visit in bad) else ""
            return f"{100 * count / total[kind]:.0f} % of {kind} fail{late} ({'mostly ' if others else ''}{why})"
    return ""


def is_narrow(visits: list[Visit], limit: float, allowed: float) -> bool:
    """Reports whether a shortfall is so small that chance can have caused it."""
    bad = [visit for visit in visits if visit.problem(limit)]
    rest = [visit for visit in visits if visit not in bad[:NARROW]]
    each_kind_works = {visit.kind for visit in rest} == {visit.kind for visit in visits}
    return each_kind_works and not shortfall(rest, limit, allowed)

from dataclasses import dataclass

from barrier import ABANDON, RELEASE, WAIT, Decision, Join, Policy


@dataclass(frozen=True)
class RetryRule:
    attempts: int = 3
    first_delay: float = 0.75

    def exhausted(self, failure) -> bool:
        return failure.permanent or failure.attempts >= self.attempts

    def due(self, failure) -> bool:
        if self.exhausted(failure):
            return False
        return failure.seconds >= self.first_delay * 2 ** (failure.attempts - 1)


RULE = RetryRule()


def verdict(join: Join, policy: Policy) -> Decision:
    if not join.missing:
        return RELEASE
    hopeless = any(map(RULE.exhausted, join.failures))
    overdue = join.seconds >= policy.patience
    match policy.late:
        case "release" if overdue:
            return RELEASE if join.arrived else ABANDON
        case "release":
            return WAIT
        case "wait":
            return ABANDON if hopeless else WAIT
        case _:
            return ABANDON if hopeless or overdue else WAIT


def decide(join: Join, policy: Policy) -> Decision:
    """Returns what happens to one report now."""
    decision = verdict(join, policy)
    if decision == WAIT:
        for failure in list(filter(RULE.due, join.failures)):
            failure.retry()
    return decision

import logging
import random

from barrier import ABANDON, RELEASE, WAIT, Decision, Join, Policy

log = logging.getLogger(__name__)

MAX_ATTEMPTS = 3


def decide(join: Join, policy: Policy) -> Decision:
    """Returns what happens to one report now."""
    if not join.missing:
        return RELEASE

    if policy.late != "wait" and join.seconds >= policy.patience:
        log.info("timed out without %s", sorted(join.missing))
        return RELEASE if policy.late == "release" and join.arrived else ABANDON

    failures = {f.part: f for f in join.failures}
    lost = {p for p, f in failures.items() if f.permanent or f.attempts >= MAX_ATTEMPTS}
    if lost and policy.late != "release":
        log.warning("giving up on %s", sorted(lost))
        return ABANDON

    for part in sorted(failures.keys() - lost):
        failure = failures[part]
        # Jitter spreads the retries of parts that failed together.
        if failure.seconds >= random.uniform(0.6, 1.6):
            log.info("attempt %d for %s", failure.attempts + 1, part)
            failure.retry()
    return WAIT

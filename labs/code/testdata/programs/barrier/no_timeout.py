from barrier import ABANDON, RELEASE, WAIT, Decision, Join, Policy


def decide(join: Join, policy: Policy) -> Decision:
    """Returns what happens to one report now."""
    if not join.missing:
        return RELEASE  # the last part opens the barrier

    lost = [f for f in join.failures if f.permanent or f.attempts >= 3]
    if lost and policy.late != "release":
        return ABANDON  # the report cannot become complete

    retryable = [f for f in join.failures if not f.permanent and f.attempts < 3]
    if retryable:
        for failure in retryable:
            if failure.seconds >= 1:
                failure.retry()
        return WAIT

    if policy.late == "wait" or join.seconds < policy.patience:
        return WAIT
    if policy.late == "release" and join.arrived:
        return RELEASE  # a partial result
    return ABANDON

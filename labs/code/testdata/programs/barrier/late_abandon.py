from barrier import ABANDON, RELEASE, WAIT, Decision, Join, Policy


def decide(join: Join, policy: Policy) -> Decision:
    """Returns what happens to one report now."""
    if not join.missing:
        return RELEASE  # the last part opens the barrier

    retryable = [f for f in join.failures if not f.permanent and f.attempts < 3]
    for failure in retryable:
        if failure.seconds >= 1:
            failure.retry()

    if join.failures and not retryable and policy.late != "release":
        return ABANDON  # the report cannot become complete

    if policy.late == "wait" or join.seconds < policy.patience:
        return WAIT
    if policy.late == "release" and join.arrived:
        return RELEASE  # a partial result
    return ABANDON

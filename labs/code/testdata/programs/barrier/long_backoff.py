from barrier import ABANDON, RELEASE, WAIT, Decision, Join, Policy


def decide(join: Join, policy: Policy) -> Decision:
    """Returns what happens to one report now."""
    if not join.missing:
        return RELEASE  # the last part opens the barrier

    for failure in join.failures:
        if failure.permanent or failure.attempts >= 3:
            if policy.late != "release":
                return ABANDON  # the report cannot become complete
        elif failure.seconds >= 1.5 * 2 ** (failure.attempts - 1):
            failure.retry()

    if policy.late == "wait" or join.seconds < policy.patience:
        return WAIT
    if policy.late == "release" and join.arrived:
        return RELEASE  # a partial result
    return ABANDON

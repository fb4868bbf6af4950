"""The barrier's decision: wait for a report, release it, or abandon it.

The barrier calls decide for each waiting report: whenever a part arrives
or fails, and ten times per second. It stores the parts and the decision.

join.arrived        the names of the parts that have arrived
join.missing        the names of all other parts, including failed ones
join.seconds        how long the report has waited
join.failures       a failure for each part that nobody works on any more
failure.part        the name of that part
failure.attempts    how often the part has failed so far
failure.permanent   True if another attempt would fail too
failure.seconds     how long ago the last attempt failed
failure.retry()     hands the part to its producers again; from the next
                    call on, it is not in join.failures until it fails again
policy.late         what to do after the timeout: "wait", "release", "fail"
policy.patience     the timeout in seconds
"""

from barrier import ABANDON, RELEASE, WAIT, Decision, Join, Policy


def decide(join: Join, policy: Policy) -> Decision:
    """Returns what happens to one report now."""
    if not join.missing:
        return RELEASE  # the last part opens the barrier

    if join.failures and policy.late != "release":
        return ABANDON  # the report cannot become complete

    if policy.late == "wait" or join.seconds < policy.patience:
        return WAIT
    if policy.late == "release" and join.arrived:
        return RELEASE  # a partial result
    return ABANDON

"""The barrier's decision: may finish delete an image's original now?

The barrier calls decide for each waiting image: whenever a part arrives
or fails, and ten times per second. It stores the parts and the decision.

join.arrived        the parts that have arrived, such as "blurred"
join.missing        the names of all other parts, including failed ones
join.seconds        how long the image has waited
join.failures       a failure for each part that nobody works on any more
failure.part        the name of that part
failure.attempts    how often the part has failed so far
failure.permanent   True if another attempt would fail too
failure.seconds     how long ago the last attempt failed
failure.retry()     hands the part to its producers again
policy.late         what to do after the timeout: "wait", "release", "fail"
policy.patience     the timeout in seconds
"""

from barrier import ABANDON, RELEASE, WAIT, Decision, Join, Policy


def decide(join: Join, policy: Policy) -> Decision:
    """Returns what happens to one image now."""
    if not join.missing:
        return RELEASE  # no stage needs the original any more

    for failure in join.failures:
        if failure.permanent:
            return ABANDON  # the original stays, with its plates
        if failure.seconds >= 0.5:
            failure.retry()  # a stage that is down may come back

    if policy.late == "wait" or join.seconds < policy.patience:
        return WAIT
    if policy.late == "release" and join.arrived:
        return RELEASE  # the missing part is lost with the original
    return ABANDON

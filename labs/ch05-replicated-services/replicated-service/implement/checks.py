"""The users of the dictionary."""

import re
import time
from collections import Counter

from tester import WARM_UP_LIMIT, Call, Load, call, expect, fail, require, rng, serve, step, together, until, warm

REPLICAS = ["dictionary-1", "dictionary-2", "dictionary-3"]

load: Load
finished: list[Call] = []  # the lookups of the load


def look_up(number: int) -> Call:
    made = call("balancer", "GET", f"/{number}")
    if made.ok and (by := re.search(r"dictionary-\d", made.body)):
        made.note = f"by {by[0]}"
    return made


def entry(number: int) -> Call:
    made = expect(look_up(number), 200)
    found = made.field("number", int)
    require(found == number, f"the lookup of {number} returned the entry of {found}", made)
    return made


def counted(replica: str, status: int) -> tuple[int, Call]:
    """Returns how many lookups a replica has answered with a status since it started."""
    made = expect(call(replica, "GET", "/metrics"), 200)
    found = re.search(rf'^dictionary_lookups_total{{code="{status}"}} (\S+)', made.body, re.MULTILINE)
    count = int(float(found[1])) if found else 0
    made.note = f"(it has answered {count} lookups with {status})"
    return count, made


def wait_until_ready(replica: str) -> Call:
    return expect(until(12, lambda: call(replica, "GET", "/readyz", timeout=1), lambda made: made.ok), 200)


@step
def reset() -> None:
    together(wait_until_ready, REPLICAS)


@step
def warm_up() -> None:
    warm(lambda number: call("balancer", "GET", f"/{number}", timeout=WARM_UP_LIMIT), at_once=6)


@step
def forward() -> None:
    for number in rng.sample(range(1000), 3):
        entry(number)
    expect(call("balancer", "GET", "/unicorn"), 404)


@step
def shares() -> None:
    before = sum(counted(replica, 200)[0] for replica in REPLICAS)
    lookups = together(entry, rng.sample(range(1_000_000), 300), at_once=6)
    work = sum(counted(replica, 200)[0] for replica in REPLICAS) - before
    require(work <= 450, f"the replicas did {work} lookups for the 300 that the users sent", lookups[-1])
    answered = Counter(made.field("by", str) for made in lookups)
    if min(answered[replica] for replica in REPLICAS) < 60:
        figures = ", ".join(f"{replica} answered {answered[replica]}" for replica in REPLICAS)
        examples = [entry(number) for number in rng.sample(range(1000), 3)]  # one at a time, for a clear diagram
        fail(f"the replicas do not share the work: of 300 lookups, {figures}", *examples)


@step
def start_lookups() -> None:
    global load
    numbers = rng.sample(range(1_000_000), 10_000)

    def one(i: int) -> Call:
        finished.append(made := look_up(numbers[i % len(numbers)]))
        return made

    load = Load(50, one)
    time.sleep(0.3)


@step
def none_failed(when: str) -> None:
    lookups = load.stop()
    failed = [made for made in lookups if made.status != 200]
    require(
        not failed,
        f"{len(failed)} of {len(lookups)} lookups failed {when}, although two replicas were ready",
        *failed[:1],
    )


@step
def spared(replica: str) -> None:
    wait_until_ready(replica)
    refused, metrics = counted(replica, 503)
    require(refused <= 5, f"{replica} got {refused} lookups while it was still loading its dictionary", metrics)
    none_failed(f"while {replica} restarted")


@step
def used_again(replica: str) -> None:
    ready = wait_until_ready(replica)
    used = until(4, lambda: any(made.start > ready.start and made.note == f"by {replica}" for made in finished))
    since = [made for made in finished if made.start > ready.start]
    why = f"{replica} has been ready again for 4 s, but has answered none of the {len(since)} lookups since then"
    require(used, why, ready, *since[-2:])


if __name__ == "__main__":
    serve()

"""The users of the dictionary."""

import math
import random
import time
from collections import Counter

from contract import DEADLY, SLACK, hang_up, on_time, pause, stage, stop_users, user
from rules import IMPATIENT, NOTICE, REPLICA, REPLICAS, SAMPLE, count_in, misrouted, originals, ready_after
from tester import WARM_UP_LIMIT, Call, Load, call, expect, require, rng, rule, serve, step, together, until, warm

ODD_NUMBERS = ["0", "007", "1024", "3888", "999999", "%34%32"]
ODD_WORDS = [*ODD_NUMBERS, "1000000", "-1", "caf%C3%A9", "forty%20two", "43%3F", "44%23", "100%25", "%2545"]
CROWD = 50  # leaves room for the other users

load: Load
finished: list[Call] = []  # the lookups of the load


def look_up(word: int | str, timeout: float = 3) -> Call:
    made = call("balancer", "GET", f"/{word}", timeout=timeout)
    if made.ok and (by := REPLICA.search(made.body)):
        made.note = f"by {by[0]}"
    return made


@rule(7)
def entry(number: int) -> Call:
    made = expect(look_up(number), 200)
    found = made.field("number", int)
    require(found == number, f"the lookup of {number} returned the entry of {found}", made)
    return made


def counted(replica: str, status: int) -> tuple[int, Call]:
    """Returns how many lookups a replica has answered with a status since it started."""
    made = call(replica, "GET", "/metrics")
    count = count_in(made, status)
    made.note = f"(it has answered {count} lookups with {status})"
    return count, made


def wait_until_ready(replica: str) -> Call:
    return expect(until(12, lambda: call(replica, "GET", "/readyz", timeout=1), lambda made: made.ok), 200)


@step
def reset() -> None:
    together(wait_until_ready, REPLICAS)
    for word in ODD_WORDS:
        originals[f"GET /{word}"] = expect(call(REPLICAS[0], "GET", f"/{word}"), 200, 404)


@step
def warm_up() -> None:
    warm(lambda number: call("balancer", "GET", f"/{number}", timeout=WARM_UP_LIMIT), at_once=6)


@step
def forward() -> None:
    for number in rng.sample(range(1000), 3):
        entry(number)
    expect(call("balancer", "GET", "/unicorn"), 404)


@step
@rule(2)
def shares() -> None:
    before = sum(counted(replica, 200)[0] for replica in REPLICAS)
    lookups = together(entry, rng.sample(range(1_000_000), 300), at_once=6)
    work = sum(counted(replica, 200)[0] for replica in REPLICAS) - before
    with rule(1):
        require(work <= 450, f"the replicas did {work} lookups for the 300 that the users sent", lookups[-1])
    answered = Counter(made.field("by", str) for made in lookups)
    if min(answered[replica] for replica in REPLICAS) < 60:
        figures = ", ".join(f"{replica} answered {answered[replica]}" for replica in REPLICAS)
        examples = [entry(number) for number in rng.sample(range(1000), 3)]  # one at a time, for a clear diagram
        misrouted(f"the replicas do not share the work: of 300 lookups, {figures}", *examples)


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
@rule(3)
def none_failed(when: str) -> None:
    lookups = load.stop()
    failed = [made for made in lookups if made.status != 200]
    on_time(
        not failed,
        f"{len(failed)} of {len(lookups)} lookups failed {when}, although two replicas were ready",
        *failed[:1],
    )


@step
def spared(replica: str) -> None:
    wait_until_ready(replica)
    refused, metrics = counted(replica, 503)
    on_time(refused <= 5, f"{replica} got {refused} lookups while it was still loading its dictionary", metrics)
    none_failed(f"while {replica} restarted")


@step
def used_again(replica: str) -> None:
    ready = wait_until_ready(replica)
    used = until(4, lambda: any(made.start > ready.start and made.note == f"by {replica}" for made in finished))
    since = [made for made in finished if made.start > ready.start]
    why = f"{replica} has been ready again for 4 s, but has answered none of the {len(since)} lookups since then"
    require(used, why, ready, *since[-2:])


def any_lookup(choices: random.Random) -> Call:
    number = choices.randrange(1_000_000)
    word = choices.choices([str(number), f"word-{number}", choices.choice(ODD_WORDS)], [85, 7, 8])[0]
    return look_up(word, timeout=8)


def loading() -> list[str]:
    """Returns the replicas that have been started again, and were not seen ready since."""
    restarts = [f for f in stage.faults if f.kind in DEADLY and (f.kind == "restart" or f.healing < math.inf)]
    return [r for r in REPLICAS if any(f.hits(r) and ready_after(f, r) == math.inf for f in restarts)]


@user(8)
def reader(_: int, choices: random.Random) -> None:
    any_lookup(choices)
    pause(choices.uniform(0.2, 0.45))


@user()
def impatient_reader(_: int, choices: random.Random) -> None:
    made = call("balancer", "GET", f"/{choices.randrange(1_000_000)}", timeout=0.05, label=IMPATIENT)
    pause(0.3 if made.status else 1)


@user()
def crowd(_: int, choices: random.Random) -> None:
    """Arrives just after a fault has begun, before the balancer can know about it, and otherwise every 6 s."""

    def begun() -> int:
        return sum(f.active < math.inf and "nth" not in f.params for f in stage.faults)

    known = begun()
    if not loading():
        together(lambda number: look_up(number, timeout=8), choices.sample(range(1_000_000), CROWD), CROWD)
    until(6, lambda: begun() > known or not pause(0))


@user(len(REPLICAS))
def auditor(number: int, _: random.Random) -> None:
    replica = REPLICAS[number]
    if replica in loading() and call(replica, "GET", "/readyz", timeout=1).ok:
        counted(replica, 503)
    pause(0.15)


@step
def calm() -> None:
    together(wait_until_ready, REPLICAS)
    time.sleep(NOTICE)
    stop_users()
    hang_up("balancer", "/1000000", times=70)
    time.sleep(SLACK)
    together(look_up, [*ODD_WORDS, *map(str, rng.sample(range(1_000_000), SAMPLE))], at_once=6)
    shares()


@step
def last_replica() -> None:
    for made in together(look_up, rng.sample(range(700_000, 800_000), 12)):
        if not made.ok:
            misrouted(f"a lookup failed ({made.response}), although dictionary-3 was ready", made)


if __name__ == "__main__":
    serve()

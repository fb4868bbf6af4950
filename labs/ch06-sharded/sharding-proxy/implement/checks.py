"""The readers of the pages, and the operator who changes the list of shards."""

import itertools
import math
import random
import threading
import time
from collections import Counter
from collections.abc import Iterable

from contract import COLD, pause, stage, stop_users, unclear, user, users
from rules import NOTICE, PAGE, SHARDS, back_after, deaths, require_page, shard
from tester import (
    WARM_UP_LIMIT,
    Call,
    call,
    expect,
    fail,
    require,
    rng,
    rule,
    serve,
    shorten,
    step,
    together,
    until,
    warm,
)

ODD_KEYS = ["0", "page-1", "page-10", "Page-1", "pages", "shards", "shard-1", "caf%C3%A9", "a%20b", "x" * 200]
PUT = "PUT /shards "  # the list follows in the label of such a request

Survey = dict[str, Call]  # a request for each key

listed = SHARDS[:3]
in_force: list[Call] = []  # the request that has set that list, if any
first: Survey = {}  # what later surveys of the stage are compared with
popular: list[str] = []  # the keys that the users read again and again
seats = threading.Semaphore(7)  # for the readers; the operator has the eighth


def request(key: str, timeout: float = 3) -> Call:
    made = call("proxy", "GET", f"/pages/{key}", timeout=timeout)
    if made.ok and shard(made):
        made.note = f"from {shard(made)}"
    return made


def page(key: str) -> Call:
    before = list(in_force)
    with rule(8):
        made = expect(request(key), 200, before=before)
        require_page(made)
    with rule(1):
        require(shard(made) in listed, f"{key} came from {shard(made)}, which is not on the list", *before, made)
    return made


def read(keys: Iterable[str], at_once: int = 1) -> Survey:
    """Requests the keys in a new order, so that a proxy cannot pass by taking the shards in turn.

    By default it sends one request at a time, so that a diagram shows no calls for other keys.
    """
    order = list(keys)
    rng.shuffle(order)
    return dict(zip(order, together(page, order, at_once), strict=True))


def try_put(shards: list[str]) -> Call:
    global listed
    listed = shards
    label = PUT + ", ".join(shards)
    return call("proxy", "PUT", "/shards", shards, headers={"Content-Type": "application/json"}, timeout=8, label=label)


@rule(8)
def put(shards: list[str]) -> Call:
    in_force[:] = [expect(try_put(shards), 200, 204)]
    return in_force[0]


@unclear()
def require_unmoved(old: Survey, new: Survey, how: str, *change: Call, changed: str = "") -> None:
    """Fails if a key has moved, unless it moved from or to the shard that has changed."""
    moves = [(old[key], made) for key, made in new.items() if shard(made) != shard(old[key])]
    if wrong := [move for move in moves if changed not in map(shard, move)]:
        fail(f"{len(wrong)} of {len(new)} keys {how}", wrong[0][0], *change, wrong[0][1])


@rule(3)
def require_even(found: Survey, *change: Call) -> None:
    # A ring with 100 random points per shard misses these bounds less than once in 100,000 surveys of 600 keys.
    fair = len(found) / len(listed)
    counts = Counter(map(shard, found.values()))
    if not all(0.5 * fair <= counts[name] <= 1.7 * fair for name in listed):
        figures = ", ".join(f"{name} has {counts[name]}" for name in listed)
        fail(f"the shares are uneven: of {len(found)} keys, {figures}", *change, *list(found.values())[:3])


def wait_for(name: str) -> Call:
    return expect(until(10, lambda: call(name, "GET", "/pages/test", timeout=1), lambda made: made.status), 200)


@step
def reset() -> None:
    together(wait_for, SHARDS)


@step
def warm_up() -> None:
    warm(
        lambda number: call("proxy", "GET", f"/pages/page-{number}", timeout=WARM_UP_LIMIT, label="warm-up"), at_once=8
    )


@step
def forward() -> None:
    for number in rng.sample(range(1000), 3):
        page(f"page-{number}")


@step
def survey(count: str) -> None:
    first.update(read(f"page-{number}" for number in rng.sample(range(1_000_000), int(count))))


@step
def use_all() -> None:
    put(SHARDS)


@step
def same_again() -> None:
    require_unmoved(first, read(first), "went to another shard the second time, although nothing had changed")


@step
def same_after_restart() -> None:
    until(10, lambda: call("proxy", "GET", "/pages/test", label="warm-up").status)
    warm_up()
    require_unmoved(first, read(first), "went to another shard after the proxy had restarted")


@step
def even() -> None:
    require_even(first)


@step
def add() -> None:
    change = put(SHARDS)
    after = read(first)
    require_unmoved(first, after, "moved between old shards when shard-4 was added", change, changed="shard-4")
    require_even(after, change)


@step
def remove() -> None:
    gone = rng.choice(SHARDS[:3])
    change = put([name for name in reversed(SHARDS) if name != gone])
    how = f"moved between the remaining shards when {gone} was removed"
    require_unmoved(first, read(first), how, change, changed=gone)


@step
def without(dead: str) -> None:
    own = [key for key in first if shard(first[key]) == dead]
    require(own, f"{dead} got none of {len(first)} keys, although it is on the list", *list(first.values())[:1])
    tried = request(own[0])
    why = f"a page of {dead} is unavailable while that shard is dead, although three others could serve it"
    require(tried.ok, why, first[own[0]], tried)
    during = read(first, at_once=8)  # a right proxy may wait for the dead shard each time
    require_unmoved(first, during, f"moved between healthy shards when {dead} died", changed=dead)
    require_unmoved(during, read(own, at_once=8), f"of the dead {dead} went to another substitute the second time")


@step
@rule(7)
def back(name: str) -> None:
    alive = wait_for(name)
    key = next(key for key in first if shard(first[key]) == name)
    made = until(6, lambda: page(key), lambda made: shard(made) == name)
    require(
        shard(made) == name, f"{name} has been back for 6 s, but its keys still go elsewhere", first[key], alive, made
    )
    after = until(3, lambda: read(first), lambda found: all(shard(found[key]) == shard(first[key]) for key in first))
    require_unmoved(first, after, f"are not on their old shards, although {name} is back", alive)


def visit(key: str) -> None:
    with seats:
        request(key, timeout=8)


def tour() -> None:
    """Reads the popular keys with each pair of shards, which shows where they belong on any list."""
    for pair in itertools.combinations(rng.sample(SHARDS, len(SHARDS)), 2):
        put(list(pair))
        together(visit, popular, at_once=7)


def change_under_load() -> None:
    def act(task: str | list[str]) -> None:
        if isinstance(task, str):
            visit(task)
        else:
            put(task)

    for size in [4, 3, 3, 4, 4, 1, 4, 2, 3, 4] * 2:
        keys = rng.sample(popular, 14)
        tasks: list[str | list[str]] = [*keys[:4], rng.sample(SHARDS, size), *keys[4:]]
        together(act, tasks, at_once=8)


@step
def begin() -> None:
    numbers = rng.sample(range(1_000_000), 14)
    popular.extend([*ODD_KEYS, *(f"missing-{n}" for n in numbers[:2]), *(f"page-{n}" for n in numbers[2:])])
    together(visit, popular, at_once=7)
    tour()
    change_under_load()
    users()


@step
def repeat(*requests: str) -> None:
    """Sends the requests of a counterexample again. The rules judge them."""
    shortened = {shorten(PAGE + key): key for key in ODD_KEYS}
    for label in requests:
        if label.startswith(PUT):
            put(label.removeprefix(PUT).split(", "))
        elif label.startswith(PAGE):
            visit(shortened.get(label, label.removeprefix(PAGE)))


@user(4)
def reader(_: int, choices: random.Random) -> None:
    visit(choices.choice(popular) if choices.random() < 0.8 else f"page-{choices.randrange(1_000_000)}")
    pause(choices.uniform(0.1, 0.3))


@user()
def crowd(_: int, choices: random.Random) -> None:
    together(visit, choices.sample(popular, len(popular)), at_once=7)
    pause(1.5)


@user()
def operator(_: int, choices: random.Random) -> None:
    """Mostly keeps a shard on the list while it is dead or has just come back, and otherwise chooses any list."""
    if not pause(choices.uniform(0.4, 1)):
        return
    now = time.time()
    if stage.faults_on("proxy", now - 1, now):
        return  # the readers find out which list the proxy has started with
    troubled = [name for name in SHARDS if deaths(name, now - NOTICE - 2, now)]
    dead = [name for name in troubled if stage.throughout(name, now - 1.5, now, "kill")]
    shards = choices.sample(SHARDS, choices.choice([1, 2, 3, 3, 4, 4, 4]))
    if troubled and choices.random() < 0.5:
        shards = choices.sample(listed, len(listed))
    if dead and listed != dead:
        try_put(dead)
        visit(choices.choice(popular))
    if choices.random() < 0.9:
        shards += [name for name in troubled if name not in shards]
    try_put(shards)


@user(len(SHARDS))
def auditor(number: int, _: random.Random) -> None:
    name = SHARDS[number]
    if any(f.ended < back_after(f, name) == math.inf for f in deaths(name, 0, math.inf)):
        call(name, "GET", "/pages/test", timeout=1)
    pause(0.2)


@step
def calm() -> None:
    stop_users()
    together(visit, popular, at_once=7)
    together(wait_for, SHARDS)
    since = put(SHARDS).end
    while not stage.late(since, time.time(), max(NOTICE, COLD)):
        visit(rng.choice(popular))
        time.sleep(0.05)
    together(visit, popular, at_once=7)
    change = put(rng.sample(SHARDS, rng.randint(2, 4)))
    require_even(read((f"page-{number}" for number in rng.sample(range(1_000_000), 600)), at_once=8), change)
    tour()


if __name__ == "__main__":
    serve()

"""The readers of the pages, and the operator who changes the list of shards."""

from collections import Counter
from collections.abc import Iterable

from tester import WARM_UP_LIMIT, Call, call, expect, fail, require, rng, serve, step, together, until, warm

SHARDS = ["shard-1", "shard-2", "shard-3", "shard-4"]

Survey = dict[str, Call]  # a request for each key

listed = SHARDS[:3]
first: Survey = {}  # what later surveys of the stage are compared with


def shard(made: Call) -> str:
    return made.headers.get("x-shard", "")


def request(key: str) -> Call:
    made = call("proxy", "GET", f"/pages/{key}")
    if made.ok and shard(made):
        made.note = f"from {shard(made)}"
    return made


def page(key: str, *before: Call) -> Call:
    made = expect(request(key), 200, before=before)
    require(made.body.strip() == f"this is {key}", f"the body of the response is not the shard's page {key}", made)
    require(shard(made), "the response has no header X-Shard, so the tester cannot tell which shard answered", made)
    require(shard(made) in listed, f"{key} came from {shard(made)}, which is not on the list", *before, made)
    return made


def read(keys: Iterable[str], *before: Call, at_once: int = 1) -> Survey:
    """Requests the keys in a new order, so that a proxy cannot pass by taking the shards in turn.

    By default it sends one request at a time, so that a diagram shows no calls for other keys.
    """
    order = list(keys)
    rng.shuffle(order)
    return dict(zip(order, together(lambda key: page(key, *before), order, at_once), strict=True))


def put(shards: list[str]) -> Call:
    global listed
    listed = shards
    label = "PUT /shards " + ", ".join(shards)
    made = call("proxy", "PUT", "/shards", shards, headers={"Content-Type": "application/json"}, label=label)
    return expect(made, 200, 204)


def require_unmoved(old: Survey, new: Survey, how: str, *change: Call, changed: str = "") -> None:
    """Fails if a key has moved, unless it moved from or to the shard that has changed."""
    moves = [(old[key], made) for key, made in new.items() if shard(made) != shard(old[key])]
    if wrong := [move for move in moves if changed not in map(shard, move)]:
        fail(f"{len(wrong)} of {len(new)} keys {how}", wrong[0][0], *change, wrong[0][1])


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
    warm(lambda number: call("proxy", "GET", f"/pages/page-{number}", timeout=WARM_UP_LIMIT), at_once=8)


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
    wait_for("proxy")
    warm_up()
    require_unmoved(first, read(first), "went to another shard after the proxy had restarted")


@step
def even() -> None:
    require_even(first)


@step
def add() -> None:
    change = put(SHARDS)
    after = read(first, change)
    require_unmoved(first, after, "moved between old shards when shard-4 was added", change, changed="shard-4")
    require_even(after, change)


@step
def remove() -> None:
    gone = rng.choice(SHARDS[:3])
    change = put([name for name in reversed(SHARDS) if name != gone])
    how = f"moved between the remaining shards when {gone} was removed"
    require_unmoved(first, read(first, change), how, change, changed=gone)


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
def back(name: str) -> None:
    alive = wait_for(name)
    key = next(key for key in first if shard(first[key]) == name)
    made = until(6, lambda: page(key), lambda made: shard(made) == name)
    require(
        shard(made) == name, f"{name} has been back for 6 s, but its keys still go elsewhere", first[key], alive, made
    )
    after = until(3, lambda: read(first), lambda found: all(shard(found[key]) == shard(first[key]) for key in first))
    require_unmoved(first, after, f"are not on their old shards, although {name} is back", alive)


if __name__ == "__main__":
    serve()

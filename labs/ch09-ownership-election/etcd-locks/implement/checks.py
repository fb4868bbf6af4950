"""The applications beside the three contenders."""

import base64
import json
import os
import random
import time
from collections.abc import Sequence
from typing import Any

from alone import Outcome, each_sequence, outcome
from contract import Fault, on_time, pause, stage, stop_users, unclear, user
from rules import CONTENDERS, FREE_WITHIN, LEASE, LOOK, not_yet, owner_in, requests
from tester import (
    WARM_UP_LIMIT,
    Call,
    History,
    call,
    expect,
    fail,
    require,
    rng,
    rule,
    serve,
    step,
    together,
    until,
    warm,
)

KEY = base64.b64encode(b"locks/vault").decode()
EXPIRY_LAG = 0.6  # seconds until etcd has deleted the key of an expired lease

granted: dict[str, Call] = {}  # the call with which each contender last got the lock
working: set[str] = set()  # the applications that believe that they own the lock


def etcd(path: str, request: object) -> Any:
    return json.loads(expect(call("etcd", "POST", "/v3/" + path, request, port=2379), 200).body)


def look() -> Call:
    made = call("etcd", "POST", "/v3/kv/range", {"key": KEY}, port=2379, timeout=1, label=LOOK)
    if made.ok:
        made.note = owner_in(made) or "no key"
    return made


def owner() -> str:
    return owner_in(expect(look(), 200))


@rule(7)
def try_acquire(name: str) -> Call:
    made = expect(call(name, "POST", "/acquire"), 200, 409)
    if made.ok:
        made.field("token", int)
        granted[name] = made
    return made


@rule(7)
def release(name: str) -> Call:
    return expect(call(name, "POST", "/release"), 200)


def post(name: str, path: str) -> Call:
    return call(name, "POST", path, timeout=20)  # longer than any fault, so that no request is left


def token(name: str) -> int:
    return granted[name].field("token", int)


@step
def reset() -> None:
    until(20, lambda: look().ok)
    etcd("kv/deleterange", {"key": KEY})


@step
def warm_up() -> None:
    def try_in_vain(number: int) -> Call:
        name = CONTENDERS[number % len(CONTENDERS)]
        call(name, "POST", "/acquire", timeout=WARM_UP_LIMIT)
        return call(name, "POST", "/release", timeout=WARM_UP_LIMIT)

    # The tester holds the lock, so that no contender begins the stage as its owner.
    etcd("kv/put", {"key": KEY, "value": base64.b64encode(b"tester").decode()})
    warm(try_in_vain, at_once=len(CONTENDERS))
    reset()


@step
@rule(7)
def acquire(name: str) -> None:
    made = try_acquire(name)
    require(made.ok, f"{name} did not take the lock, although it was free", made)


@step
def take() -> None:
    not_yet.add(5)
    for _ in range(2):
        acquire("a")
        found = owner()
        require(found == "a", f"a says that it owns the lock, but etcd names {found or 'no owner'}", granted["a"])
        freed = release("a")
        require(not owner(), "a has released the lock, but etcd still names an owner", granted["a"], freed)


def move(story: list[Call], holder: str, name: str, path: str) -> str:
    """Sends a request while nothing else happens, and adds it to the story. It returns the lock's next holder."""
    made = post(name, path)
    with rule(7):
        expect(made, *((200, 409) if path == "/acquire" else (200,)), before=story)
        story.append(made)
        if path == "/release":
            holder = "" if holder == name else holder
        elif not holder:
            require(made.ok, f"{name} did not take the lock, although it was free", *story)
            holder = name
        else:
            with rule(2):
                require(not made.ok or holder == name, f"{name} got the lock while {holder} owned it", *story)
            expect(made, 409, before=story[:-1])
    seen = expect(look(), 200)
    found = owner_in(seen)
    with rule(6):
        why = f"a release by {name} has taken the lock away from {holder}"
        require(found == holder or not holder or path == "/acquire", why, *story, seen)
    with rule(1):
        require(holder or not found, f"{name} has answered a release with 200, but etcd still names it", *story, seen)
        require(found == holder, f"{holder} owns the lock, but etcd names {found or 'no owner'}", *story, seen)
    return holder


def play(moves: Sequence[tuple[str, str]]) -> None:
    """Lets a take the lock, sends some requests, and lets the holder release it."""
    story: list[Call] = []
    holder = ""
    for name, path in [("a", "/acquire"), *moves]:
        holder = move(story, holder, name, path)
    if holder:
        move(story, holder, holder, "/release")


@step
def sequences() -> None:
    for moves in each_sequence([(name, path) for name in "ab" for path in ("/acquire", "/release")], longest=2):
        play(moves)


@step
def compete() -> None:
    not_yet.add(5)
    for name in "ba":
        play([(name, "/acquire")])
    history = History()
    for _ in range(8):
        tries = together(try_acquire, rng.sample(CONTENDERS, 3))
        require(any(made.ok for made in tries), "the lock was free, but all three contenders gave up", *tries)
        time.sleep(0.1)
        for made in tries:
            history.add(made, CONTENDERS.index(made.to), "acquire", "vault")
            if made.ok:
                history.add(release(made.to), CONTENDERS.index(made.to), "release", "vault")
    history.print()


@step
@rule(3)
def take_over(name: str) -> None:
    not_yet.add(5)
    begin = time.time()
    made = until(5, lambda: try_acquire(name), lambda made: made.ok)
    why = f"{name} still cannot get the lock, although its owner has been silent for {made.end - begin:.0f} s"
    require(made.ok, why, granted["a"], made)


@step
def hold() -> None:
    not_yet.add(5)
    history = History()
    acquire("a")
    history.add(granted["a"], 0, "acquire", "vault")
    if until(4, lambda: try_acquire("b").ok):
        time.sleep(0.5)
        history.add(release("a"), 0, "release", "vault")
    else:
        history.add(release("a"), 0, "release", "vault")
        acquire("b")
    history.add(granted["b"], 1, "acquire", "vault")
    history.add(release("b"), 1, "release", "vault")
    history.print()


@step
def late_write() -> None:
    not_yet.clear()
    why = f"the vault cannot tell that a is the older owner: a has the token {token('a')}, and b has {token('b')}"
    require(token("b") > token("a"), why, granted["a"], granted["b"])
    new, old = (call("vault", "POST", f"/use?owner={name}&token={token(name)}") for name in ("b", "a"))
    expect(new, 200, before=[granted["b"]])
    expect(old, 412, before=[granted["a"], granted["b"], new])


@step
def late_release() -> None:
    not_yet.clear()
    late = release("a")
    third = try_acquire("c")
    why = "b and c both own the lock: a was no longer its owner, and has released it anyway"
    require(not third.ok, why, granted["a"], granted["b"], late, third)


@rule(3)
def await_free(last: Call, *before: Call) -> None:
    """Waits until the lock is free, after the last request that can have left it taken."""

    def free(seen: Call) -> bool:
        return seen.ok and not owner_in(seen)

    seen = until(3 * FREE_WITHIN, look, lambda seen: free(seen) or stage.late(last.end, seen.start, FREE_WITHIN))
    why = f"{last.to} has answered {last.request} with {last.status or 'nothing'}, so no application uses the lock"
    on_time(free(seen), f"{why}, but {FREE_WITHIN} s later etcd still names {seen.note}", *before, last, seen)


@rule(1)
@unclear()
def require_lease(grant: Call) -> None:
    """Requires that a slow acquisition has not ended with a lease that has expired."""
    time.sleep(max(grant.end + EXPIRY_LAG - time.time(), 0))
    seen = until(2, look, lambda seen: seen.ok)
    why = f"{grant.to} answered with 200 after {grant.seconds:.1f} s, when its lease had expired: etcd names no owner"
    require(not seen.ok or owner_in(seen) == grant.to, why, grant, seen)


@outcome("an acquisition that wins")
def wins() -> Outcome:
    made = yield lambda: post("a", "/acquire")
    look()
    if made.ok and made.seconds > LEASE:
        require_lease(made)
    if made.ok:
        await_free(post("a", "/release"), made)
    else:
        await_free(made)


@outcome("an acquisition that loses")
def loses() -> Outcome:
    grant = until(2 * FREE_WITHIN, lambda: post("b", "/acquire"), lambda made: made.ok)
    with rule(7):
        require(grant.ok, "b did not take the lock, although it was free", grant)
    made = yield lambda: post("a", "/acquire")
    look()
    with rule(2):
        require(not made.ok, "a got the lock while b owned it", grant, made)
    await_free(post("b", "/release"), grant, made)


def faults_on_calls(since: float) -> list[Fault]:
    return [f for f in stage.faults if f.kind == "request" and f.ended > since]


def is_renewal(fault: Fault) -> bool:
    return "keepalive" in fault.params.get("operation", "")


def straggling() -> bool:
    """Reports whether a slow release may still reach etcd. It can only do harm if the lock has an owner then."""
    now = time.time()
    return any(1 < now - r.start < FREE_WITHIN and (r.open or r.seconds > 1) for r in requests("/release"))


def overtaken() -> bool:
    """Reports whether a slow acquisition has been overtaken, and may still succeed if the lock stays free."""
    waiting = (a.start for a in requests("/acquire") if a.open and 0.1 < time.time() - a.start < 1)
    return any(start < grant.end for start in waiting for grant in list(granted.values()))


def keeps_working(grant: Call, seconds: float) -> bool:
    """Reports whether an owner goes on. It makes the call that a fault waits for, and stays to see the effect."""
    now, faults = time.time(), faults_on_calls(grant.end)
    if straggling():
        return True
    for fault in filter(is_renewal, faults):
        return now < fault.ended + (0 if fault.params["action"].startswith("hold") else LEASE)
    return now < grant.end + (min(seconds, 0.15) if faults else seconds)


@user(len(CONTENDERS))
def application(number: int, choices: random.Random) -> None:
    name = CONTENDERS[number]
    # A new fault should hit a call that takes or frees the lock, and not one of the many that are in vain.
    while working and any(time.time() < f.active + 2.5 for f in faults_on_calls(time.time())):
        time.sleep(0.05)
    while overtaken() and pause(0.05):
        pass
    grant = post(name, "/acquire")
    if grant.ok:
        working.add(name)
        # The first turn is long enough to show how the program renews.
        seconds = choices.choice([0.02, 0.1, 0.3, 0.7, LEASE + 1.2]) if granted else 1.3
        granted[name] = grant
        if choices.random() < 0.3 and not faults_on_calls(stage.began):
            post(name, "/acquire")
        while keeps_working(grant, seconds) and pause(0.05):
            pass
        working.discard(name)
        post(name, "/release")
    elif grant.status == 409 and working and choices.random() < 0.2:
        post(name, "/release")
    pause(0.1 if straggling() else choices.uniform(0.15, 0.4))


@user()
def auditor(_: int, __: random.Random) -> None:
    look()
    pause(0.1)


def lease_of_owner() -> dict[str, str]:
    lease = etcd("kv/range", {"key": KEY}).get("kvs", [{}])[0].get("lease")
    return dict(etcd("lease/timetolive", {"ID": lease})) if lease else {}


@step
def calm() -> None:
    stop_users(after=FREE_WITHIN)
    with rule(3):
        last = until(3 * FREE_WITHIN, look, lambda made: made.ok and not owner_in(made))
        require(last.ok and not owner_in(last), "no application uses the lock any more, but it is not free", last)
    for name in rng.sample(CONTENDERS, len(CONTENDERS)):
        tries = together(try_acquire, [name, name])
        if not any(made.ok for made in tries):
            fail(f"{name} did not take the lock, although no application was using it", *tries, look())
        try_acquire(name)
        with rule(3):
            seconds = int(lease_of_owner().get("grantedTTL", LEASE))
            require(seconds == LEASE, f"{name} uses a lease of {seconds} s", granted[name])
        time.sleep(LEASE / 2 + 0.1)
        if "TTL" not in lease_of_owner():  # less than a second is left, so it has not been renewed yet
            time.sleep(LEASE)
        look()
        release(name)
        look()


@step
def insist() -> None:
    for name, path in [("a", "/release")] * 2 + [("b", "/acquire")] * 2:
        call(name, "POST", path, timeout=10)
        look()


def lock_and_unlock() -> None:
    if os.environ.get("LOCK_SERVICE") == "etcd":
        lease = etcd("lease/grant", {"TTL": 2})["ID"]
        etcd("lock/lock", {"name": KEY, "lease": lease})
        etcd("lease/revoke", {"ID": lease})
    else:
        acquire("a")
        release("a")


if __name__ == "__main__":
    serve(lock_and_unlock)

"""The applications beside the three contenders."""

import base64
import json
import os
import random
import time
from typing import Any

from contract import Fault, pause, stage, stop_users, user
from rules import CONTENDERS, FREE_WITHIN, LEASE, LOOK, not_yet, owner_in, requests
from tester import WARM_UP_LIMIT, Call, History, call, expect, require, rng, rule, serve, step, together, until, warm

KEY = base64.b64encode(b"locks/vault").decode()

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


@step
def compete() -> None:
    not_yet.add(5)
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

    def post(path: str) -> Call:
        return call(name, "POST", path, timeout=20)  # longer than any fault, so that no request is left

    # A new fault should hit a call that takes or frees the lock, and not one of the many that are in vain.
    while working and any(time.time() < f.active + 2.5 for f in faults_on_calls(time.time())):
        time.sleep(0.05)
    while overtaken() and pause(0.05):
        pass
    grant = post("/acquire")
    if grant.ok:
        working.add(name)
        # The first turn is long enough to show how the program renews.
        seconds = choices.choice([0.02, 0.1, 0.3, 0.7, LEASE + 1.2]) if granted else 1.3
        granted[name] = grant
        if choices.random() < 0.3 and not faults_on_calls(stage.began):
            post("/acquire")
        while keeps_working(grant, seconds) and pause(0.05):
            pass
        working.discard(name)
        post("/release")
    elif grant.status == 409 and working and choices.random() < 0.2:
        post("/release")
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
        require(any(made.ok for made in tries), f"{name} did not take the lock, although it was free", *tries)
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

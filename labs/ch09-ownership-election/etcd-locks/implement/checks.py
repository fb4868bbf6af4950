"""The applications beside the three contenders."""

import base64
import json
import os
import random
import time
from typing import Any

from contract import pause, stage, stop_users, user
from rules import CONTENDERS, FREE_WITHIN, LEASE, LOOK, owner_in
from tester import WARM_UP_LIMIT, Call, History, call, expect, require, rng, rule, serve, step, together, until, warm

KEY = base64.b64encode(b"locks/vault").decode()

granted: dict[str, Call] = {}  # the call with which each contender last got the lock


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
    for _ in range(2):
        acquire("a")
        found = owner()
        require(found == "a", f"a says that it owns the lock, but etcd names {found or 'no owner'}", granted["a"])
        freed = release("a")
        require(not owner(), "a has released the lock, but etcd still names an owner", granted["a"], freed)


@step
def compete() -> None:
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
def take_over(name: str) -> None:
    begin = time.time()
    made = until(5, lambda: try_acquire(name), lambda made: made.ok)
    why = f"{name} still cannot get the lock, although its owner has been silent for {made.end - begin:.0f} s"
    require(made.ok, why, granted["a"], made)


@step
def hold() -> None:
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
    why = f"the vault cannot tell that a is the older owner: a has the token {token('a')}, and b has {token('b')}"
    require(token("b") > token("a"), why, granted["a"], granted["b"])
    new, old = (call("vault", "POST", f"/use?owner={name}&token={token(name)}") for name in ("b", "a"))
    expect(new, 200, before=[granted["b"]])
    expect(old, 412, before=[granted["a"], granted["b"], new])


@step
def late_release() -> None:
    late = release("a")
    third = try_acquire("c")
    why = "b and c both own the lock: a was no longer its owner, and has released it anyway"
    require(not third.ok, why, granted["a"], granted["b"], late, third)


@user(len(CONTENDERS))
def application(number: int, choices: random.Random) -> None:
    def post(path: str) -> Call:
        return call(CONTENDERS[number], "POST", path, timeout=20)  # longer than any fault, so that no request is left

    grant = post("/acquire")
    if grant.ok:
        pause(choices.choice([0.02, 0.05, 0.1, 0.3, 0.7]))
        # Most turns are short, so that all kinds of calls are frequent. A long one shows whether the lease is renewed.
        faults = stage.faults_on(f"{grant.to}->etcd", grant.end, time.time())
        operations = [f.params.get("operation", "") for f in faults]
        if any("keepalive" in operation for operation in operations) or not operations and choices.random() < 0.2:
            pause(LEASE + 1.2)
    if grant.ok or grant.status == 409 and choices.random() < 0.2:
        post("/release")
    pause(choices.uniform(0.1, 0.4))


@user()
def auditor(_: int, __: random.Random) -> None:
    look()
    pause(0.1)


@step
def calm() -> None:
    stop_users(after=FREE_WITHIN)
    with rule(3):
        last = until(3 * FREE_WITHIN, look, lambda made: made.ok and not owner_in(made))
        require(last.ok and not owner_in(last), "no application uses the lock any more, but it is not free", last)
    for number, name in enumerate(rng.sample(CONTENDERS, len(CONTENDERS))):
        acquire(name)
        try_acquire(name)
        time.sleep(LEASE + 1 if number == 0 else 0)
        look()
        release(name)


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

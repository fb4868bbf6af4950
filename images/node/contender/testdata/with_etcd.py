"""Tests of the labs' Python code that need a real etcd. See python_test.go."""

import contextlib
import io
import subprocess
import sys
import time

import check
import contender
import pages
import plumbing
from etcd_client import Compare, Delete, Etcd, Put, Rejected
from simulated_etcd import SimulatedEtcd

TIMEOUT = 60  # seconds, for a busy machine
LONG_TTL = 600


def eventually(condition):
    deadline = time.monotonic() + TIMEOUT
    while not condition():
        assert time.monotonic() < deadline, "timeout"
        time.sleep(0.05)


def outcome(call, *arguments):
    try:
        return call(*arguments)
    except ConnectionError as error:
        return f"fails with code {getattr(error, 'code', None)}"


def client_calls(etcd):
    """Yields what each call returns, and the keys after it. Leases have other IDs in each etcd."""
    a, b, short = etcd.grant(LONG_TTL), etcd.grant(LONG_TTL), etcd.grant(4)
    names = {0: "none", a: "a", b: "b", short: "short"}
    for call, *arguments in [
        (etcd.put, "short", "x", short),
        (eventually, lambda: not etcd.get("short")),
        (etcd.keep_alive, short),
        (etcd.delete, "lock"),
        (etcd.txn, [Compare("lock", value="")], [Put("never", "")]),
        (etcd.txn, [Compare("lock", created=0, modified=0, lease=0)], [Put("lock", "å", a)]),
        (etcd.txn, [Compare("lock", created=0)], [Put("lock", "b", b)]),
        (etcd.txn, [Compare("lock", value="å", lease=a)], [Put("lock", "", a), Put("lock/2", "2", a)]),
        (etcd.txn, [Compare("lock", value="", created=4, modified=5)], []),
        (etcd.txn, [Compare("lock", created=4), Compare("lock", lease=b)], [Delete("lock")]),
        (etcd.txn, [Compare("lock", modified=4)], [Delete("lock")]),
        (etcd.txn, [], [Delete("missing"), Delete("missing")]),
        (etcd.txn, [], [Put("lock", "1"), Put("lock", "2")]),
        (etcd.txn, [], [Delete("lock"), Put("lock", "2")]),
        (etcd.txn, [], [Put("other", "1"), Put("lock", "2", short)]),
        (etcd.txn, [Compare("lock", created=0)], [Put("lock", "2", short)]),
        (etcd.put, "locl", "moves to b", a),
        (etcd.put, "locl", "moves to b", b),
        (lambda: [key.name for key in etcd.get_all("lock")],),
        (etcd.keep_alive, a),
        (etcd.revoke, a),
        (etcd.revoke, a),
        (etcd.keep_alive, a),
        (etcd.put, "locl", "outlasts b"),
        (etcd.revoke, b),
        (etcd.txn, [Compare("locl", created=6)], [Delete("locl")]),
        (etcd.put, "locl", "new"),
        (etcd.delete, "locl"),
    ]:
        result = outcome(call, *arguments)
        yield result, [(k.name, k.value, k.created, k.modified, names[k.lease]) for k in etcd.get_all()]


def compare_clients(address):
    def lacks(what):
        raise NotImplementedError(what)

    simulated = SimulatedEtcd(lacks)
    real = list(client_calls(Etcd(address, TIMEOUT)))
    assert real[5] == (4, [("lock", "å", 4, 4, "a")]), real[5]
    for number, (want, got) in enumerate(zip(real, client_calls(simulated), strict=True)):
        assert got == want, (number, got, want)

    for unknown in [
        lambda: simulated.watch("lock"),
        lambda: simulated.call("lease/timetolive", {"ID": 1}),
        lambda: simulated.call("kv/txn", {"failure": []}),
        lambda: simulated.call("kv/txn", {"compare": [{"key": "YQ==", "target": "MOD", "result": "LESS"}]}),
    ]:
        with contextlib.suppress(NotImplementedError):
            raise AssertionError(f"it was silently ignored: {unknown()}")


def lease_calls(calls, begin):
    """begin(taken) starts a call of own, in which the lock is free or another contender's."""
    ttl = 4

    begin(False)
    lease = calls.grant(ttl)
    yield calls.lock(lease)
    for _ in range(5):  # longer than the TTL
        time.sleep(1)
        yield calls.keep_alive(lease)
    yield calls.lock(lease)

    begin(True)
    lease = calls.grant(ttl)
    yield calls.lock(lease), calls.keep_alive(lease)

    begin(False)
    lease = calls.grant(ttl)
    time.sleep(ttl + 2)
    yield calls.keep_alive(lease), str(outcome(calls.lock, lease)).startswith("fails")


def compare_leases(address):
    plumbing.etcd = contender.etcd = etcd = Etcd(address, TIMEOUT)

    def begin_real(taken):
        etcd.txn(then=[Put(contender.LOCK, "rival") if taken else Delete(contender.LOCK)])

    with contextlib.redirect_stdout(io.StringIO()):
        real = list(lease_calls(plumbing, begin_real))
    simulated = list(lease_calls(check, lambda taken: check.cases.append(check.Case("", taken=taken))))
    assert simulated == real == [True] * 6 + [False, (False, False), (False, True)], (simulated, real)


def watch(address):
    etcd, inside = Etcd(address, TIMEOUT), Etcd(address, TIMEOUT, namespace="mine/")
    changes = inside.watch("color")
    etcd.put("color", "outside")
    revision = inside.put("color", "red")
    assert [key.name for key in inside.get_all()] == ["color"]
    assert etcd.get("mine/color").value == "red"
    inside.delete("color")

    seen = [(key.name, key.value, key.created) for key in (next(changes), next(changes))]
    assert seen == [("color", "red", revision), ("color", "", 0)], seen
    with contextlib.suppress(Rejected):
        raise AssertionError(etcd.call("no/such/operation", {}))


CONTENDER = """
import sys, contender, etcd_client, pages, peer
_, contender.NAME, etcd, vault, program = sys.argv
contender.etcd, contender.vault, pages.start = etcd_client.Etcd(etcd, 60), peer.Peer(vault, 60), lambda _: None
contender.STOP_TIMEOUT = 60
exec(open(program).read().replace("TTL = 3", "TTL = 9"), {"__name__": "__main__"})
"""


def hand_over(address, program):
    etcd, uses = Etcd(address, TIMEOUT), []
    vault = pages.start(lambda request: uses.append(request.parameters) or pages.Response(200), port=0)
    arguments = [address, f"127.0.0.1:{vault.server_address[1]}", program]

    with contextlib.ExitStack() as stack:
        processes = {}
        for name in "ab":
            command = [sys.executable, "-uB", "-c", CONTENDER, name, *arguments]
            processes[name] = stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
            stack.callback(processes[name].kill)

        for name in "aba":
            etcd.put(contender.NEXT, name)
            eventually(lambda name=name: uses and uses[-1]["owner"] == name and not etcd.get(contender.NEXT))

        token = etcd.get(contender.LOCK).created
        processes["a"].terminate()
        log = processes["a"].communicate(timeout=TIMEOUT)[0]
        assert getattr(etcd.get(contender.LOCK), "created", 0) != token, "it exited without a release"
        eventually(lambda: uses[-1]["owner"] == "b")

    assert "hands the lock over to b" in log and "releases the lock before it exits" in log, log
    assert "does not own the lock any more" not in log, log
    tokens = [int(use["token"]) for use in uses]
    assert tokens == sorted(tokens), uses

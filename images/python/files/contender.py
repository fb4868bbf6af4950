"""What a contender for the vault needs besides its lock: the wait for its turn, handovers, and its metrics."""

import contextlib
import signal
import socket
import threading
import time
import traceback
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass

import pages
from etcd_client import Compare, Delete, Etcd, Key
from peer import Peer

NAME = socket.gethostname()
TIMEOUT = 1  # seconds for a request
LOCK_POLL = 0.1  # seconds between two reads of the lock, while waiting for it
NEXT_POLL = 0.5  # seconds between two reads of NEXT, while owning the lock
STOP_TIMEOUT = 2  # seconds for the release of the lock when the process is stopped
REFUSED = 412  # the vault has seen a newer token

LOCK = "locks/vault/owner"
NEXT = "locks/vault/next"  # names a contender to which the owner must hand the lock over

etcd = Etcd(timeout=TIMEOUT)
vault = Peer("vault:8080", TIMEOUT)
counts: Counter[str] = Counter(lost=0, refused=0, uses=0)


@dataclass
class Term:
    """One time as the owner."""

    token: int = 0  # the revision at which it got the lock
    holds: bool = False  # it believes that it owns the lock
    named: bool = False  # it got the lock because NEXT named it
    successor: str = ""


term = Term()  # the current or the last one
_waiting_as_next: Key | None = None  # NEXT, if it named this contender when the lock became free
_stopping = threading.Event()


def begin(token: int) -> None:
    """Records that this contender has taken the lock."""
    global term
    term = Term(token, holds=True, named=_waiting_as_next is not None)
    print(f"acquired the lock, token {token}")
    if _waiting_as_next:
        with contextlib.suppress(ConnectionError):  # _follow_next tries again
            _clear(_waiting_as_next, token)


def use_vault(token: int) -> bool:
    """Does the work that only one owner may do. Returns False if the vault refuses it, but not if it is unreachable."""
    if token != term.token:
        begin(token)

    try:
        status = vault.send("POST", f"/use?owner={NAME}&token={token}").status
    except ConnectionError:
        return True
    counts["uses"] += status == 200
    counts["refused"] += status == REFUSED
    return status != REFUSED


def must_hand_over() -> bool:
    """Reports whether the owner has to release the lock, because another one was named or the process is stopping."""
    if not (term.successor or _stopping.is_set()):
        return False

    if term.holds:
        print(f"hands the lock over to {term.successor}" if term.successor else "releases the lock before it exits")
        term.holds = False
    return True


def _clear(named: Key, token: int) -> None:
    """Deletes NEXT if it is unchanged, and if the lock is really this contender's."""
    unchanged = [Compare(NEXT, modified=named.modified), Compare(LOCK, created=token)]
    if etcd.txn(when=unchanged, then=[Delete(NEXT)]) and named.lease:
        etcd.revoke(named.lease)


def _follow_next() -> None:
    while True:
        time.sleep(NEXT_POLL)
        current = term
        with contextlib.suppress(ConnectionError):
            named = etcd.get(NEXT) if current.holds else None
            if named and named.value == NAME:
                _clear(named, current.token)
            elif named:
                current.successor = named.value


def _wait_for_turn() -> None:
    """Returns when the lock is free, unless another contender is named as the next owner. It logs outages of etcd."""
    global _waiting_as_next
    known = term.token  # the revision of the lock that it has seen last
    failing, back_since = False, 0.0
    while True:
        try:
            keys = {key.name: key for key in etcd.get_all("locks/vault/")}
        except ConnectionError as error:
            if not failing:
                print(error)
            failing, back_since = True, 0
        else:
            owner, named = keys.get(LOCK), keys.get(NEXT)
            revision = owner.created if owner else 0
            if failing and owner and revision == known:
                print(f"etcd is back, and the lock still belongs to {owner.value}")
                back_since = time.monotonic()
            elif failing:
                print("etcd is back")
            elif back_since and revision != known:
                print(f"that lock ended {time.monotonic() - back_since:.1f} s after etcd was back")
                back_since = 0
            failing, known = False, revision

            if not owner and (not named or named.value in ("", NAME)):
                _waiting_as_next = named
                return
        time.sleep(LOCK_POLL)


def _contend(own: Callable[[], None]) -> None:
    while True:
        _wait_for_turn()
        if _stopping.is_set():
            return

        term.successor = ""  # own may ask for it before its first use of the vault
        try:
            own()
        except ConnectionError as error:
            print(error)
        except (Exception, SystemExit):
            traceback.print_exc()

        if term.holds:
            counts["lost"] += 1
            term.holds = False
            print("does not own the lock any more")
        time.sleep(LOCK_POLL)


def _wait_for_release() -> None:
    deadline = time.monotonic() + STOP_TIMEOUT
    with contextlib.suppress(ConnectionError):
        while time.monotonic() < deadline and (lock := etcd.get(LOCK)) and lock.created == term.token:
            time.sleep(LOCK_POLL / 5)


def _respond(request: pages.Request, more_metrics: Callable[[], dict[str, float]]) -> pages.Response:
    if request.path == "/healthz":
        return pages.Response(200, "ok")
    if request.path == "/status":
        state = {"name": NAME, "holds": term.holds, "named": term.named, "token": term.token}
        return pages.Response(200, state | counts)
    if request.path == "/metrics":
        values: dict[str, float] = {"holds": term.holds, "token": term.token, "uses_total": counts["uses"]}
        values |= {"lost": counts["lost"], "refused": counts["refused"], **more_metrics()}
        return pages.metrics({f"contender_{name}": value for name, value in values.items()})
    return pages.Response(404, "the routes are /healthz, /metrics and /status")


def serve(own: Callable[[], None], more_metrics: Callable[[], dict[str, float]] = dict) -> None:
    """Calls own whenever it is this contender's turn, until the process is stopped."""
    signal.signal(signal.SIGTERM, lambda *_: _stopping.set())
    pages.start(lambda request: _respond(request, more_metrics))
    threading.Thread(target=_follow_next, daemon=True).start()
    threading.Thread(target=_contend, args=(own,), daemon=True).start()

    _stopping.wait()
    _wait_for_release()

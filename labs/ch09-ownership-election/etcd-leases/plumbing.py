"""The requests behind the calls of owner.py, and the metrics of its lease. The tasks do not need this."""

import contextlib
import time
from collections.abc import Callable
from dataclasses import dataclass

import contender
from contender import LOCK, NAME, etcd
from etcd_client import Compare, Put


@dataclass
class State:
    lease: int = 0
    ttl: int = 0
    renewed: float = 0  # when it sent the last request that has started or renewed the lease
    renewals: int = 0
    token: int = 0


_state = State()


def grant(ttl: int) -> int:
    """Asks etcd for a lease of ttl whole seconds, and returns its ID."""
    sent = time.monotonic()
    _state.lease, _state.ttl, _state.renewed = etcd.grant(ttl), ttl, sent
    return _state.lease


def lock(lease: int) -> bool:
    """Creates the key LOCK unless it exists. Returns whether it did."""
    free = Compare(LOCK, created=0)
    token = etcd.txn(when=[free], then=[Put(LOCK, NAME, lease)])
    if not token:
        _revoke(lease)
        return False

    _state.token = token
    contender.begin(token)
    return True


def keep_alive(lease: int) -> bool:
    """Restarts the TTL of a lease. Returns False if it has expired, or was revoked."""
    sent = time.monotonic()
    alive = etcd.keep_alive(lease)
    if alive and lease == _state.lease:
        _state.renewed = sent
        _state.renewals += 1
    return alive


def use_vault() -> None:
    """Does the work that only one owner may do. For a handover, it revokes the lease instead."""
    if not contender.must_hand_over():
        contender.use_vault(_state.token)
    elif _state.lease and _revoke(_state.lease):
        _state.lease = 0


def _revoke(lease: int) -> bool:
    """Returns whether etcd has responded."""
    with contextlib.suppress(ConnectionError):
        etcd.revoke(lease)
        return True
    return False


def _metrics() -> dict[str, float]:
    values: dict[str, float] = {"renewals_total": _state.renewals}
    if contender.term.holds:
        values["lease_left"] = max(0, 1 - (time.monotonic() - _state.renewed) / max(_state.ttl, 1))
    return values


def serve(own: Callable[[], None]) -> None:
    """Calls own whenever it is this contender's turn, until the process is stopped."""
    contender.serve(own, _metrics)

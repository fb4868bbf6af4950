"""A contender: it takes the lock, keeps it, and releases it.

etcd.txn(when, then) runs Put and Delete if each Compare holds, in one
atomic step. It returns the revision, or 0 if a Compare fails.
Compare tests a key's value, created (a revision), modified or lease.
etcd.get(key) returns these four, or None. etcd also has put, delete,
grant, keep_alive and revoke. Each can raise ConnectionError.
"""

import contextlib
import threading
import time

from contender import LOCK, NAME, etcd, must_hand_over, serve, use_vault
from etcd_client import Compare, Delete, Put

TTL = 3  # seconds


def take(lease: int) -> int:
    """Returns the token, or 0 if another contender was faster."""
    free = Compare(LOCK, created=0)
    return etcd.txn(when=[free], then=[Put(LOCK, NAME, lease)])


def keep(lease: int, over: threading.Event) -> None:
    """Renews the lease, in a thread of its own."""
    while not over.wait(TTL / 3):
        with contextlib.suppress(ConnectionError):
            if not etcd.keep_alive(lease):
                over.set()  # the lease has expired


def release(lease: int, token: int) -> None:
    """Frees the lock, so that nobody has to wait for the TTL."""
    etcd.delete(LOCK)


def own() -> None:
    """Runs whenever the lock is free."""
    lease = etcd.grant(TTL)
    token = take(lease)
    if not token:
        return
    over = threading.Event()
    threading.Thread(target=keep, args=(lease, over), daemon=True).start()

    try:
        while not over.is_set():  # check
            time.sleep(0.1)  # prepare the work
            if not use_vault(token):  # act
                return  # the vault has refused it
            if must_hand_over():
                release(lease, token)
                return
    finally:
        over.set()  # ends the renewals


serve(own)

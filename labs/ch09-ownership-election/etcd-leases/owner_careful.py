"""A contender's loop: it takes the lock, and works as the owner.

grant, lock and keep_alive each send one request to etcd. They raise
ConnectionError if it fails, or if etcd does not respond within 1 s.
"""

import threading
import time

from plumbing import grant, keep_alive, lock, serve, use_vault

TTL = 3  # seconds
MARGIN = 0.5  # seconds, for clock drift and for a use that is under way


def own() -> None:
    """Runs whenever the lock is free. The owner stops by returning."""
    renewed = time.monotonic()  # etcd cannot start the lease earlier
    lease = grant(TTL)
    if not lock(lease):
        return  # another contender was faster
    over = threading.Event()

    def renew() -> None:
        nonlocal renewed
        pause = TTL / 3
        while not over.wait(pause):
            sent = time.monotonic()
            try:
                if keep_alive(lease):
                    renewed = sent  # the response may have been slow
                else:
                    print("etcd no longer knows the lease")
                    over.set()
                pause = TTL / 3
            except ConnectionError:
                pause = 0.1  # try again soon

    threading.Thread(target=renew, daemon=True).start()
    try:
        while not over.is_set():
            if time.monotonic() - renewed >= TTL - MARGIN:
                print("no renewal was answered in time")
                return
            use_vault()
            time.sleep(0.1)
    finally:
        over.set()  # ends the renewals


serve(own)

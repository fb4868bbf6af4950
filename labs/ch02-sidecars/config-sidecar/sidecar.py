"""The sidecar: it keeps the application's file equal to a key in etcd.

etcd.get(KEY) returns the key with its value, or None. It raises
ConnectionError if etcd does not respond.
watch(KEY) returns an event that is set when the key may have changed.
notify() signals or calls the application, as compose.yaml specifies.
"""

from plumbing import FILE, KEY, etcd, notify, serve, watch

RESYNC = 5  # seconds


def reconcile() -> None:
    """Makes the file equal to the key, whatever has happened before."""
    wanted = etcd.get(KEY)
    if wanted is None:
        return  # the last configuration is better than none
    if FILE.exists() and FILE.read_bytes() == wanted.value.encode():
        return

    draft = FILE.with_suffix(".new")
    draft.write_bytes(wanted.value.encode())
    draft.replace(FILE)  # atomic, so nobody reads half a file
    print(f"wrote revision {wanted.modified} to {FILE}")
    notify()


def follow() -> None:
    """Applies each change at once, and rereads the key now and then."""
    changed = watch(KEY)
    while True:
        changed.wait(timeout=RESYNC)
        changed.clear()  # before the read, so that no change is missed
        try:
            reconcile()
        except ConnectionError as error:
            print(f"{error}; the file stays as it is")


serve(follow)

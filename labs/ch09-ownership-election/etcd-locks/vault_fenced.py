"""The vault: a resource that only one owner may use at a time.

write(owner, token) stores the owner's data, which can take a while.
To reject a request instead, raise Refused("the reason").
"""

import threading

from plumbing import Refused, serve, write

# The largest token so far. A restart forgets it, so a real vault
# stores it with the data, in the same atomic write.
newest = 0
mutex = threading.Lock()


def use(owner: str, token: int) -> None:
    """Handles one request. Each runs in a thread of its own."""
    global newest
    with mutex:  # the check and the write must be one atomic step
        if token < newest:
            raise Refused(f"token {token} is older than {newest}")
        newest = token
        write(owner, token)


serve(use)

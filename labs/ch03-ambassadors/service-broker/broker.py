"""The broker's loop: it finds the servers, checks them, and chooses one.

look_up()              returns the environment's list of servers, the
                       preferred one first, or raises ConnectionError
listing.revision       changes whenever someone writes the list
check(servers)         returns (server, passed) for each of them
use(current, servers)  sends the application to current, or to nobody if
                       it is None, and closes all other connections
rounds()               continues once every --check-every
"""

from contextlib import suppress

from discovery import Listing, Server, check, look_up
from plumbing import rounds, use
from settings import FALL  # the flag --fall


def count(server: Server, passed: bool) -> None:
    """Notes the result of one health check."""
    if passed:
        server.failures, server.well = 0, True
    else:
        server.failures += 1
        if server.failures >= FALL:
            server.well = False


def choose(servers: list[Server], current: Server | None) -> Server | None:
    """Returns the server that the application should use."""
    healthy = [server for server in servers if server.well]
    if current in healthy:
        return current  # even if a preferred server has recovered
    return healthy[0] if healthy else None


listing, current = Listing(), None
for _ in rounds():
    revision = listing.revision
    with suppress(ConnectionError):  # the last list remains valid
        listing = look_up()
    if listing.revision != revision:
        current = None  # someone has rewritten the list: choose again

    for server, passed in check(listing.servers):
        count(server, passed)
    current = choose(listing.servers, current)
    use(current, listing.servers)

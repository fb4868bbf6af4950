"""The program of gateway, orders and database.

request.headers   the caller's headers; get(NAME) returns a text or None
request.arrived   time.monotonic() when the request joined the queue
raise TooLate     rejects the request; import it from tier
"""

import time

from tier import Request, TooLate

HEADER = "X-Remaining-Seconds"
MIN_REMAINING = 0.2  # 0.1 s for a query, and as much for the way back


def handle(request: Request) -> None:
    """Runs when it is the request's turn, after its wait in the queue."""
    deadline = request.arrived + float(request.headers.get(HEADER, "inf"))
    if deadline - time.monotonic() < MIN_REMAINING:
        raise TooLate

    request.work()  # 0.1 s in the database, no time in the others
    for call in request.calls:  # the database has none
        timeout = min(call.timeout, deadline - time.monotonic())
        call.send(timeout=timeout, headers={HEADER: f"{timeout:.3f}"})

"""What the browser of each user does."""

import random
import time

from tier import CallFailed, Request

# Three attempts need long pauses. With more, begin below a second.
BACKOFF = 10  # the longest pause before the first retry, in seconds
MAX_PAUSE = 120  # the cap, however many attempts there are


def handle(request: Request) -> None:
    """Loads a page for one user. Each user has a thread."""
    page = request.calls[0]
    for attempt in range(1, page.attempts + 1):
        try:
            page.send()  # fails after 2 s, or at once if web rejects it
            return
        except CallFailed:
            if attempt == page.attempts:
                raise  # the user gives up

        longest = min(BACKOFF * 2 ** (attempt - 1), MAX_PAUSE)  # exponential
        time.sleep(random.uniform(0, longest))  # full jitter

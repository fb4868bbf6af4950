"""Decides once per second how many slots the worker gets."""

import math
from collections import deque
from datetime import datetime, timedelta

from scaling import Load, measurements, set_slots

MAX_SLOTS = 12
COOLDOWN = 10  # seconds


def slots_needed(load: Load) -> int:
    """The scaling rule. load has three fields:

    arrivals_per_second  the average of the last ten seconds
    processing_seconds   the average time of work for an order; 0 if no
                         order was finished in the last ten seconds
    waiting              the orders that are waiting for a slot now
    """
    seconds = load.processing_seconds or 1  # a guess, until it is measured
    busy = load.arrivals_per_second * seconds  # Little's law
    keep_up = busy / 0.8  # the target utilisation
    catch_up = load.waiting * seconds / 10  # clears the backlog in 10 s
    return math.ceil(keep_up + catch_up)


recent = deque()
for load in measurements():
    needed = min(slots_needed(load), MAX_SLOTS)
    now = datetime.now()
    recent.append((now, needed))
    while now - recent[0][0] >= timedelta(seconds=COOLDOWN):
        recent.popleft()
    set_slots(max(n for _, n in recent), needed)

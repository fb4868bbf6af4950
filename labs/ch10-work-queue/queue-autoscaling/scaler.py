"""Decides once per second how many slots the worker gets."""

from collections import deque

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
    return 2


# Scale up at once, but down only to the peak of the cooldown period.
recent: deque[int] = deque(maxlen=COOLDOWN)
for load in measurements():
    needed = min(slots_needed(load), MAX_SLOTS)
    recent.append(needed)
    set_slots(max(recent), needed)

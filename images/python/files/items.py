"""Logs what happens to single items, in the lines that the dashboard's list of items reads."""

import sys


def note(item: str, event: str, detail: str = "") -> None:
    """Logs one event of an item, such as note("film-3", "leased", "to worker-2 for 6 s")."""
    line = f"item {'_'.join(item.split())}: {event}" + (f": {detail}" if detail else "")
    sys.stdout.write(" ".join(line.split()) + "\n")  # one write, so that threads do not mix their lines

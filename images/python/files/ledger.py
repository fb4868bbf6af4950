"""The tester's view of a ledger: the neighbour that stores a program's letters, messages or reports."""

import itertools
import json
import math
import threading
import time
from dataclasses import replace
from datetime import datetime
from typing import Any, NamedTuple
from urllib.parse import parse_qsl

from contract import DEADLY, stage
from outages import deaths, failures
from tester import Call, call, expect


class Record(NamedTuple):
    time: float
    data: dict[str, Any]
    life: int  # how often the ledger had restarted. It forgets its records and idempotency keys then.


class Ledger:
    """Collects the records of a ledger, also across its restarts."""

    def __init__(self, program: str, node: str, collection: str) -> None:
        self.program, self.node, self.collection = program, node, collection
        self._lock = threading.Lock()
        self._records: dict[tuple[int, str], Record] = {}
        self._looks: list[Call] = []
        self._settings: list[tuple[float, dict[str, str]]] = []

    def look(self) -> None:
        """Fetches the new records, unless the ledger is down."""
        if stage.throughout(self.node, time.time(), time.time(), *DEADLY):
            return
        for limit in (30, 10_000):
            made = call(self.node, "GET", f"/{self.collection}?limit={limit}", label=f"GET /{self.collection}")
            if not made.ok:
                return
            found = {(record["number"], record["time"]): record["data"] for record in json.loads(made.body)}
            made.body = ""
            with self._lock:
                if len(found) < limit or next(iter(found)) in self._records:
                    for key in found.keys() - self._records.keys():
                        stored = datetime.fromisoformat(key[1]).timestamp()
                        life = sum(f.healing < stored for f in deaths(self.node))
                        self._records[key] = Record(stored, found[key], life)
                    self._looks.append(made)
                    return

    def by(self, field: str) -> dict[str, list[Record]]:
        """Returns the records for each value of a field, oldest first."""
        groups: dict[str, list[Record]] = {}
        with self._lock:
            for record in sorted(self._records.values(), key=lambda record: record.time):
                groups.setdefault(str(record.data.get(field)), []).append(record)
        return groups

    @property
    def seen_until(self) -> float:
        """Read this time before the records: they are complete up to it."""
        return self._looks[-1].start if self._looks else 0

    def unseen_until(self) -> float:
        """Returns a time up to which the ledger may have stored records, and died before the tester saw them."""
        until = 0.0
        refusals = [f for f in failures(self.program, self.node) if f.params.get("action") == "error"]
        total = [f for f in refusals if not f.params.keys() & {"nth", "probability"}]
        for death in deaths(self.node):
            seen = max((look.start for look in self._looks if look.end < death.active), default=0)
            refused = [f.active for f in total if death.active <= f.healing]
            if min(refused, default=math.inf) + 1 > seen:
                until = death.active
        return until

    def behave(self, settings: str, by: str = "tester", label: str = "") -> Call:
        """Changes some of the settings latency, errors and lose, which are given as a query."""
        before = self._settings[-1][1] if self._settings else {}
        self._settings.append((time.time(), before | dict(parse_qsl(settings))))
        return expect(call(self.node, "POST", "/behave?" + settings, by=by, label=label), 200)

    def periods(self) -> list[tuple[float, float, dict[str, str]]]:
        """Returns the start, the end and the settings of each behaviour."""
        changes = itertools.pairwise([*self._settings, (math.inf, {})])
        return [(start, end, settings) for (start, settings), (end, _) in changes]

    def failing(self) -> list[tuple[float, float]]:
        """Returns the periods in which the tester has let the ledger fail."""
        return [(start, end) for start, end, s in self.periods() if "1" in (s.get("errors"), s.get("lose"))]

    def storing(self, record: Record, label: str) -> Call:
        """Returns the request that has stored a record, for a diagram."""
        return Call(self.program, self.node, label, record.time, status=201)

    def showing(self, note: str) -> Call:
        """Returns the latest look, for a diagram."""
        return replace(self._looks[-1], note=note)

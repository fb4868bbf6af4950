"""The vault's routes, its record of who has used it, and its metrics. You need not read this to solve the task."""

import json
import sys
import threading
import time
import traceback
from collections.abc import Callable
from dataclasses import dataclass

import pages
from pages import Response

KEPT_OWNERS = 500


class Refused(Exception):
    """Rejects a request with status 412, which tells a contender that it is no longer the owner."""


@dataclass
class Owner:
    name: str
    token: int
    first: float
    last: float
    uses: int = 0
    stale: int = 0  # uses after a newer owner had begun
    gap_ms: int = 0  # how long the vault was unused before this owner


class Record:
    """Observes the uses of the vault. It prevents none."""

    def __init__(self) -> None:
        self.mutex = threading.Lock()
        self.newest = 0
        self.latest: dict[str, tuple[str, float]] = {}  # the owner and time of the last use, by outcome
        self.reset()

    def reset(self) -> Response:
        self.start = time.time()
        self.owners: list[Owner] = []
        self.uses = self.stale = self.refused = 0
        return Response(200, "ok")

    def add_use(self, name: str, token: int) -> None:
        now = time.time()
        owner = next((o for o in self.owners if (o.name, o.token) == (name, token)), None)
        if owner is None:
            gap = now - max((o.last for o in self.owners), default=now)
            owner = Owner(name, token, now, now, gap_ms=round(gap * 1000))
            self.owners = [*self.owners, owner][-KEPT_OWNERS:]

        stale = token < self.newest
        self.newest = max(self.newest, token)
        self.latest["stale" if stale else "current"] = name, now
        self.uses += 1
        self.stale += stale
        owner.last = now
        owner.uses += 1
        owner.stale += stale

    def add_refusal(self, name: str) -> None:
        self.refused += 1
        self.latest["refused"] = name, time.time()

    def gap_ms(self) -> int:
        return self.owners[-1].gap_ms if self.owners else 0

    def as_table(self) -> Response:
        now = time.time()
        owners = [
            vars(o) | {"first": f"{now - o.first:.0f}s ago", "last": f"{now - o.last:.0f}s ago"} for o in self.owners
        ]
        counts = {"uses": self.uses, "stale": self.stale, "refused": self.refused}
        return Response(200, {"newest_token": self.newest, **counts, "gap_ms": self.gap_ms(), "owners": owners})

    def as_history(self) -> Response:
        """Returns the history of a lock, which an owner acquires with its first use and releases with its last."""
        clients: dict[str, int] = {}
        events = []
        for o in self.owners:
            who = {"client": clients.setdefault(o.name, len(clients)), "node": o.name, "key": "vault"}
            for at, what in (o.first, {"f": "acquire", "token": o.token}), (o.last, {"f": "release"}):
                since = round((at - self.start) * 1e9)
                for kind in "invoke", "ok":
                    events.append((since, json.dumps({"type": kind, **who, **what, "time_ns": since})))
        lines = "".join(line + "\n" for _, line in sorted(events, key=lambda event: event[0]))
        return Response(200, lines.encode(), {"Content-Type": "application/x-ndjson"})

    def as_metrics(self) -> Response:
        values: dict[str, float] = {"uses_total": self.uses, "stale": self.stale, "refused": self.refused}
        values |= {"token": self.newest, "gap_ms": self.gap_ms()}
        for outcome, (owner, at) in self.latest.items():
            labels = f'outcome="{outcome}",owner={json.dumps(owner, ensure_ascii=False)}'
            values[f"last_use_seconds{{{labels}}}"] = round(max(time.time() - at, 0), 3)
        return pages.metrics({f"vault_{series}": value for series, value in values.items()})


_record = Record()

ROUTES: dict[str, Callable[[], Response]] = {
    "GET /healthz": lambda: Response(200, "ok"),
    "GET /owners": _record.as_table,
    "GET /history": _record.as_history,
    "GET /metrics": _record.as_metrics,
    "POST /reset": _record.reset,
}


def write(owner: str, token: int) -> None:
    """Stands for the work that only one owner may do."""
    with _record.mutex:
        _record.add_use(owner, token)


def _use(use: Callable[[str, int], None], parameters: dict[str, str]) -> Response:
    owner, token = parameters.get("owner", ""), parameters.get("token", "")
    if not (owner and owner.isprintable() and token.isdecimal() and 0 < float(token) < 2**63):
        return Response(400, "owner and token are required: /use?owner=NAME&token=NUMBER")

    try:
        use(owner, int(token))
    except Refused as reason:
        with _record.mutex:
            _record.add_refusal(owner)
        return Response(412, str(reason))
    except Exception as error:
        sys.stderr.write(traceback.format_exc())
        return Response(500, repr(error))
    return Response(200, "ok")


def serve(use: Callable[[str, int], None]) -> None:
    """Calls use for each POST /use?owner=NAME&token=NUMBER on port 8080."""

    def respond(request: pages.Request) -> Response:
        route = f"{request.method} {request.path}"
        if route == "POST /use":
            return _use(use, request.parameters)
        if route not in ROUTES:
            return Response(404, f"the routes are POST /use, {', '.join(ROUTES)}")
        with _record.mutex:
            return ROUTES[route]()

    pages.start(respond)
    threading.Event().wait()

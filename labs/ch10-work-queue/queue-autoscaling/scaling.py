"""Connects scaler.py to the queue and the worker, and serves its state and metrics on port 8080."""

import json
import threading
import time
from collections.abc import Iterator
from dataclasses import asdict, dataclass, field
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any


@dataclass(frozen=True)
class Load:
    waiting: int = 0
    arrivals_per_second: float = 0
    processing_seconds: float = 0


@dataclass
class State:
    slots: int = 0
    need: int = 0
    turns: int = 0  # reversals: fewer slots after more, or more after fewer
    seen: Load = field(default_factory=Load)
    changes: int = 0
    direction: int = 0  # of the last change


state = State()


def measurements() -> Iterator[Load]:
    """Yields the queue's statistics once per second."""
    server = ThreadingHTTPServer(("", 8080), Pages)
    threading.Thread(target=server.serve_forever, daemon=True).start()

    while True:
        due = time.monotonic() + 1
        if stats := call("GET", "queue", "/stats"):
            state.seen = Load(stats["waiting"], stats["arrivals_per_second"], stats["processing_seconds"])
            yield state.seen
        time.sleep(max(due - time.monotonic(), 0))


def set_slots(slots: int, needed: int) -> None:
    """Gives the worker a number of slots. needed is the current result of the rule, for the dashboard."""
    slots, state.need = whole_number(slots), whole_number(needed)
    if slots != state.slots:
        print(f"slots: {state.slots} -> {slots}, for {state.seen}")
        direction = 1 if slots > state.slots else -1
        if direction == -state.direction:
            state.turns += 1
        state.slots, state.direction, state.changes = slots, direction, state.changes + 1

    # Also without a change, because a restarted worker does not know its number of slots.
    call("PUT", "worker", f"/slots?n={slots}")


def whole_number(slots: float) -> int:
    if slots < 0 or slots != int(slots):
        raise ValueError(f"the worker cannot have {slots:.3g} slots: it needs a whole number, 0 or more")
    return int(slots)


def call(method: str, host: str, path: str) -> Any:
    """Returns the JSON of a response, or None after a failure."""
    connection = HTTPConnection(host, 8080, timeout=3)
    try:
        connection.request(method, path)
        response = connection.getresponse()
        if response.status == 200:
            return json.load(response)
        print(f"WARN {method} {path}: {host} returned {response.status}")
    except (OSError, HTTPException) as error:
        print(f"WARN {method} {path}: cannot reach {host}: {error}")
    finally:
        connection.close()
    return None


def state_text() -> str:
    seen = ", ".join(f"{name} {value:.3g}" for name, value in asdict(state.seen).items())
    return f"slots  {state.slots}\nneed   {state.need}\nturns  {state.turns}\nseen   {seen}\n"


def metrics_text() -> str:
    gauges = {"scaler_slots": state.slots, "scaler_need": state.need, "scaler_turns": state.turns}
    text = "".join(f"# TYPE {name} gauge\n{name} {value}\n" for name, value in gauges.items())
    return text + f"# TYPE scaler_changes_total counter\nscaler_changes_total {state.changes}\n"


class Pages(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        match self.path:
            case "/healthz":
                self.respond("ok\n")
            case "/metrics":
                self.respond(metrics_text())
            case "/state":
                self.respond(json.dumps(asdict(state), separators=(",", ":")) + "\n", "application/json")
            case "/state.txt":
                self.respond(state_text())
            case _:
                self.send_error(404)

    def respond(self, text: str, content_type: str = "text/plain") -> None:
        self.send_response(200)
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(text.encode())))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, format: str, *args: Any) -> None:
        pass

"""Carries out the choice of broker.py, and reports it on /status, /healthz and /metrics."""

import threading
import time
from collections.abc import Iterator
from dataclasses import asdict, dataclass, field, replace

import discovery
import pages
from discovery import Server
from proxy import Proxy
from settings import CHECK_EVERY, ENVIRONMENT

MYSQL_PORT = 3306


@dataclass(frozen=True)
class State:
    """What the broker knew at the end of a round."""

    current: str = ""
    switches: int = 0  # not counting the first choice
    gap: float = 0  # at the last switch, the seconds since the previous server had passed a check
    seen: float | None = None  # when the current server, or else the last one, passed a check
    servers: list[Server] = field(default_factory=list)


_state = State()
_proxy = Proxy(MYSQL_PORT)


def rounds() -> Iterator[None]:
    """Starts the broker's servers, and keeps a fixed pace. A round that takes too long delays the next one."""
    threading.Thread(target=_proxy.serve_forever, daemon=True).start()
    pages.start(_respond, pages.PORT)
    due = time.monotonic()
    while True:
        yield
        now = time.monotonic()
        due = max(due + CHECK_EVERY, now)
        time.sleep(due - now)


def use(current: Server | None, servers: list[Server]) -> None:
    global _state
    address, now = current.address if current else "", time.monotonic()
    passed = {server.address for server in servers if not server.problem}
    switches, gap, seen = _state.switches, _state.gap, now if _state.current in passed else _state.seen

    if address != _state.current:
        print(f"switches from {_state.current or 'no server'} to {address or 'no server'}")
        _proxy.switch(address)
        if address and seen is not None:
            switches, gap = switches + 1, round(now - seen, 3)
    _state = State(address, switches, gap, now if address in passed else seen, [replace(s) for s in servers])


def _respond(request: pages.Request) -> pages.Response:
    state = _state
    match request.path:
        case "/status":
            return pages.Response(200, _status(state))
        case "/healthz":
            return pages.Response(200, "ok") if state.current else pages.Response(503, "no server is healthy")
        case "/metrics":
            return pages.metrics(_metrics(state))
    return pages.Response(404, "the broker has /status, /healthz and /metrics")


def _status(state: State) -> pages.Fields:
    return {
        "environment": ENVIRONMENT,
        "current": state.current,
        "switches": state.switches,
        "gap_seconds": state.gap,
        "servers": [asdict(server) for server in state.servers],
        "connections": len(_proxy.clients),
        **({"problem": discovery.problem} if discovery.problem else {}),
    }


def _metrics(state: State) -> dict[str, float]:
    values = {
        "broker_switches_total": state.switches,
        "broker_gap_seconds": state.gap,
        "broker_connections": len(_proxy.clients),
        "broker_servers_well": sum(server.well for server in state.servers),
    }
    for server in state.servers:
        address = server.address.replace("\\", "\\\\").replace('"', '\\"')
        host = address.rpartition(":")[0] or address
        values[f'broker_server{{address="{address}",host="{host}",state="{_describe(server, state)}"}}'] = 1
    return values


def _describe(server: Server, state: State) -> str:
    if not server.well:
        return "dead"
    if server.failures:
        return "suspect"
    return "current" if server.address == state.current else "spare"

"""A contender's clients for etcd and the vault, its wait for the lock, and its metrics. The tasks do not need this."""

import base64
import contextlib
import http.client
import json
import signal
import socket
import sys
import threading
import time
import traceback
from collections.abc import Callable
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

NAME = socket.gethostname()
ETCD, VAULT, PAGES = ("etcd", 2379), ("vault", 8080), ("", 8080)
TIMEOUT = 1  # seconds for a request
LOCK_POLL = 0.1  # seconds between two reads of the lock, while waiting for it
NEXT_POLL = 0.5  # seconds between two reads of NEXT, while owning the lock

OWNER = "locks/vault/owner"  # the lock
NEXT = "locks/vault/next"  # names a contender to which the owner must hand the lock over


class HandOver(BaseException):
    """Ends an owner's loop, even if that catches every Exception."""


@dataclass
class Key:
    """A key in etcd. The default values stand for one that does not exist."""

    value: str = ""
    revision: int = 0  # of its last write
    lease: int = 0


@dataclass
class State:
    holds: bool = False  # own has got the lock, and has not returned yet
    token: int = 0  # the revision at which it got the lock
    lease: int = 0
    ttl: int = 0
    renewed: float = 0  # when it sent the last request that has started or renewed the lease
    uses: int = 0
    renewals: int = 0


class Connections(threading.local):
    def __init__(self) -> None:
        self.etcd = http.client.HTTPConnection(*ETCD, timeout=TIMEOUT)
        self.vault = http.client.HTTPConnection(*VAULT, timeout=TIMEOUT)


_state = State()
_connections = Connections()
_next = Key()  # as it was last read


def _post(connection: http.client.HTTPConnection, path: str, body: bytes = b"") -> bytes:
    try:
        connection.request("POST", path, body)
        response = connection.getresponse()
        text = response.read()
    except (OSError, http.client.HTTPException) as error:
        connection.close()
        raise ConnectionError(f"{connection.host} does not respond: {error}") from None
    if response.status != 200:
        raise ConnectionError(f"{connection.host} returned {response.status}: {text.decode(errors='replace')}")
    return text


def _etcd(operation: str, request: object) -> Any:
    """Calls etcd's JSON gateway. It encodes keys and values in Base64, and leaves out fields that are 0 or false."""
    return json.loads(_post(_connections.etcd, "/v3/" + operation, json.dumps(request).encode()))


def _encode(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def _read() -> tuple[Key, Key]:
    """Returns the keys OWNER and NEXT."""
    keys = {}
    for found in _etcd("kv/range", {"key": _encode(NEXT), "range_end": _encode(OWNER + "\0")}).get("kvs", []):
        value = base64.b64decode(found.get("value", "")).decode(errors="replace")
        keys[found["key"]] = Key(value, int(found["mod_revision"]), int(found.get("lease", 0)))
    return keys.get(_encode(OWNER), Key()), keys.get(_encode(NEXT), Key())


def _revoke(lease: int) -> None:
    if lease:
        with contextlib.suppress(ConnectionError):  # then it expires
            _etcd("lease/revoke", {"ID": lease})


def grant(ttl: int) -> int:
    """Asks etcd for a lease of ttl whole seconds, and returns its ID."""
    sent = time.monotonic()
    granted = _etcd("lease/grant", {"TTL": ttl})
    _state.lease, _state.ttl, _state.renewed = int(granted["ID"]), int(granted["TTL"]), sent
    return _state.lease


def lock(lease: int) -> bool:
    """Creates the key OWNER unless it exists. Returns whether it did."""
    owner, successor = _encode(OWNER), _encode(NEXT)
    free = {"key": owner, "target": "CREATE", "create_revision": 0}
    take = {"key": owner, "value": _encode(NAME), "lease": lease}

    named = _next
    in_turn = {"key": successor, "target": "MOD", "mod_revision": named.revision}
    changes = [{"request_put": take}, {"request_delete_range": {"key": successor}}]
    result = _etcd("kv/txn", {"compare": [free, in_turn], "success": changes})
    if not result.get("succeeded"):
        _revoke(lease)
        return False

    _state.holds, _state.token = True, int(result["header"]["revision"])
    print(f"acquired the lock, token {_state.token}")
    _revoke(named.lease)  # its key is gone
    return True


def keep_alive(lease: int) -> bool:
    """Restarts the TTL of a lease. Returns False if it has expired, or was revoked."""
    sent = time.monotonic()
    response = _etcd("lease/keepalive", {"ID": lease})
    if "result" not in response:
        raise ConnectionError(f"etcd returned {response}")

    alive = int(response["result"].get("TTL", 0)) > 0
    if alive and lease == _state.lease:
        _state.renewed = sent
        _state.renewals += 1
    return alive


def use_vault() -> None:
    """Stands for the work that only one owner may do. It ignores a vault that does not respond."""
    if _next.revision > _state.token and _next.value != NAME:
        raise HandOver
    with contextlib.suppress(ConnectionError):
        _post(_connections.vault, f"/use?owner={NAME}&token={_state.token}")
        _state.uses += 1


def _look_for_successor() -> None:
    global _next
    while True:
        time.sleep(NEXT_POLL)
        if _state.holds:
            with contextlib.suppress(ConnectionError):
                _, _next = _read()


def _wait_for_turn() -> None:
    """Returns when the lock is free, unless another contender is named as the next owner. It logs outages of etcd."""
    global _next
    known = _state.token  # the revision of the lock that it has seen last
    failing, back_since = False, 0.0
    while True:
        try:
            owner, _next = _read()
        except ConnectionError as error:
            if not failing:
                print(error)
            failing, back_since = True, 0
        else:
            if failing and owner.revision and owner.revision == known:
                print(f"etcd is back, and the lock still belongs to {owner.value}")
                back_since = time.monotonic()
            elif failing:
                print("etcd is back")
            elif back_since and owner.revision != known:
                print(f"that lock ended {time.monotonic() - back_since:.1f} s after etcd was back")
                back_since = 0
            failing, known = False, owner.revision

            if not owner.revision and _next.value in ("", NAME):
                return
        time.sleep(LOCK_POLL)


def _contend(own: Callable[[], None]) -> None:
    """Runs own once. Only a planned end releases the lock: otherwise, its lease has to expire."""
    try:
        own()
    except HandOver:
        print(f"hands the lock over to {_next.value}")
        _state.holds = False
        _revoke(_state.lease)
    except SystemExit:
        _revoke(_state.lease)
        raise
    except ConnectionError as error:
        print(error)
    except Exception:
        traceback.print_exc()

    if _state.holds:
        _state.holds = False
        print("does not own the lock any more")


def _metrics() -> str:
    values: dict[str, float] = {"holds": int(_state.holds), "token": _state.token}
    values |= {"uses_total": _state.uses, "renewals_total": _state.renewals}
    if _state.holds:
        values["lease_left"] = max(0, 1 - (time.monotonic() - _state.renewed) / _state.ttl)

    text = ""
    for name, value in values.items():
        kind = "counter" if name.endswith("_total") else "gauge"
        text += f"# TYPE contender_{name} {kind}\ncontender_{name} {value}\n"
    return text


def _status() -> str:
    status = {name: getattr(_state, name) for name in ("holds", "token", "uses", "renewals")}
    return json.dumps({"name": NAME, **status}, separators=(",", ":")) + "\n"


ROUTES: dict[str, tuple[str, Callable[[], str]]] = {
    "/healthz": ("text/plain", lambda: "ok\n"),
    "/metrics": ("text/plain; version=0.0.4", _metrics),
    "/status": ("application/json", _status),
}


class Server(ThreadingHTTPServer):
    def handle_error(self, *_: object) -> None:
        if not isinstance(sys.exception(), ConnectionError):  # a client may go away at any time
            traceback.print_exc()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1  # one packet per response

    def log_message(self, *_: object) -> None:
        pass

    def do_GET(self) -> None:
        content_type, page = ROUTES.get(self.path, ("text/plain", lambda: f"the routes are {', '.join(ROUTES)}\n"))
        body = page().encode()
        self.send_response_only(200 if self.path in ROUTES else 404)
        self.send_header("Content-Type", content_type)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def serve(own: Callable[[], None]) -> None:
    """Calls own whenever it is this contender's turn, until the process is stopped."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    threading.Thread(target=Server(PAGES, Handler).serve_forever, daemon=True).start()
    threading.Thread(target=_look_for_successor, daemon=True).start()
    while True:
        _wait_for_turn()
        _contend(own)
        time.sleep(LOCK_POLL)

"""A client for etcd's JSON gateway.

etcd = Etcd()
etcd.put("color", "blue")
etcd.get("color").value
lease = etcd.grant(5)
etcd.txn(when=[Compare("lock", created=0)], then=[Put("lock", "alice", lease)])
for key in etcd.watch("color"): print(key)
"""

import base64
import contextlib
import http.client
import json
import socket
from collections.abc import Generator, Iterable, Iterator
from dataclasses import KW_ONLY, dataclass
from typing import Any

from peer import Peer

NOT_FOUND = 5  # gRPC's status code
PROBE_INTERVAL = 5  # seconds between TCP's probes on an idle watch

Fields = dict[str, Any]


class Rejected(ConnectionError):
    """etcd has responded with an error. The code is gRPC's status code."""

    def __init__(self, error: Fields) -> None:
        super().__init__(f"etcd rejects the request: {error.get('message')}")
        self.code = error.get("code")


@dataclass(frozen=True)
class Key:
    """A key with its value. Each write increases etcd's revision. A watch reports a deleted key with created=0."""

    name: str
    value: str
    created: int  # the revision that created it
    modified: int  # the revision of its last write
    lease: int  # 0 if it has none


@dataclass(frozen=True)
class Compare:
    """Holds if the key has all the given fields. A key that does not exist has no value, and 0 in the others."""

    key: str
    _: KW_ONLY
    value: str | None = None
    created: int | None = None
    modified: int | None = None
    lease: int | None = None


@dataclass(frozen=True)
class Put:
    key: str
    value: str
    lease: int = 0


@dataclass(frozen=True)
class Delete:
    key: str


class Etcd:
    """Threads may share a client. A request raises ConnectionError if it fails, and is never retried."""

    def __init__(self, address: str = "etcd:2379", timeout: float = 2, namespace: str = "") -> None:
        """The timeout is in seconds. The namespace is a prefix that all keys have in etcd, but not in this client."""
        self.address, self.timeout, self.namespace = address.removeprefix("http://"), timeout, namespace
        self._peer = Peer(self.address, timeout)

    def __repr__(self) -> str:
        return f"Etcd({self.address!r})"

    def get(self, key: str) -> Key | None:
        return next(iter(self._read({"key": self._name(key)})), None)

    def get_all(self, prefix: str = "") -> list[Key]:
        """Returns the keys that begin with the prefix, in the order of their names."""
        start = (self.namespace + prefix).encode()
        end = start[:-1] + bytes([start[-1] + 1]) if start else b"\0"
        return self._read({"key": _encode(start or b"\0"), "range_end": _encode(end)})

    def put(self, key: str, value: str, lease: int = 0) -> int:
        """Returns the revision of the write. etcd deletes a key when its lease ends."""
        return self.txn(then=[Put(key, value, lease)])

    def delete(self, key: str) -> bool:
        """Returns whether the key existed."""
        return "deleted" in self.call("kv/deleterange", {"key": self._name(key)})

    def txn(self, when: Iterable[Compare] = (), then: Iterable[Put | Delete] = ()) -> int:
        """Runs the operations if all comparisons hold, in one atomic step. Returns the revision, or 0 if one fails."""
        comparisons = [fields for compare in when for fields in self._comparisons(compare)]
        response = self.call("kv/txn", {"compare": comparisons, "success": [*map(self._operation, then)]})
        return int(response["header"]["revision"]) if response.get("succeeded") else 0

    def grant(self, ttl: int) -> int:
        """Creates a lease of ttl whole seconds, and returns its ID. etcd extends a TTL that is too short."""
        return int(self.call("lease/grant", {"TTL": ttl})["ID"])

    def keep_alive(self, lease: int) -> bool:
        """Restarts the TTL of a lease. Returns False if it has expired, or was revoked."""
        return int(self.call("lease/keepalive", {"ID": lease})["result"].get("TTL", 0)) > 0

    def revoke(self, lease: int) -> bool:
        """Ends a lease, which deletes its keys. Returns False if it had already ended."""
        try:
            self.call("lease/revoke", {"ID": lease})
        except Rejected as error:
            if error.code != NOT_FOUND:
                raise
            return False
        return True

    def watch(self, key: str) -> Iterator[Key]:
        """Reports each change of the key after this call. The iterator raises ConnectionError if the stream breaks."""
        responses = self.stream("watch", {"create_request": {"key": self._name(key)}})
        next(responses)  # etcd confirms the watch
        return (self._key(event["kv"]) for response in responses for event in response["result"].get("events", []))

    def call(self, operation: str, request: Fields) -> Fields:
        """Sends any request, such as call("lease/leases", {}). Keys and values are in Base64."""
        reply = self._peer.send("POST", f"/v3/{operation}", request)
        return _parse(reply.status, reply.body)

    def stream(self, operation: str, request: Fields) -> Generator[Fields, None, None]:
        """Is like call for an endless stream of responses. Only the first one has a timeout."""
        connection = http.client.HTTPConnection(self.address, timeout=self.timeout)
        with contextlib.closing(connection):
            try:
                connection.request("POST", f"/v3/{operation}", json.dumps(request).encode())
                sock, response = connection.sock, connection.getresponse()
                _wait_patiently(sock)
                for line in response:
                    yield _parse(response.status, line)
            except Rejected:
                raise
            except (OSError, http.client.HTTPException) as error:
                raise ConnectionError(f"{connection.host} does not respond: {error}") from None
        raise ConnectionError(f"{connection.host} has ended the stream")

    def _name(self, key: str) -> str:
        return _encode((self.namespace + key).encode())

    def _read(self, request: Fields) -> list[Key]:
        return [*map(self._key, self.call("kv/range", request).get("kvs", []))]

    def _key(self, fields: Fields) -> Key:
        """The gateway leaves out the fields that are empty or 0."""
        name, value = (base64.b64decode(fields.get(field, "")).decode(errors="replace") for field in ("key", "value"))
        numbers = (int(fields.get(field, 0)) for field in ("create_revision", "mod_revision", "lease"))
        return Key(name.removeprefix(self.namespace), value, *numbers)

    def _comparisons(self, compare: Compare) -> list[Fields]:
        targets = [
            ("VALUE", "value", None if compare.value is None else _encode(compare.value.encode())),
            ("CREATE", "create_revision", compare.created),
            ("MOD", "mod_revision", compare.modified),
            ("LEASE", "lease", compare.lease),
        ]
        key = self._name(compare.key)
        if all(wanted is None for _, _, wanted in targets):
            raise ValueError("Compare needs value, created, modified or lease")
        return [{"key": key, "target": target, name: wanted} for target, name, wanted in targets if wanted is not None]

    def _operation(self, operation: Put | Delete) -> Fields:
        key = self._name(operation.key)
        if isinstance(operation, Delete):
            return {"request_delete_range": {"key": key}}
        return {"request_put": {"key": key, "value": _encode(operation.value.encode()), "lease": operation.lease}}


def _encode(data: bytes) -> str:
    return base64.b64encode(data).decode()


def _parse(status: int, body: bytes) -> Fields:
    try:
        response: Fields = json.loads(body)
    except ValueError:
        raise Rejected({"message": f"status {status}: {body.decode(errors='replace').strip()}"}) from None

    if status != 200 or "error" in response:  # a stream reports its errors with status 200
        raise Rejected(response["error"] if isinstance(response.get("error"), dict) else response)
    return response


def _wait_patiently(sock: socket.socket) -> None:
    """Replaces the timeout with TCP's probes, which tell an idle server from one that is gone."""
    sock.settimeout(None)
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for option in "TCP_KEEPIDLE", "TCP_KEEPINTVL":
        if hasattr(socket, option):
            sock.setsockopt(socket.IPPROTO_TCP, getattr(socket, option), PROBE_INTERVAL)

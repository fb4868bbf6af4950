"""An etcd in memory, for checks. It simulates the gateway, so a program still runs the real client's code."""

import base64
import itertools
import threading
import time
from collections.abc import Callable, Generator
from typing import NoReturn

from etcd_client import NOT_FOUND, Etcd, Fields, Rejected

MIN_TTL = 2  # seconds, with etcd's default election timeout
INVALID_ARGUMENT = 3  # gRPC's status code

COMPARED_FIELDS = {"VALUE": "value", "CREATE": "create_revision", "MOD": "mod_revision", "LEASE": "lease"}


class SimulatedEtcd(Etcd):
    def __init__(self, lacks: Callable[[str], NoReturn]) -> None:
        """It calls lacks with the name of anything that it cannot simulate."""
        super().__init__()
        self._lacks = lacks
        self._mutex = threading.Lock()
        self._revision = 1
        self._keys: dict[str, Fields] = {}  # by their encoded names
        self._leases: dict[int, tuple[int, float]] = {}  # the TTL and the end of each
        self._lease_ids = itertools.count(7001)

    def stream(self, operation: str, request: Fields) -> Generator[Fields, None, None]:
        self._lacks(f"etcd's {operation}")

    def call(self, operation: str, request: Fields) -> Fields:
        handlers: dict[str, tuple[Callable[[Fields], Fields], set[str]]] = {
            "kv/range": (self._range, {"key", "range_end"}),
            "kv/deleterange": (self._delete, {"key"}),
            "kv/txn": (self._txn, {"compare", "success"}),
            "lease/grant": (self._grant, {"TTL"}),
            "lease/keepalive": (self._keep_alive, {"ID"}),
            "lease/revoke": (self._revoke, {"ID"}),
        }
        if operation not in handlers:
            self._lacks(f"etcd's {operation}")
        handle, fields = handlers[operation]
        self._allow(request, fields)

        with self._mutex:
            for lease, (_, end) in list(self._leases.items()):
                if end <= time.monotonic():
                    self._revoke({"ID": lease})
            return handle(request) | {"header": {"revision": str(self._revision)}}

    def _allow(self, request: Fields, fields: set[str]) -> None:
        if unknown := request.keys() - fields:
            self._lacks(f"the field {min(unknown)} in a request to etcd")

    def _range(self, request: Fields) -> Fields:
        start = base64.b64decode(request["key"])
        end = base64.b64decode(request["range_end"]) if "range_end" in request else start + b"\0"
        by_name = sorted((base64.b64decode(key), fields) for key, fields in self._keys.items())
        found = [fields for name, fields in by_name if start <= name and (end == b"\0" or name < end)]
        return {"kvs": found} if found else {}

    def _delete(self, request: Fields) -> Fields:
        return {"deleted": "1"} if self._write({request["key"]: None}) else {}

    def _txn(self, request: Fields) -> Fields:
        writes: dict[str, Fields | None] = {}
        for operation in request.get("success", []):
            self._allow(operation, {"request_put", "request_delete_range"})
            put = operation.get("request_put")
            target = put or operation["request_delete_range"]
            self._allow(target, {"key", "value", "lease"} if put else {"key"})
            if target["key"] in writes and (put or writes[target["key"]]):
                raise Rejected({"code": INVALID_ARGUMENT, "message": "etcdserver: duplicate key given in txn request"})
            writes[target["key"]] = put

        if not all([*map(self._holds, request.get("compare", []))]):
            return {}
        for put in filter(None, writes.values()):
            if lease := int(put.get("lease", 0)):
                self._require_lease(lease)
        self._write(writes)
        return {"succeeded": True}

    def _holds(self, comparison: Fields) -> bool:
        self._allow(comparison, {"key", "target", *COMPARED_FIELDS.values()})
        name = COMPARED_FIELDS.get(comparison.get("target", "")) or self._lacks("this target of a comparison")
        stored = self._keys.get(comparison["key"], {})
        if name == "value":
            return bool(stored) and stored["value"] == comparison.get("value", "")
        return int(stored.get(name, 0)) == int(comparison.get(name, 0))

    def _write(self, writes: dict[str, Fields | None]) -> bool:
        """Applies puts and deletions (None) in one revision, and returns whether anything has changed."""
        writes = {key: put for key, put in writes.items() if put or key in self._keys}
        self._revision += bool(writes)
        for key, put in writes.items():
            created = self._keys.pop(key, {}).get("create_revision", str(self._revision))
            if put:
                revisions = {"create_revision": created, "mod_revision": str(self._revision)}
                self._keys[key] = {"value": "", **put, "lease": str(put.get("lease", 0)), **revisions}
        return bool(writes)

    def _grant(self, request: Fields) -> Fields:
        if not isinstance(request["TTL"], int):
            self._lacks("a TTL that is not an int")
        lease, ttl = next(self._lease_ids), max(request["TTL"], MIN_TTL)
        self._leases[lease] = ttl, time.monotonic() + ttl
        return {"ID": str(lease), "TTL": str(ttl)}

    def _keep_alive(self, request: Fields) -> Fields:
        lease = int(request["ID"])
        if lease not in self._leases:
            return {"result": {"ID": str(lease)}}
        ttl, _ = self._leases[lease]
        self._leases[lease] = ttl, time.monotonic() + ttl
        return {"result": {"ID": str(lease), "TTL": str(ttl)}}

    def _revoke(self, request: Fields) -> Fields:
        lease = int(request["ID"])
        self._require_lease(lease)
        del self._leases[lease]
        self._write({key: None for key, fields in self._keys.items() if int(fields["lease"]) == lease})
        return {}

    def _require_lease(self, lease: int) -> None:
        if lease not in self._leases:
            raise Rejected({"code": NOT_FOUND, "message": "etcdserver: requested lease not found"})

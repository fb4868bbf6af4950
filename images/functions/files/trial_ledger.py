"""Stands in for the services that a function calls, like `ddsctl node ledger`. A check chooses its failures."""

import enum
import json
import threading
from collections.abc import Callable
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qsl, urlsplit

MAX_FAILURES = 50  # of one attempt; a host would have stopped it by then

Response = tuple[int, Any] | None  # without one, the connection is closed


class Trouble(enum.Enum):
    """What happens to all requests of one attempt."""

    REJECTED = enum.auto()
    UNREACHED = enum.auto()
    RESPONSE_LOST = enum.auto()
    KILLED_BEFORE = enum.auto()  # the process dies just before its request leaves
    KILLED_AFTER = enum.auto()  # it dies before it reads the response


@dataclass(frozen=True)
class Record:
    url: str
    data: dict[str, Any]


class Ledger:
    def __init__(self) -> None:
        self.records: list[Record] = []
        self._numbers: dict[tuple[str, str], int] = {}  # by URL and idempotency key
        self._lock = threading.Lock()
        self.begin_attempt(None, lambda: None)

        server = _Server(self)
        self.port = server.server_port
        threading.Thread(target=server.serve_forever, daemon=True).start()

    def begin_attempt(self, trouble: Trouble | None, kill: Callable[[], None]) -> None:
        self._trouble, self._kill, self._failures = trouble, kill, 0

    def post(self, url: str, key: str | None, data: Any) -> Response:
        if not isinstance(data, dict):
            return 400, {"error": "the body is not a JSON object"}

        with self._lock:
            if self._trouble is None:
                return self._record(url, key, data)
            if self._trouble in (Trouble.RESPONSE_LOST, Trouble.KILLED_AFTER):
                self._record(url, key, data)

            self._failures += 1
            if self._trouble in (Trouble.KILLED_BEFORE, Trouble.KILLED_AFTER) or self._failures > MAX_FAILURES:
                self._kill()
            return (503, {"error": "temporarily unavailable"}) if self._trouble is Trouble.REJECTED else None

    def _record(self, url: str, key: str | None, data: dict[str, Any]) -> Response:
        if key and (url, key) in self._numbers:
            return 200, {"number": self._numbers[url, key]}

        self.records.append(Record(url, data))
        if key:
            self._numbers[url, key] = len(self.records)
        return 201, {"number": len(self.records)}

    def get(self, url: str, fields: dict[str, str]) -> Response:
        def matches(record: Record) -> bool:
            wanted = {name: value for name, value in fields.items() if name != "limit"}
            return record.url == url and all(str(record.data.get(name)) == value for name, value in wanted.items())

        return 200, [{"number": n, "data": record.data} for n, record in enumerate(self.records, 1) if matches(record)]


class _Server(ThreadingHTTPServer):
    def __init__(self, ledger: Ledger) -> None:
        self.ledger = ledger
        super().__init__(("127.0.0.1", 0), _Handler)

    def handle_error(self, *_: object) -> None:
        """Ignores the broken connection of a process that was killed."""


class _Handler(BaseHTTPRequestHandler):
    server: _Server

    def do_GET(self) -> None:
        self._send(self.server.ledger.get(self._url(), dict(parse_qsl(urlsplit(self.path).query))))

    def do_POST(self) -> None:
        try:
            data = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))))
        except ValueError:
            data = None
        self._send(self.server.ledger.post(self._url(), self.headers.get("Idempotency-Key"), data))

    def _url(self) -> str:
        return f"http://{self.headers['Host']}{urlsplit(self.path).path}"

    def _send(self, response: Response) -> None:
        if response is not None:
            self.send_response(response[0])
            self.end_headers()
            self.wfile.write(json.dumps(response[1]).encode())

    def log_message(self, *_: object) -> None:
        """Keeps the requests out of the check's report."""

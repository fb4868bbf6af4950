"""The HTTP server of a lab's program, with the formats of its metrics and tables."""

import json
import socketserver
import sys
import threading
import traceback
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from email.message import Message
from http.server import BaseHTTPRequestHandler
from typing import Any
from urllib.parse import parse_qsl, unquote, urlsplit

PORT = 8080
MAX_BODY = 16 << 20  # bytes

Fields = dict[str, Any]


@dataclass(frozen=True)
class Request:
    method: str
    path: str  # without .txt
    parameters: dict[str, str]
    headers: Message
    body: bytes


@dataclass
class Response:
    """An object or a list is sent as JSON, or as aligned text if the path ends in .txt."""

    status: int
    content: str | bytes | Fields | list[Fields] = b""
    headers: dict[str, str] = field(default_factory=dict)


Respond = Callable[[Request], Response]


def start(respond: Respond, port: int = PORT) -> "Server":
    """Serves in the background, with a thread for each connection."""
    server = Server(("", port), _Handler)
    server.respond = respond
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server


def metrics(values: Mapping[str, float]) -> Response:
    """Formats series such as jobs_total{state="done"} for Prometheus. A name that ends in _total is a counter."""
    families: dict[str, list[str]] = {}
    for series, value in values.items():
        name = series.partition("{")[0]
        kind = "counter" if name.endswith("_total") else "gauge"
        families.setdefault(name, [f"# TYPE {name} {kind}"]).append(f"{series} {value + 0}")  # True is 1
    return Response(200, "\n".join(line for lines in families.values() for line in lines))


def as_text(content: Fields | list[Fields]) -> str:
    """Formats a list as a table, and an object as one line for each field, followed by its tables."""
    if isinstance(content, list):
        rows = [[*map(_cell, row.values())] for row in content]
        return _align([[name.upper() for name in content[0]], *rows]) if content else "none"

    tables = {name: v for name, v in content.items() if isinstance(v, list) and v and isinstance(v[0], dict)}
    lines = _align([[name, _cell(value)] for name, value in content.items() if name not in tables])
    return "\n\n".join([lines, *(f"{name}:\n{as_text(table)}" for name, table in tables.items())])


def _cell(value: object) -> str:
    if isinstance(value, list):
        return ", ".join(map(_cell, value)) or "none"
    return value if isinstance(value, str) else json.dumps(value)


def _align(rows: list[list[str]]) -> str:
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    return "\n".join("  ".join(map(str.ljust, row, widths)).rstrip() for row in rows)


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 1024
    respond: Respond

    def handle_error(self, *_: object) -> None:
        if not isinstance(sys.exception(), ConnectionError):  # a client may go away at any time
            traceback.print_exc()


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1  # one packet per response
    disable_nagle_algorithm = True
    server: Server

    def log_message(self, *_: object) -> None:
        pass

    def handle_request(self) -> None:
        url, length = urlsplit(self.path), self.headers.get("Content-Length", "0")
        if "Transfer-Encoding" in self.headers or not length.isdecimal() or int(length) > MAX_BODY:
            self.close_connection = True
            response = Response(400, f"a body needs a Content-Length of at most {MAX_BODY} bytes")
        else:
            path, parameters = unquote(url.path).removesuffix(".txt"), dict(parse_qsl(url.query))
            body = self.rfile.read(int(length))
            response = self.server.respond(Request(self.command, path, parameters, self.headers, body))

        kind, body = _encode(response.content, url.path.endswith(".txt"))
        self.send_response_only(response.status)
        for name, value in {"Content-Type": kind, **response.headers, "Content-Length": str(len(body))}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = do_PUT = do_DELETE = handle_request


def _encode(content: str | bytes | Fields | list[Fields], for_people: bool) -> tuple[str, bytes]:
    """Returns the media type and the body."""
    if isinstance(content, bytes):
        return "application/octet-stream", content
    if isinstance(content, str) or for_people:
        text = content if isinstance(content, str) else as_text(content)
        return "text/plain; charset=utf-8", f"{text}\n".encode()
    return "application/json", f"{json.dumps(content, separators=(',', ':'))}\n".encode()

"""The root's HTTP server and its metrics. You need not read this to solve the task."""

import heapq
import itertools
import json
import os
import re
import socketserver
import sys
import threading
import time
import traceback
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from client import Client
from leaves import Leaf, Query
from runaway import EndlessLoop, Guard

PORT = 8080
MAX_WORDS = 8
MAX_HITS = 100
MAX_QUERIES = 64  # at the same time; each of their lookups has a thread
TEXTS_TIMEOUT = 1  # seconds for the second round
START_TIMEOUT = 5  # seconds after which the root is ready without some of its leaves

Fields = dict[str, Any]


@dataclass(frozen=True)
class Result:
    scores: dict[int, int]  # by the number of each matching verse
    missing: list[str]  # the words whose lists have not arrived


Search = Callable[[list[str], list[Leaf]], Result]


@dataclass
class Response:
    status: int
    content: str | Fields | list[Fields]
    headers: dict[str, str] = field(default_factory=dict)


class Root:
    def __init__(self, search: Search, clients: list[Client]) -> None:
        self._search, self._clients = search, clients
        self._started = time.monotonic()
        self._turns = itertools.count()
        self._slots = threading.Semaphore(MAX_QUERIES)
        self._guard = Guard()
        self._next_report = 0.0
        self._lock = threading.Lock()
        self._counts: Counter[str] = Counter()

    def respond(self, path: str, parameters: dict[str, str]) -> Response:
        match path:
            case "/search":
                return self._respond_to_query(parameters)
            case "/leaves":
                return Response(200, [_status_of(client) for client in self._clients])
            case "/metrics":
                return Response(200, self._metrics())
            case "/healthz":
                return Response(200, "ok")
            case "/readyz":
                return Response(200, "ready") if self._is_ready() else Response(503, "the leaves have no index yet")
        return Response(404, "the routes are /search?q=WORDS, /leaves and /metrics")

    def _usable(self) -> list[Client]:
        return [client for client in self._clients if not client.suspended]

    def _is_ready(self) -> bool:
        needed = len(self._clients) if time.monotonic() < self._started + START_TIMEOUT else 1
        return len(self._usable()) >= needed

    def _respond_to_query(self, parameters: dict[str, str]) -> Response:
        words = list(dict.fromkeys(re.findall(r"[^\W_]+(?:['’]+[^\W_]+)*", parameters.get("q", "").lower())))
        if not 1 <= len(words) <= MAX_WORDS:
            return Response(400, f"a query needs 1 to {MAX_WORDS} words, for example ?q=light+darkness")
        limit = parameters.get("limit", "10")
        if not re.fullmatch("[0-9]{1,3}", limit) or int(limit) > MAX_HITS:
            return Response(400, f"limit must be a number from 0 to {MAX_HITS}")

        usable = self._usable()
        turn = next(self._turns) % max(1, len(usable))
        query = Query(usable[turn:] + usable[:turn])
        try:
            answer = self._answer(query, words, int(limit))
            response, kind = Response(200, answer), "complete" if answer["complete"] else "partial"
        except ConnectionError as error:
            response, kind = Response(503, str(error)), "none"
        except (Exception, EndlessLoop) as error:
            self._report(error)
            response, kind = Response(500, f"{type(error).__name__}: {error}"), "none"
        query.close()

        requests = _requests_of(query)
        with self._lock:
            self._counts.update({kind: 1, "hedges": requests["hedged"]})
        if isinstance(response.content, dict):
            response.content |= requests
        response.headers = {
            "X-Answer": kind,
            "X-Leaves": f"{requests['answered']}/{requests['asked']}",
            "X-Hedged": str(requests["hedged"]),
        }
        return response

    def _answer(self, query: Query, words: list[str], limit: int) -> Fields:
        if not query.leaves:
            raise ConnectionError("no leaf is available")
        if not self._slots.acquire(blocking=False):
            raise ConnectionError(f"{MAX_QUERIES} queries are already running")
        try:
            with self._guard.request():
                result = self._search(words, query.leaves)
        finally:
            self._slots.release()

        best = heapq.nsmallest(limit, result.scores, key=lambda verse: (-result.scores[verse], verse))
        missing = ["word " + word for word in result.missing]
        try:
            texts = query.fetch_texts(best).result(TEXTS_TIMEOUT) if best else []
        except (ConnectionError, TimeoutError):
            texts = [{"number": verse, "title": "", "text": ""} for verse in best]
            missing.append("texts")

        hits = [text | {"score": result.scores[verse]} for verse, text in zip(best, texts, strict=True)]
        answer = {"words": words, "total": len(result.scores), "hits": hits, "complete": not missing}
        return answer | {"missing": missing} if missing else answer

    def _report(self, error: BaseException) -> None:
        """Logs a mistake of the program, at most once per second."""
        if time.monotonic() >= self._next_report:
            self._next_report = time.monotonic() + 1
            sys.stderr.write("".join(traceback.format_exception(error)))

    def _metrics(self) -> str:
        lines = ["# TYPE search_answers_total counter"]
        for kind in "complete", "partial", "none":
            lines.append(f'search_answers_total{{answer="{kind}"}} {self._counts[kind]}')

        for name, value in {
            "search_hedges_total": self._counts["hedges"],
            "search_leaf_requests_total": sum(client.requests for client in self._clients),
            "search_leaf_failures_total": sum(client.failures for client in self._clients),
            "search_leaf_bytes_total": sum(client.received_bytes for client in self._clients),
            "search_leaves": len(self._clients),
            "search_leaves_usable": len(self._usable()),
        }.items():
            lines += [f"# TYPE {name} {'counter' if name.endswith('_total') else 'gauge'}", f"{name} {value}"]
        return "\n".join(lines)


def _requests_of(query: Query) -> dict[str, int]:
    """Counts the calls of a closed query."""
    return {
        "asked": len(query.calls),
        "answered": sum(not call.cancelled() and call.exception() is None for call in query.calls),
        "hedged": sum(call.hedged for call in query.calls),
        "repeated": sum(call.retries for call in query.calls),
    }


def _status_of(client: Client) -> Fields:
    host, port = client.address
    return {
        "leaf": client.name,
        "address": f"{host}:{port}" if host else "",
        "suspended": client.suspended,
        "requests": client.requests,
        "failures": client.failures,
    }


def _as_text(content: Fields | list[Fields]) -> str:
    """Formats a list as a table, and an object as one line for each field, followed by the table of its hits."""
    if isinstance(content, list):
        return _align([[name.upper() for name in content[0]], *([*map(_cell, row.values())] for row in content)])

    hits = content["hits"]
    lines = _align([[name, _cell(value)] for name, value in content.items() if name != "hits" or not hits])
    return f"{lines}\n\nhits:\n{_as_text(hits)}" if hits else lines


def _cell(value: object) -> str:
    if isinstance(value, list):
        return ", ".join(value) or "none"
    return value if isinstance(value, str) else json.dumps(value)


def _align(rows: list[list[str]]) -> str:
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    return "\n".join("  ".join(map(str.ljust, row, widths)).rstrip() for row in rows)


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 1024
    root: Root

    def handle_error(self, *_: object) -> None:
        if not isinstance(sys.exception(), ConnectionError):  # a client may go away at any time
            traceback.print_exc()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    wbufsize = -1  # one packet per response
    disable_nagle_algorithm = True
    server: Server

    def log_message(self, *_: object) -> None:
        pass

    def do_GET(self) -> None:
        url = urlsplit(self.path)
        response = self.server.root.respond(url.path.removesuffix(".txt"), dict(parse_qsl(url.query)))

        kind = "text/plain; charset=utf-8"
        if isinstance(response.content, str):
            text = response.content
        elif url.path.endswith(".txt"):
            text = _as_text(response.content)
        else:
            text, kind = json.dumps(response.content, separators=(",", ":")), "application/json"

        body = f"{text}\n".encode()
        self.send_response_only(response.status)
        for name, value in (response.headers | {"Content-Type": kind, "Content-Length": str(len(body))}).items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)


def serve(search: Search) -> None:
    """Calls search for each GET /search?q=WORDS, in a thread of its own. The variable LEAVES lists the leaves."""
    clients = [Client(name) for name in os.environ["LEAVES"].split()]
    for client in clients:
        threading.Thread(target=client.keep_healthy, daemon=True).start()

    with Server(("", PORT), Handler) as server:
        server.root = Root(search, clients)
        server.serve_forever()

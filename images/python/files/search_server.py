"""The HTTP API of a search root. images/node/search/README.md describes it."""

import asyncio
import os
import re
import sys
import threading
import time
import traceback
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

import pages
from pages import Fields, Request, Response
from runaway import EndlessLoop, Guard
from search_calls import Budget, Exchange
from search_client import Client
from search_loop import loop
from search_meter import Meter
from search_tree import Keeper, Layout, Tree

MAX_WORDS = 8
MAX_HITS = 100
MAX_QUERIES = 64  # at the same time


class BadRequest(Exception):
    """A parameter of the query is wrong."""


@dataclass(frozen=True)
class Question:
    words: list[str]
    limit: int  # of the hits
    parameters: Mapping[str, str]


@dataclass(frozen=True)
class Answer:
    total: int
    hits: list[Fields]
    missing: list[str]  # the parts of the index that have not responded


Answerer = Callable[[Question, Tree[Any], Exchange], Answer]


def serve(answer: Answerer, layout: Layout, budget: Budget) -> None:
    """Answers each GET /search in a thread of its own, and never returns. The variable LEAVES lists the leaves."""
    meter = Meter()
    keeper = Keeper(os.environ["LEAVES"].split(), layout, meter)
    pages.start(Root(answer, keeper, meter, budget).respond)
    asyncio.run_coroutine_threadsafe(keeper.run(), loop()).result()


class Root:
    def __init__(self, answer: Answerer, keeper: Keeper, meter: Meter, budget: Budget) -> None:
        self._answer, self._keeper, self._meter, self._budget = answer, keeper, meter, budget
        self._slots = threading.Semaphore(MAX_QUERIES)
        self._guard = Guard()
        self._next_report = 0.0

    def respond(self, request: Request) -> Response:
        tree = self._keeper.tree
        leaves = tree.leaves if tree else []
        match request.method, request.path:
            case "GET", "/search":
                try:
                    return self._search(_question_of(request.parameters))
                except BadRequest as error:
                    return Response(400, str(error))
            case "GET", "/leaves":
                return Response(200, [_status_of(leaf, tree) for leaf in leaves] if tree else [])
            case "GET", "/metrics":
                gauges = {"search_leaves": len(leaves), "search_leaves_usable": sum(not x.suspended for x in leaves)}
                return pages.metrics(dict(sorted((self._meter.values() | gauges).items())))
            case "GET", "/healthz":
                return Response(200, "ok")
            case "GET", "/readyz":
                is_ready = self._keeper.is_ready()
                return Response(200, "ready") if is_ready else Response(503, "the leaves have no index yet")
        return Response(404, "the routes are GET /search?q=WORDS, /leaves and /metrics")

    def _search(self, question: Question) -> Response:
        began, exchange = time.monotonic(), Exchange(self._meter, self._budget)
        try:
            content = self._fields_of(question, exchange)
            response, kind = Response(200, content), "complete" if content["complete"] else "partial"
        except BadRequest:
            raise
        except ConnectionError as error:
            response, kind = Response(503, str(error)), "none"
        except (Exception, EndlessLoop) as error:
            self._report(error)
            response, kind = Response(500, f"{type(error).__name__}: {error}"), "none"
        exchange.close()

        self._meter.count(f'search_answers_total{{answer="{kind}"}}')
        self._meter.count_response("root", began)
        self._count_parts(exchange)

        requests = _requests_of(exchange)
        if isinstance(response.content, dict):
            response.content |= requests
        response.headers = {
            "X-Answer": kind,
            "X-Leaves": f"{requests['answered']}/{requests['asked']}",
            "X-Hedged": str(requests["hedged"]),
        }
        return response

    def _fields_of(self, question: Question, exchange: Exchange) -> Fields:
        tree = self._keeper.tree
        if not tree:
            raise ConnectionError("the leaves have no index yet")
        if not self._slots.acquire(blocking=False):
            raise ConnectionError(f"{MAX_QUERIES} queries are already running")
        try:
            with self._guard.request():
                answer = self._answer(question, tree, exchange)
        finally:
            self._slots.release()

        fields = {"words": question.words, "total": answer.total, "hits": answer.hits, "complete": not answer.missing}
        return fields | {"missing": answer.missing} if answer.missing else fields

    def _count_parts(self, exchange: Exchange) -> None:
        if self._keeper.discovers:  # its addresses come and go, so the values of the label would have no limit
            return
        for call in exchange.calls:
            if call.part:
                leaf = call.winner.name.rpartition(":")[0] if call.winner and call.succeeded() else "none"
                self._meter.count(f'search_parts_total{{leaf="{leaf}",part="{call.part}"}}')

    def _report(self, error: BaseException) -> None:
        """Logs a mistake of the program, at most once per second."""
        if time.monotonic() >= self._next_report:
            self._next_report = time.monotonic() + 1
            sys.stderr.write("".join(traceback.format_exception(error)))


def _question_of(parameters: Mapping[str, str]) -> Question:
    words = list(dict.fromkeys(re.findall(r"[^\W_]+(?:['’]+[^\W_]+)*", parameters.get("q", "").lower())))
    if not 1 <= len(words) <= MAX_WORDS:
        raise BadRequest(f"a query needs 1 to {MAX_WORDS} words, for example ?q=light+darkness")

    limit = parameters.get("limit", "10")
    if not re.fullmatch("[0-9]{1,3}", limit) or int(limit) > MAX_HITS:
        raise BadRequest(f"limit must be a number from 0 to {MAX_HITS}")
    return Question(words, int(limit), parameters)


def _requests_of(exchange: Exchange) -> dict[str, int]:
    return {
        "asked": len(exchange.calls),
        "answered": sum(call.succeeded() for call in exchange.calls),
        "hedged": sum(call.hedged for call in exchange.calls),
        "repeated": sum(call.retries for call in exchange.calls),
    }


def _status_of(leaf: Client, tree: Tree[Client]) -> Fields:
    host, port = leaf.pool.address
    return {
        "leaf": leaf.name,
        "address": f"{host}:{port}" if host else "",
        "suspended": leaf.suspended,
        "requests": leaf.requests,
        "failures": leaf.failures,
        "shards": tree.shards_of(leaf),
    }

"""The users of a brief. They judge a design only by what they get from it.

A brief's checks.py extends Users. `check NAME ARGUMENT...` calls the method check_NAME with numbers. That returns the
figures of an objective that holds, or calls tester.fail.
"""

import asyncio
import contextlib
import itertools
import json
import math
import time
import traceback
from collections import Counter
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Any

from parts import Failed, Neighbours, serve, sign, spawn
from tester import SOCKET, Broken, fail, require, shorten

Action = Callable[[], Awaitable[None]]

TIMEOUT = 2  # seconds until a user gives up
IDLE = 180  # seconds without a check until the users leave
RECOVERY = 8  # seconds after the return of a node until all must be well


class Wrong(Failed):
    """A response claims success, but has the wrong content."""


@dataclass
class Visit:
    kind: str
    start: float
    seconds: float = float("inf")
    error: str = ""

    def problem(self, limit: float) -> str:
        return self.error or (f"slower than {limit:g} s" if self.seconds > limit else "")


async def until(seconds: float, done: Callable[[], object]) -> bool:
    """Reports whether something comes true in time."""
    deadline = time.monotonic() + seconds
    while not done() and time.monotonic() < deadline:
        await asyncio.sleep(0.05)
    return bool(done())


def shortfall(visits: list[Visit], limit: float, allowed: float) -> str:
    """Describes the failures if there are too many of any kind of visit. One failure among several is forgiven."""
    bad = [visit for visit in visits if visit.problem(limit)]
    total = Counter(visit.kind for visit in visits)
    for kind, count in Counter(visit.kind for visit in bad).most_common():
        if count > max(1, allowed * total[kind]) or count == total[kind]:
            (why, _), *others = Counter(visit.problem(limit) for visit in bad if visit.kind == kind).most_common()
            late = " or are late" if others and any(not visit.error for visit in bad) else ""
            return f"{100 * count / total[kind]:.0f} % of {kind} fail{late} ({'mostly ' if others else ''}{why})"
    return ""


class Users:
    def __init__(self) -> None:
        self.fronts = Neighbours("FRONTS")
        self.visits: list[Visit] = []
        self.wrong: list[str] = []
        self.rate = 0.0
        self.checked = time.monotonic()
        self.outage: list[Visit] = []
        self.slowest = 0.0  # seconds, in the outages that were survived
        self.responsive = asyncio.Event()
        self.responsive.set()

    def action(self, count: int) -> tuple[str, Action]:
        """Returns the kind of a visit, as a plural, and what the user does. That raises Failed or Wrong."""
        raise NotImplementedError

    async def handle(self, method: str, path: list[str], body: Any) -> Any:
        """Serves the requests that parts send to the tester."""

    async def ask(self, method: str, path: str, body: object = None) -> Any:
        """Returns the value in a response, which a part must have signed together with the request."""
        got = await self.fronts.ask(lambda node: node.http(method, path, body, TIMEOUT), in_turn=False)
        if not isinstance(got, dict) or got.get("proof") != sign(method, path.split("/")[1:], body, got.get("value")):
            raise Wrong(f"{shorten(json.dumps(got), 24)} is not the application's response to {method} {path}")
        return got["value"]

    async def _visit(self, kind: str, action: Action) -> None:
        self.visits.append(visit := Visit(kind, time.monotonic()))
        try:
            await asyncio.wait_for(action(), TIMEOUT)
        except TimeoutError:
            visit.error = f"no response within {TIMEOUT} s"
        except Wrong as wrong:
            visit.error = "wrong content"
            self.wrong.append(str(wrong))
        except Failed as failed:
            visit.error = shorten(str(failed), 80)
        visit.seconds = time.monotonic() - visit.start

    async def _arrive(self) -> None:
        due = 0.0
        for count in itertools.count():
            while not self.rate or time.monotonic() > self.checked + IDLE:
                await asyncio.sleep(0.05)
            spawn(self._visit(*self.action(count)))
            due = max(due, time.monotonic() - 0.1) + 1 / self.rate  # a stall of the machine must not cause a burst
            await asyncio.sleep(due - time.monotonic())

    async def watch(self, seconds: float) -> list[Visit]:
        """Returns the visits that start in the next seconds, once they have ended."""
        first = len(self.visits)
        await asyncio.sleep(seconds)
        await until(TIMEOUT, lambda: len(self.visits) > first)
        visits = self.visits[first:]
        await until(TIMEOUT, lambda: all(visit.seconds < float("inf") for visit in visits))
        return visits

    async def calm(self, patience: float) -> str:
        """Waits for a second without failures. Otherwise it returns what still fails."""
        deadline = time.monotonic() + patience
        while (why := shortfall(await self.watch(1), TIMEOUT, 0)) and time.monotonic() < deadline:
            pass
        return why

    async def check_serve(self, rate: float, seconds: float, limit: float) -> str:
        """Sets the visits per second. After a warm-up, 99 % of them must succeed within the limit."""
        await until(TIMEOUT, self.fronts.all)
        if rate != self.rate:
            self.rate = rate
            await self.calm(3)
        visits = await self.watch(seconds)
        if len(visits) < rate * seconds * 0.7:
            raise RuntimeError(f"the machine was too busy to send {rate:g} requests per second")
        if why := shortfall(visits, limit, 0.01):
            fail(why)
        times = sorted(1000 * visit.seconds for visit in visits)
        return f"median {times[len(times) // 2]:.0f} ms, p99 {times[math.ceil(len(times) * 0.99) - 1]:.0f} ms"

    async def check_right(self) -> str:
        if self.wrong:
            fail(f"{len(self.wrong)} wrong: {self.wrong[-1]}")
        require(good := sum(not visit.problem(TIMEOUT) for visit in self.visits), "no request has succeeded")
        return f"{good} responses"

    async def check_stall(self, seconds: float) -> str:
        """Clears responsive until the next check, so that a fault meets work in progress."""
        self.responsive.clear()
        await asyncio.sleep(seconds)
        return ""

    async def check_outage(self) -> str:
        """Watches the users during a fault, except in its first second."""
        await asyncio.sleep(1)
        self.outage = await self.watch(2)
        return ""

    async def check_survived(self) -> str:
        """Judges the last outage, and the recovery from it."""
        if why := shortfall(self.outage, 1, 0.05):
            fail(why)
        if why := await self.calm(RECOVERY):
            fail(f"and {RECOVERY} s after its return, {why}")
        self.slowest = max(self.slowest, *(visit.seconds for visit in self.outage))
        return f"at most {1000 * self.slowest:.0f} ms after 1 s"

    async def _check(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer):
            _, name, *arguments = (await reader.readline()).decode().split()
            self.checked = time.monotonic()
            self.responsive.set()
            try:
                reply = f"0\n{await getattr(self, 'check_' + name)(*map(float, arguments))}"
            except Broken as broken:
                reply = f"1\n{broken}"
            except Exception as error:
                traceback.print_exc()
                reply = f"2\nthe tester failed in its check {name}: {error}"
            writer.write(reply.encode())

    @classmethod
    async def main(cls) -> None:
        users = cls()
        async with await asyncio.start_unix_server(users._check, SOCKET):
            await asyncio.gather(users._arrive(), serve(users.handle))

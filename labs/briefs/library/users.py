"""The users of a brief. They judge a design only by what they get from it.

A brief's checks.py extends Users. `check NAME ARGUMENT...` calls the method check_NAME, with numbers as floats. That
returns the figures of an objective that holds, or calls tester.fail, or raises one of the exceptions below.
"""

import asyncio
import contextlib
import itertools
import json
import math
import time
import traceback
from collections.abc import Awaitable, Callable
from typing import Any

from parts import Failed, Neighbours, Node, segments, serve, sign, spawn
from tester import SOCKET, Broken, fail, require, shorten
from visits import WRONG_CONTENT, Visit, is_narrow, shortfall

Action = Callable[[], Awaitable[None]]

TIMEOUT = 2  # seconds until a user gives up
IDLE = 180  # seconds without a check until the users leave
REACTION = 2  # seconds from a failure until users must be served again
OUTAGE = 3  # seconds that a failure lasts at least, so that an overloaded node fills its queue
OUTAGE_LIMIT = 1  # seconds for a response during a failure
LATE_REACTION = 7  # seconds that a failure lasts at most, to tell a late reaction from none
RECOVERY = 8  # seconds after the return of a node until all must be well
MIN_SENT = 0.9  # a pass with a smaller fraction of the requests would be too lenient


class Wrong(Failed):
    """A response claims success, but has the wrong content."""


class Damage(Broken):
    """Data is wrong or lost. ddsctl does not blame that on an overloaded node."""

    def __init__(self, why: str) -> None:
        super().__init__(f"{why}\ncause: data", [])


class Miswired(Broken):
    """Something has never worked. ddsctl shows the nodes' logs, and gives no advice about the architecture."""

    def __init__(self, why: str) -> None:
        super().__init__(f"{why}\ncause: wiring", [])


class Narrow(Broken):
    """A few requests too many have failed. ddsctl measures again, and rejects the design only if that repeats."""

    def __init__(self, why: str) -> None:
        super().__init__(f"{why}\ncause: narrow", [])


class Backlog(Broken):
    """Work of the whole round has ended late. ddsctl asks whether the lab's waits in that round explain it."""

    def __init__(self, why: str, seconds: float, limit: float) -> None:
        super().__init__(f"{why}\ncause: backlog {limit / seconds:.3f}", [])


class Unmeasured(Exception):
    """The tester has not done enough for a pass to prove anything. ddsctl measures again."""


async def until(seconds: float, done: Callable[[], object]) -> bool:
    """Reports whether something comes true in time."""
    deadline = time.monotonic() + seconds
    while not done() and time.monotonic() < deadline:
        await asyncio.sleep(0.05)
    return bool(done())


def _argument(word: str) -> float | str:
    with contextlib.suppress(ValueError):
        return float(word)
    return word


class Users:
    def __init__(self) -> None:
        self.fronts = Neighbours("FRONTS")
        self.visits: list[Visit] = []
        self.wrong: list[str] = []
        self.rate = 0.0
        self.changed = False  # the requirement of the last round applies
        self.checked = time.monotonic()
        self.outage: list[Visit] = []
        self.outage_began = 0.0
        self.outage_verdict: Exception | None = None  # it is reported once the nodes are back
        self.slowest = 0.0  # seconds, in the outages that were survived
        self.responsive = asyncio.Event()
        self.responsive.set()

    def action(self, count: int) -> tuple[str, Action]:
        """Returns the kind of a visit, as a plural, and what the user does. That raises Failed or Wrong."""
        raise NotImplementedError

    async def handle(self, method: str, path: list[str], body: Any) -> Any:
        """Serves the requests that parts send to the tester."""

    def blamable(self, visits: list[Visit]) -> list[Visit]:
        """Returns visits with only those errors that the current failure can have caused."""
        return visits

    async def ask(self, method: str, path: str, body: object = None, front: Node | None = None) -> Any:
        """Returns the value in a response, which a part must have signed together with the request."""
        if front:
            got = await front.http(method, path, body, TIMEOUT)
        else:
            got = await self.fronts.ask(lambda node: node.http(method, path, body, TIMEOUT), in_turn=False)
        if not isinstance(got, dict) or got.get("proof") != sign(method, segments(path), body, got.get("value")):
            raise Wrong(f"{shorten(json.dumps(got), 24)} is not the application's response to {method} {path}")
        return got["value"]

    def every_front(self) -> list[Node]:
        """Returns the fronts, beginning with the one in use."""
        return self.fronts.order(in_turn=False) if self.fronts.all() else []

    def through(self, front: Node | None = None) -> str:
        """Names a front, or the one in use, at the beginning of a message. Replicas need no name."""
        fronts = self.every_front()
        return f"through {(front or fronts[0]).name}, " if len({node.name for node in fronts}) > 1 else ""

    async def _visit(self, kind: str, action: Action) -> None:
        self.visits.append(visit := Visit(kind, time.monotonic()))
        try:
            await asyncio.wait_for(action(), TIMEOUT)
        except TimeoutError:
            visit.error = f"no response within {TIMEOUT} s"
        except Wrong as wrong:
            visit.error = WRONG_CONTENT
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

    async def within(self, seconds: float, done: Callable[[], object]) -> bool:
        """Is like until, but counts the time in visits, which a stall cannot skip. Use it to prepare, not to judge."""
        due = len(self.visits) + self.rate * seconds
        await until(IDLE, lambda: done() or len(self.visits) >= due)
        return bool(done())

    async def between(self, begin: float, end: float) -> list[Visit]:
        """Returns the visits that start in a period, or else the next one, once they have ended."""
        await asyncio.sleep(end - time.monotonic())
        await until(TIMEOUT, lambda: self.visits and self.visits[-1].start >= begin)
        since = [visit for visit in self.visits if visit.start >= begin]
        visits = [visit for visit in since if visit.start < end] or since[:1]
        await until(TIMEOUT + 1, lambda: all(visit.seconds < float("inf") for visit in visits))
        return visits

    async def watch(self, seconds: float) -> list[Visit]:
        """Returns the visits that start in the next seconds, once they have ended."""
        return await self.between(now := time.monotonic(), now + seconds)

    async def calm(self, patience: float) -> str:
        """Waits for a second without failures. Otherwise it returns what still fails."""
        deadline = time.monotonic() + patience
        while (why := shortfall(self.blamable(await self.watch(1)), TIMEOUT, 0)) and time.monotonic() < deadline:
            pass
        return why

    def judge(self, visits: list[Visit], seconds: float, limit: float, allowed: float) -> str:
        """Returns the shortfall of the visits of a period, or raises Unmeasured."""
        why = shortfall(visits, limit, allowed)
        if not why and len(visits) < self.rate * seconds * MIN_SENT - 1:
            raise Unmeasured(f"the users could not send {self.rate:g} requests per second")
        return why and self.through() + why

    async def served_through(self, front: Node, seconds: float) -> tuple[list[Visit], str]:
        """Moves the users to a front, and returns the visits that count with their shortfall.

        If all is well after the seconds, the design needs no more time. Otherwise it gets the time to react.
        """
        self.fronts.prefer(front)
        begin = time.monotonic()
        visits, length = self.blamable(await self.between(begin + seconds - 1, begin + seconds)), 1
        if shortfall(visits, OUTAGE_LIMIT, 0):
            visits, length = self.blamable(await self.between(begin + REACTION, begin + REACTION + 2)), 2
        return visits, self.judge(visits, length, OUTAGE_LIMIT, 0.05)

    def reject(self, visits: list[Visit], why: str) -> None:
        """Fails for a shortfall without any fault. An overloaded design has served some requests of each kind."""
        if {visit.kind for visit in visits} - {visit.kind for visit in self.visits if not visit.error}:
            raise Miswired(why)
        fail(why)

    async def check_change(self) -> str:
        self.changed = True
        return ""

    async def check_serve(self, rate: float, seconds: float, limit: float) -> str:
        """Sets the visits per second. After a warm-up, 99 % of them must succeed within the limit."""
        await until(TIMEOUT, self.fronts.all)
        if rate != self.rate:
            self.rate = rate
            await self._try_spare_fronts()
            await self.calm(3)
        visits = await self.watch(seconds)
        if why := self.judge(visits, seconds, limit, 0.01):
            if is_narrow(visits, limit, 0.01):
                raise Narrow(why)
            self.reject(visits, why)
        times = sorted(1000 * visit.seconds for visit in visits)
        figures = f"median {times[len(times) // 2]:.0f} ms, p99 {times[math.ceil(len(times) * 0.99) - 1]:.0f} ms"
        if missed := sum(bool(visit.problem(limit)) for visit in visits):
            figures += f"; {missed} of {len(visits)} failed or late, which is allowed"
        return figures

    async def _try_spare_fronts(self) -> None:
        """Finds a spare front that does not work at all. Its speed is judged when a failure needs it."""
        fronts = self.every_front()
        for spare in [front for front in fronts[1:] if front.name != fronts[0].name]:
            self.fronts.prefer(spare)
            await self.calm(REACTION)
            visits = await self.watch(0.5)
            if all(visit.error for visit in visits):
                raise Miswired(self.through() + shortfall(visits, TIMEOUT, 0))
            self.fronts.prefer(fronts[0])

    async def check_right(self) -> str:
        if self.wrong:
            raise Damage(f"{len(self.wrong)} wrong: {self.wrong[-1]}")
        if not (good := sum(not visit.problem(TIMEOUT) for visit in self.visits)):
            raise Miswired("no request has succeeded")
        return f"{good} responses"

    async def check_stall(self, seconds: float) -> str:
        """Clears responsive until the next check. Only stored copies of briefs call it."""
        self.responsive.clear()
        await asyncio.sleep(seconds)
        return ""

    async def check_outage(self) -> str:
        """Watches the users during a fault, through one front after another."""
        self.outage, self.outage_began, self.outage_verdict = [], time.monotonic(), None
        fronts = self.every_front()
        try:
            require(fronts, "no front is running")
            for front in fronts:
                begin = time.monotonic()
                visits, why = await self.served_through(front, max(OUTAGE / len(fronts), 1.5))
                self.outage += visits
                if why:
                    why += await self._late_reaction(begin)
                    raise Narrow(why) if is_narrow(visits, OUTAGE_LIMIT, 0.05) else Broken(why, [])
        except (Broken, Unmeasured) as verdict:
            self.outage_verdict = verdict
        return ""

    async def _late_reaction(self, begin: float) -> str:
        """Describes when the failures since a time have ended, if they do."""
        end = begin + LATE_REACTION
        if shortfall(await self.between(end - 1, end), OUTAGE_LIMIT, 0):
            return ""
        last = max(visit.start for visit in await self.between(begin, end - 1) if visit.problem(OUTAGE_LIMIT))
        return f"; the failures end after {last - begin:.1f} s, but must end within {REACTION} s"

    async def check_survived(self) -> str:
        """Judges the last outage, and the recovery from it."""
        why = await self.calm(RECOVERY)
        if self.outage_verdict:
            raise self.outage_verdict
        require(not why, f"and {RECOVERY} s after its return, {why}")
        self.slowest = max([self.slowest, *(visit.seconds for visit in self.outage)])
        return f"the slowest response took {1000 * self.slowest:.0f} ms"

    async def _check(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer):
            _, name, *arguments = (await reader.readline()).decode().split()
            self.checked = time.monotonic()
            self.responsive.set()
            try:
                reply = f"0\n{await getattr(self, 'check_' + name)(*map(_argument, arguments))}"
            except Broken as broken:
                reply = f"1\n{broken}"
            except Unmeasured as unmeasured:
                reply = f"2\n{unmeasured}"
            except Exception as error:
                traceback.print_exc()
                reply = f"2\nthe tester failed in its check {name}: {error}"
            writer.write(reply.encode())

    @classmethod
    async def main(cls) -> None:
        users = cls()
        async with await asyncio.start_unix_server(users._check, SOCKET):
            await asyncio.gather(users._arrive(), serve(users.handle))

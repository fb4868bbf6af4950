"""Clerks who start the billing of accounts, and the ledger that sees every run."""

import asyncio
import contextlib
import itertools
import random
import secrets
import time
from dataclasses import dataclass, field
from typing import Any

from failover import slowest_proxy
from parts import Failed, Node, caller, sign, spawn
from tester import Broken, fail
from users import TIMEOUT, Action, Damage, Miswired, Users, Wrong, until

ACCOUNTS = random.sample("123456", 6)
CYCLE = 1.5  # seconds in which each account is asked for, at 10 requests/s
RECOVERY = 12  # seconds after the return of a node; a new leader in etcd starts all leases again
MIN_INTERRUPTION = 8  # seconds
MAX_FAILOVER = 60  # seconds that a proxy may need; the brief states both
RACE_TICKS = 6  # of 0.05 s, in which a second run can begin. A stall of the machine counts as one


@dataclass
class Run:
    account: str
    runner: str  # its address, which ddsctl replaces with its name
    token: int
    read: float
    booked: float = 0
    ended: bool = False  # it has booked, or was refused

    def __str__(self) -> str:
        return f"{self.runner} (token {self.token})" if self.token else f"{self.runner} (no token)"


@dataclass
class Hold:
    """The ledger delays its response to the next run of an account, or of the runner with an address."""

    account: str = ""
    runner: str = ""
    run: Run | None = None
    resumes: bool = False  # the runner was only interrupted, and not killed
    released: asyncio.Event = field(default_factory=asyncio.Event)


def overlap(runs: list[Run]) -> tuple[Run, Run] | None:
    """Returns the first two runs that have billed the same open items."""
    last: dict[str, Run] = {}
    for run in runs:
        if run.booked:
            if (other := last.get(run.account)) and run.read < other.booked:
                return other, run
            last[run.account] = run
    return None


class Clerks(Users):
    def __init__(self) -> None:
        super().__init__()
        self.runs: list[Run] = []
        self.runners: set[str] = set()  # their addresses
        self.newest: dict[str, int] = {}  # fencing tokens
        self.billed: dict[str, float] = {}  # when the last successful request started
        self.hold = Hold()
        self.inspected = 0  # the number of runs that were compared after a failure
        self.failover, self.proxy = slowest_proxy()
        self.interruption = float(MIN_INTERRUPTION)  # seconds after which a design that has not taken over never does
        if self.failover <= MAX_FAILOVER:
            self.interruption = max(self.interruption, self.failover + 2 * CYCLE)

    def action(self, count: int) -> tuple[str, Action]:
        return "requests", lambda: self.bill(ACCOUNTS[count // 2 % len(ACCOUNTS)])

    async def bill(self, account: str, front: Node | None = None) -> None:
        start = time.monotonic()
        run = self.runs[await self.ask("PUT", f"/bills/{account}", secrets.token_hex(8), front)]
        if run.account != account or run.booked < start:
            raise Wrong(f"account {account} was not billed")
        self.billed[account] = max(start, self.billed.get(account, 0))

    async def handle(self, method: str, path: list[str], body: Any) -> Any:
        (step, account), (value, proof) = path, body
        if proof != sign(step, account, value):
            raise Failed("only a runner can use the ledger", 403)
        if step == "read":
            return await self.read(account, value)
        run = self.runs[value]
        run.ended = True
        if 0 < run.token < self.newest[account]:
            raise Failed("the ledger has seen a newer fencing token", 409)
        run.booked = time.monotonic()
        return value

    async def read(self, account: str, token: int) -> int:
        self.newest[account] = max(token, self.newest.get(account, 0))
        self.runners.add(caller.get())
        self.runs.append(run := Run(account, caller.get(), token, time.monotonic()))
        job, hold = len(self.runs) - 1, self.hold
        if not hold.run and (hold.account == account or hold.runner == caller.get()):
            hold.run = run
            await hold.released.wait()
        return job

    def release(self) -> None:
        self.hold.released.set()
        self.hold = Hold()

    def unbilled(self, since: float) -> list[str]:
        return sorted(account for account in ACCOUNTS if self.billed.get(account, 0) < since)

    async def billed_within(self, seconds: float, needed: int) -> str:
        """Waits until a number of accounts are billed. Otherwise it returns what has happened."""
        start, first = time.monotonic(), len(self.visits)
        if await until(seconds, lambda: len(ACCOUNTS) - len(self.unbilled(start)) >= needed):
            return ""
        errors = [visit.error for visit in self.visits[first:] if visit.error]
        why = f" (mostly {max(errors, key=errors.count)})" if errors else ""
        return f"{self.through()}{len(ACCOUNTS) - len(self.unbilled(start))} of 6 accounts are billed{why}"

    async def check_hold(self, address: str) -> str:
        """Waits until a node is in the middle of a run, and keeps it there. A spare or another part has none."""
        self.release()
        if address in self.runners:
            self.hold = Hold(runner=address)
            for front in self.every_front():
                self.fronts.prefer(front)
                if await self.within(CYCLE, lambda: self.hold.run):
                    return ""
            self.release()
        return ""

    async def check_outage(self) -> str:
        needed, limit = (len(ACCOUNTS), 10) if self.changed else (2, 6)
        self.outage_verdict = None
        for front in self.every_front():
            self.fronts.prefer(front)
            start = time.monotonic()
            if why := await self.billed_within(limit, needed):
                self.outage_verdict = Broken(f"{why} within {limit} s", [])
                break
            self.slowest = max(self.slowest, time.monotonic() - start)
        return ""

    async def check_takeover(self) -> str:
        """Is like check_outage, but lasts until the account of the held run has been billed by another runner."""
        self.hold.resumes, deadline = True, time.monotonic() + self.interruption
        await self.check_outage()
        run = self.hold.run
        if not run or self.outage_verdict or await self.taken_over(run, deadline):
            return ""
        if self.failover > MAX_FAILOVER:
            why = f"{self.proxy} may need {self.failover:.0f} s to give a node up; the brief allows {MAX_FAILOVER} s"
            self.outage_verdict = Broken(why, [])
        return ""

    async def taken_over(self, run: Run, deadline: float) -> bool:
        """Reports whether the account of a held run is billed in time, through any front."""

        def billed() -> bool:
            return run.account not in self.unbilled(run.read)

        while not billed() and time.monotonic() < deadline:
            for front in self.every_front():
                self.fronts.prefer(front)
                await until(min(deadline - time.monotonic(), CYCLE), billed)
        return billed()

    async def check_survived(self) -> str:
        held, resumes = self.hold.run, self.hold.resumes
        self.release()
        why = await self.billed_within(RECOVERY, len(ACCOUNTS))
        await self.within(TIMEOUT, lambda: not held or not resumes or held.ended)
        runs, self.inspected = self.runs[self.inspected :], len(self.runs)
        self.require_once(runs)
        if self.outage_verdict:
            raise self.outage_verdict
        if why:
            fail(f"and {RECOVERY} s after its return, {why}")
        if held and not resumes:
            self.outlast(held)
        return f"billing goes on within {self.slowest:.1f} s"

    def outlast(self, dead: Run) -> None:
        """Makes later interruptions longer than the design has waited for a dead run, whatever its lease is."""
        later = (run for run in self.runs if run.account == dead.account and run.read > dead.read and run.booked)
        self.interruption = max(self.interruption, next(later).read - dead.read + 2 * CYCLE)

    def require_once(self, runs: list[Run]) -> None:
        if both := overlap(runs):
            first, second = both
            raise Damage(
                f"account {first.account} was billed twice: the run of {first} took {first.booked - first.read:.1f} s, "
                f"that of {second} began {second.read - first.read:.2f} s into it, and both booked"
            )

    async def race(self) -> None:
        """Holds a run of each account, and asks for the same account through every front."""

        async def attempt(account: str, front: Node) -> None:
            with contextlib.suppress(Failed):  # a design may refuse the second request
                await self.bill(account, front)

        fronts = self.every_front()
        rivals = fronts if len(fronts) > 1 else 2 * fronts  # one of two requests in turn reaches another runner
        attempts: list[asyncio.Task[None]] = []
        for account, first in zip(ACCOUNTS, itertools.cycle(fronts)):
            self.hold = Hold(account=account)
            attempts.append(spawn(attempt(account, first)))
            if await until(TIMEOUT, lambda: self.hold.run or attempts[-1].done()) and self.hold.run:
                attempts.extend(spawn(attempt(account, front)) for front in rivals)
                for _ in range(RACE_TICKS):
                    await asyncio.sleep(0.05)
            self.release()
        await asyncio.gather(*attempts)

    async def check_race(self) -> str:
        rate, self.rate = self.rate, 0
        await self.between(time.monotonic() - TIMEOUT, time.monotonic())
        await self.race()
        self.rate, self.inspected = rate, len(self.runs)
        return await self.check_once()

    async def check_once(self) -> str:
        if not (booked := sum(bool(run.booked) for run in self.runs)):
            raise Miswired("no invoice was booked")
        self.require_once(self.runs)
        fenced = sum(run.ended for run in self.runs) - booked
        return f"{booked} runs" + (f", {fenced} more fenced off" if fenced else "")


asyncio.run(Clerks.main())

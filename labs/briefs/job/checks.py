"""Clerks who start the billing of accounts, and the ledger that sees every run."""

import asyncio
import random
import secrets
import time
from dataclasses import dataclass
from typing import Any

from parts import Failed, sign
from tester import fail, require
from users import RECOVERY, Action, Users, Wrong, until

ACCOUNTS = random.sample("123456", 6)
MIN_ACCOUNTS = 2  # that are billed during an outage
TAKEOVER = 6  # seconds


@dataclass
class Run:
    account: str
    token: int
    read: float
    booked: float = 0


class Clerks(Users):
    def __init__(self) -> None:
        super().__init__()
        self.runs: list[Run] = []
        self.newest: dict[str, int] = {}  # fencing tokens
        self.billed: dict[str, float] = {}  # when the last successful request started
        self.available = 0
        self.takeover = 0.0
        self.fenced = 0

    def action(self, count: int) -> tuple[str, Action]:
        return "requests", lambda: self.bill(ACCOUNTS[count // 2 % len(ACCOUNTS)])

    async def bill(self, account: str) -> None:
        start = time.monotonic()
        run = self.runs[await self.ask("PUT", f"/bills/{account}", secrets.token_hex(8))]
        if run.account != account or run.booked < start:
            raise Wrong(f"account {account} was not billed")
        self.billed[account] = max(start, self.billed.get(account, 0))

    async def handle(self, method: str, path: list[str], body: Any) -> Any:
        (step, account), (value, proof) = path, body
        if proof != sign(step, account, value):
            raise Failed("only a runner can use the ledger", 403)
        if step == "read":
            self.newest[account] = max(value, self.newest.get(account, 0))
            self.runs.append(Run(account, value, time.monotonic()))
            job = len(self.runs) - 1
            await self.responsive.wait()
            return job
        if 0 < self.runs[value].token < self.newest[account]:
            self.fenced += 1
            raise Failed("the ledger has seen a newer fencing token", 409)
        self.runs[value].booked = time.monotonic()
        return value

    def billed_since(self, start: float) -> int:
        return sum(at > start for at in self.billed.values())

    async def check_outage(self, at_least: float = 0) -> str:
        start = time.monotonic()
        await until(TAKEOVER, lambda: self.billed_since(start) >= MIN_ACCOUNTS)
        self.available = self.billed_since(start)
        self.takeover = time.monotonic() - start
        await asyncio.sleep(at_least - self.takeover)
        return ""

    async def check_survived(self) -> str:
        require(self.available >= MIN_ACCOUNTS, f"{self.available} of 6 accounts are billed within {TAKEOVER} s")
        start = time.monotonic()
        if not await until(RECOVERY, lambda: self.billed_since(start) == len(ACCOUNTS)):
            fail(f"and {RECOVERY} s after its return, only {self.billed_since(start)} of 6 accounts are billed")
        self.slowest = max(self.slowest, self.takeover)
        return f"billing goes on within {self.slowest:.1f} s"

    async def check_alone(self) -> str:
        require(booked := [run for run in self.runs if run.booked], "no invoice was booked")
        last: dict[str, Run] = {}
        for run in booked:
            if (other := last.get(run.account)) and run.read < other.booked:
                fail(
                    f"account {run.account} was billed twice: a second run began {run.read - other.read:.2f} s "
                    f"into one that took {other.booked - other.read:.1f} s"
                )
            last[run.account] = run
        return f"{len(booked)} runs" + (f", {self.fenced} more fenced off" if self.fenced else "")


asyncio.run(Clerks.main())

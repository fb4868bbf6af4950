"""Lawyers who search, and need every document."""

import asyncio
import secrets

from parts import sign
from users import Action, Damage, Users, Wrong


class Lawyers(Users):
    def __init__(self) -> None:
        super().__init__()
        self.refused = 0  # searches, while a segment was gone

    def action(self, count: int) -> tuple[str, Action]:
        return "searches", self.search

    async def search(self) -> None:
        query = str(secrets.randbelow(10**12))
        found = await self.ask("GET", f"/search/{query}")
        if missing := [segment for segment in "123" if sign(segment, query) not in found]:
            raise Wrong(f"a result lacks the documents of segment {' and '.join(missing)}")

    async def check_gap(self) -> str:
        """Watches the users while a whole segment is gone. Any error is right, and only a result can be wrong."""
        self.outage_verdict, self.refused, known = None, 0, len(self.wrong)
        for front in self.every_front():
            self.fronts.prefer(front)
            self.refused += len(await self.watch(0.5))
            if len(self.wrong) > known:
                self.outage_verdict = Damage(f"{self.through()}{self.wrong[-1]}, but claims to be complete")
                break
        return ""

    async def check_refused(self) -> str:
        await self.check_survived()
        return f"{self.refused} searches got an error"


asyncio.run(Lawyers.main())

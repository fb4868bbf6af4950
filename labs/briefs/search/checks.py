"""Lawyers who search, and need every document."""

import asyncio
import secrets

from parts import sign
from users import Action, Users, Wrong


class Lawyers(Users):
    def action(self, count: int) -> tuple[str, Action]:
        return "searches", self.search

    async def search(self) -> None:
        query = str(secrets.randbelow(10**12))
        found = await self.ask("GET", f"/search/{query}")
        if missing := [segment for segment in "123" if sign(segment, query) not in found]:
            raise Wrong(f"a result lacks the documents of segment {' and '.join(missing)}")


asyncio.run(Lawyers.main())

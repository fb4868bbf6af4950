"""Photographers who upload, and the archive that gets the result of each step."""

import asyncio
import secrets
import time
from typing import Any

from parts import Failed, sign
from tester import fail, require
from users import Action, Users, until


class Photographers(Users):
    def __init__(self) -> None:
        super().__init__()
        self.confirmed: dict[str, float] = {}
        self.scanned: set[str] = set()
        self.finished: dict[str, float] = {}
        self.since = 0.0  # when the measurement of this round began

    def action(self, count: int) -> tuple[str, Action]:
        return "uploads", self.upload

    async def upload(self) -> None:
        photo = str(secrets.randbelow(10**12))
        await self.ask("PUT", f"/photos/{photo}")
        self.confirmed[photo] = time.monotonic()

    async def handle(self, method: str, path: list[str], body: Any) -> Any:
        step, photo = path
        if body != sign(step, photo):
            raise Failed("only a worker can write to the archive", 403)
        if not self.responsive.is_set():
            raise Failed("the archive is down")
        if step == "scan":
            self.scanned.add(photo)
        elif photo in self.scanned:
            self.finished.setdefault(photo, time.monotonic())
        return True

    async def check_serve(self, rate: float, seconds: float, limit: float) -> str:
        try:
            return await super().check_serve(rate, seconds, limit)
        finally:
            self.since = time.monotonic() - seconds

    async def check_closed(self, seconds: float) -> str:
        """Uploads must go on while the archive is down."""
        self.responsive.clear()
        try:
            return await super().check_serve(self.rate, seconds, 1)
        finally:
            self.responsive.set()

    async def check_finished(self, limit: float) -> str:
        photos = {photo: at for photo, at in self.confirmed.items() if at > self.since}
        require(photos, "no upload was confirmed")

        def delay(photo: str) -> float:
            return self.finished.get(photo, time.monotonic()) - photos[photo]

        patience = max(limit, 5)  # to tell late photos from lost ones
        await until(patience + 1, lambda: all(p in self.finished or delay(p) > patience for p in photos))
        if lost := photos.keys() - self.finished.keys():
            step = "resized after their scan" if lost <= self.scanned else "scanned"
            fail(f"{len(lost)} of {len(photos)} confirmed photos are missing: they were not {step}")
        figures = f"the slowest of {len(photos)} took {max(0, *map(delay, photos)):.1f} s"
        require(max(map(delay, photos)) <= limit, figures)
        return figures


asyncio.run(Photographers.main())

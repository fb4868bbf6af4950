"""Photographers who upload, and the archive that gets the result of each step."""

import asyncio
import math
import secrets
import time
from typing import Any

from parts import Failed, caller, sign
from tester import require
from users import Action, Backlog, Damage, Miswired, Unmeasured, Users, until

MAX_DELAY = 20  # seconds from its confirmation until a photo is finished, if things break
REDELIVERY = 5  # seconds until an unacknowledged photo has been handed out again, and is finished
HOLD = 0.6  # seconds for which the archive refuses a step, so that photos wait for it
HOLD_LIMIT = 3  # seconds until a worker must have got a photo


class Photographers(Users):
    def __init__(self) -> None:
        super().__init__()
        self.confirmed: dict[str, float] = {}
        self.scanned: dict[str, float] = {}
        self.finished: dict[str, float] = {}
        self.lost: list[str] = []
        self.refused: set[str] = set()  # steps, or the addresses of workers
        self.workers: dict[str, float] = {}  # when each address has last called the archive
        self.held: set[str] = set()  # the photos of the worker that is refused
        self.since = 0.0  # when the measurement of this round began
        self.inspected = 0.0  # the photos until then were looked for after a failure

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
        self.workers[worker := caller.get()] = time.monotonic()
        if not self.responsive.is_set() and self.refused & {step, worker}:
            self.held |= {photo} if worker in self.refused else set()
            raise Failed("the archive is down")
        if step == "scan":
            self.scanned.setdefault(photo, time.monotonic())
        elif photo in self.scanned:
            self.finished.setdefault(photo, time.monotonic())
        return True

    def refuse(self, *what: str) -> None:
        """Lets the archive refuse some steps or workers, until the next check."""
        self.refused = set(what)
        self.responsive.clear()

    def photos(self, begin: float, end: float) -> list[str]:
        """Returns the photos that were confirmed in a period."""
        return [photo for photo, at in self.confirmed.items() if begin < at <= end]

    def unfinished(self, photos: list[str]) -> list[str]:
        return [photo for photo in photos if photo not in self.finished]

    def delay(self, photo: str, done: dict[str, float]) -> float:
        return max(done.get(photo, time.monotonic()) - self.confirmed[photo], 0)

    def missing(self, photos: list[str]) -> str:
        step = "resized after the scan" if all(photo in self.scanned for photo in photos) else "scanned"
        if len(photos) == 1:
            return f"1 confirmed photo is missing: it was not {step}"
        return f"{len(photos)} confirmed photos are missing: they were not {step}"

    async def catch_up(self) -> None:
        """Requires the photos since the last inspection, and pauses the uploads until no backlog is left."""
        begin = time.monotonic()
        photos, self.inspected = self.photos(self.inspected, begin), begin

        def overtaken() -> bool:
            later, needed = self.photos(begin, time.monotonic()), math.ceil(REDELIVERY * self.rate)
            return len(later) >= needed and not self.unfinished(later[:needed])

        await until(MAX_DELAY, lambda: not self.unfinished(photos) or overtaken())
        rate, self.rate = self.rate, 0
        await until(MAX_DELAY, lambda: not self.unfinished(self.photos(begin, time.monotonic())))
        self.rate = rate
        if not (left := self.unfinished(photos)):
            return
        if not overtaken():
            raise Backlog(self.missing(left), self.delay(left[0], self.finished), MAX_DELAY)
        self.lost += left
        why = f"{self.missing(left)}, although later ones are finished"
        if self.held.intersection(left):
            why += "; the worker had acknowledged a photo before its work was done"
        raise Damage(why)

    async def check_serve(self, rate: float, seconds: float, limit: float) -> str:
        try:
            return await super().check_serve(rate, seconds, limit)
        finally:
            self.since = self.inspected = time.monotonic() - seconds

    async def check_closed(self) -> str:
        """Uploads must go on while the archive is down, through every front."""
        self.refuse("scan", "resize")
        fronts = self.every_front()
        try:
            for front in fronts:
                self.fronts.prefer(front)
                seconds = max(2 / len(fronts), 1)
                why = self.judge(await self.watch(seconds), seconds, 1, 0.01)
                require(not why, why)
        finally:
            self.responsive.set()
        await self.catch_up()
        return "all were confirmed in time"

    async def check_urgent(self, seconds: float, limit: float) -> str:
        """Photos must be scanned in time while the archive takes no resized ones."""
        self.refuse("resize")
        begin = time.monotonic()
        await asyncio.sleep(seconds)
        photos = self.photos(begin, time.monotonic() - limit)
        late = [photo for photo in photos if self.delay(photo, self.scanned) >= limit]
        self.responsive.set()
        require(photos, "no upload was confirmed")
        require(not late, f"{len(late)} of {len(photos)} photos were not scanned in time")
        return f"the slowest of {len(photos)} took {max(self.delay(photo, self.scanned) for photo in photos):.1f} s"

    async def check_hold(self, address: str) -> str:
        """Prepares the kill of a node. A worker must have a photo, and otherwise photos wait for each step."""
        self.held = set()
        if self.workers.get(address, 0) > self.inspected - REDELIVERY:
            self.refuse(address)
            if not await self.within(HOLD_LIMIT, lambda: self.held):
                raise Unmeasured("this worker has got no photo, so its death would prove nothing")
            return ""
        for steps in ["resize"], ["resize", "scan"]:  # from the back, because a step that waits starves the next one
            self.refuse(*steps)
            await self.within(HOLD, lambda: False)
        if not self.unfinished(self.photos(self.inspected, time.monotonic())):
            raise Unmeasured("no photo was waiting, so its death would prove nothing")
        return ""

    async def check_survived(self) -> str:
        try:
            return await super().check_survived()
        finally:
            await self.catch_up()  # a loss counts more than a slow recovery

    async def check_finished(self, limit: float) -> str:
        require(photos := self.photos(self.since, time.monotonic()), "no upload was confirmed")
        if lost := self.unfinished(self.lost):
            raise Damage(self.missing(lost))
        patience = max(limit, REDELIVERY)  # to tell late photos from lost ones
        await until(patience + 1, lambda: all(self.delay(p, self.finished) > patience for p in self.unfinished(photos)))
        if not self.finished:
            raise Miswired(self.missing(photos))
        left, slowest = self.unfinished(photos), max(self.delay(photo, self.finished) for photo in photos)
        figures = self.missing(left) if left else f"the slowest of {len(photos)} took {slowest:.1f} s"
        if left or slowest > limit:
            raise Backlog(figures, slowest, limit)
        return figures


asyncio.run(Photographers.main())

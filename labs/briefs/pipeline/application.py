"""The intake of photos, and the worker that processes them. A topic is a stream in Redis."""

import asyncio
import contextlib
import os
import secrets
import sys
import time
from collections import deque
from typing import Any

from parts import Capacity, Failed, Neighbours, Node, bottleneck, run, serve, sign, signed, spawn, words

RECLAIM_MS = 3000


async def publish(queues: Neighbours, topic: str, photo: str) -> None:
    await queues.ask(lambda node: node.redis("XADD", topic, "*", "photo", photo))


async def intake() -> None:
    capacity = Capacity()
    queues = Neighbours("QUEUES", 6379)
    workers = Neighbours("WORKERS")
    if bool(queues) == bool(workers):
        sys.exit("set either QUEUES or WORKERS")

    async def handle(method: str, path: list[str], body: Any) -> Any:
        match method, path:
            case "PUT", ["photos", photo]:
                await capacity.admit()
                await (publish(queues, "uploads", photo) if queues else workers.http("PUT", f"/work/{photo}"))
                return True

    await serve(signed(handle))


class Worker:
    def __init__(self) -> None:
        self.capacity = Capacity()
        self.queues = Neighbours("QUEUES", 6379)
        self.archive = Neighbours("ARCHIVE", default="tester")
        self.steps = words("STEPS", "scan,resize", ("scan", "resize"))
        self.early = words("ACK", "before", ("before", "after")) == ["before"]
        self.source = os.environ.get("FROM", "uploads")
        self.target = os.environ.get("TO")
        self.name = secrets.token_hex(4)
        self.done = 0

    async def process(self, photo: str, queued: bool) -> None:
        for step in self.steps:
            await (self.capacity.wait() if queued else self.capacity.admit())
            await self.store(step, photo)
            self.done += 1
        if self.target:
            await publish(self.queues, self.target, photo)

    async def store(self, step: str, photo: str) -> None:
        while True:
            with contextlib.suppress(Failed):
                await self.archive.http("PUT", f"/{step}/{photo}", sign(step, photo))
                return
            await asyncio.sleep(0.1)

    async def handle(self, method: str, path: list[str], body: Any) -> Any:
        match method, path:
            case "PUT", ["work", photo]:
                await self.process(photo, queued=False)
                return True

    async def take(self, queue: Node, abandoned: bool) -> Any:
        """Returns new entries of the topic, or those that a worker has not acknowledged in time."""
        if abandoned:
            return (await queue.redis("XAUTOCLAIM", self.source, "workers", self.name, RECLAIM_MS, 0, "COUNT", 8))[1]
        options = ["COUNT", 2, "BLOCK", 500, *(["NOACK"] if self.early else []), "STREAMS", self.source, ">"]
        found = await queue.redis("XREADGROUP", "GROUP", "workers", self.name, *options, timeout=1.5)
        return found[0][1] if found else []

    async def consume(self, queue: Node, abandoned: bool) -> None:
        while queue in self.queues.all():
            try:
                for entry, (_, photo) in await self.take(queue, abandoned):
                    await self.process(photo, queued=True)
                    spawn(self.tell(queue, "XACK", self.source, "workers", entry))
                await asyncio.sleep(0.5 if abandoned else 0)
            except Failed:
                await self.tell(queue, "XGROUP", "CREATE", self.source, "workers", 0, "MKSTREAM")
                await asyncio.sleep(0.1)

    async def tell(self, queue: Node, *command: object) -> None:
        with contextlib.suppress(Failed):
            await queue.redis(*command)

    async def report(self) -> None:
        """Reports a lasting backlog. Catching up after a fault is no bottleneck."""
        past: deque[tuple[int, float]] = deque(maxlen=7)
        while self.queues:
            past.append((self.done, time.monotonic()))
            await asyncio.sleep(1)
            before, start = past[0]
            if self.done - before > 0.95 * self.capacity.rate * (time.monotonic() - start):
                bottleneck(f"is at its limit of {self.capacity.rate:g} steps/s")


async def worker() -> None:
    this = Worker()
    spawn(serve(this.handle))
    spawn(this.report())
    consumers: dict[tuple[str, bool], asyncio.Task[None]] = {}
    while True:
        for queue in this.queues.all():
            for abandoned in (False, True):
                if (key := (queue.address, abandoned)) not in consumers or consumers[key].done():
                    consumers[key] = spawn(this.consume(queue, abandoned))
        await asyncio.sleep(0.1)


run(intake, worker)

"""A right owner for etcd-leases. Its task group would wrap any exception that the plumbing raised."""

import asyncio
import contextlib
import time

from plumbing import grant, keep_alive, lock, serve, use_vault

TTL = 3


async def run():
    renewed = time.monotonic()
    lease = grant(TTL)
    if not lock(lease):
        return

    async def renew():
        nonlocal renewed
        while True:
            await asyncio.sleep(max(0.1, renewed + TTL / 3 - time.monotonic()))
            sent = time.monotonic()
            with contextlib.suppress(ConnectionError):
                if not await asyncio.to_thread(keep_alive, lease):
                    return
                renewed = sent

    async with asyncio.TaskGroup() as group:
        renewals = group.create_task(renew())
        while not renewals.done() and time.monotonic() - renewed < TTL - 0.6:
            await asyncio.to_thread(use_vault)
            await asyncio.sleep(0.1)
        renewals.cancel()


serve(lambda: asyncio.run(run()))

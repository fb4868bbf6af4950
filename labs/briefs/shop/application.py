"""The shop's web server, and its database."""

import asyncio
import contextlib
import json
from pathlib import Path
from typing import Any

from parts import Capacity, Failed, Neighbours, Node, number, run, serve, signed, spawn


async def shop() -> None:
    capacity = Capacity()
    databases = Neighbours("DATABASES")
    caches = Neighbours("CACHES", 6379)
    expiry = round(1000 * number("CACHE_SECONDS", 60))

    async def cache(*command: object) -> Any:
        with contextlib.suppress(Failed):  # the database has everything
            return await caches.ask(lambda node: node.redis(*command), in_turn=False)

    async def price(product: str) -> Any:
        if (cached := await cache("GET", product)) is not None:
            return int(cached)
        found = int(await databases.http("GET", f"/products/{product}"))
        spawn(cache("SET", product, found, "PX", expiry))
        return found

    async def handle(method: str, path: list[str], body: Any) -> Any:
        await capacity.admit()
        match method, path:
            case "GET", ["products", product]:
                return await price(product)
            case "GET", ["products", product, "for", customer]:
                return {"greeting": f"Hello, customer {customer}", "price": await price(product)}
            case ("PUT", ["products" | "orders", _]) | ("GET", ["orders"]):
                return await databases.http(method, "/" + "/".join(path), body or None)

    await serve(signed(handle))


async def database() -> None:
    capacity = Capacity()
    peers = Neighbours("PEERS")
    disk = Path("/data/rows")
    journal = disk.open("a", buffering=1)
    rows: dict[str, int] = dict(json.loads(line) for line in disk.read_text().splitlines())

    def merge(changes: dict[str, int]) -> None:
        """Keeps the larger value of each row. Prices only rise, so that is the newer one."""
        for key, value in dict(changes).items():
            if value > rows.get(key, 0):
                print(json.dumps([key, value]), file=journal)
                rows[key] = value

    async def push(peer: Node, changes: dict[str, int]) -> None:
        with contextlib.suppress(Failed):  # it catches up later
            await peer.http("PUT", "/copy", changes)

    async def catch_up() -> None:
        for peer in peers.all():
            with contextlib.suppress(Failed, TypeError, ValueError):
                merge(await peer.http("GET", "/copy"))

    async def handle(method: str, path: list[str], body: Any) -> Any:
        if path != ["copy"]:
            await capacity.admit()
        match method, path:
            case "GET", ["copy"]:
                return rows
            case "PUT", ["copy"]:
                merge(body)
                return True
            case "GET", ["orders"]:
                return [key for key in rows if key.startswith("orders/")]
            case "GET", [_, _]:
                return rows.get("/".join(path), 0)
            case "PUT", [_, _]:
                merge(change := {"/".join(path): int(body)})
                await asyncio.gather(*(push(peer, change) for peer in peers.all()))
                return True

    for _ in range(20):  # after a restart, it must not serve old rows
        if rows and peers and not peers.all():
            await asyncio.sleep(0.05)
    await catch_up()
    spawn(serve(handle))
    while True:
        await asyncio.sleep(1)
        await catch_up()


run(shop, database)

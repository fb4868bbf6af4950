"""Customers who read pages and order, and a merchant who raises prices."""

import asyncio
import contextlib
import random
import secrets
import time
from dataclasses import replace

from parts import Failed, Node
from tester import fail, require
from users import Action, Damage, Miswired, Users, Wrong
from visits import WRONG_CONTENT, Visit

PRODUCTS = 10
MAX_AGE = 4  # seconds
CATCH_UP = 2  # seconds that a node has to catch up after it was cut off
LATE_LISTING = 10  # further seconds for which a cached list is watched, to tell the learner its age
LISTINGS = 3  # in a row must be complete, because each may come from another database
LACKS = "GET /orders lacks"


class Customers(Users):
    def __init__(self) -> None:
        super().__init__()
        self.price = 0
        self.sent = [{0} for _ in range(PRODUCTS)]
        self.confirmed: list[dict[int, float]] = [{} for _ in range(PRODUCTS)]  # the time of each price
        self.orders: list[str] = []
        self.inspected = 0  # the number of orders that were looked for after a failure
        self.partitions: dict[float, float] = {}  # from the beginning of each to the end of its catch-up

    def action(self, count: int) -> tuple[str, Action]:
        if count % 20 == 2:
            return "orders", self.order
        if count % 100 in (15, 48, 81):
            return "price changes", self.raise_price
        return "pages", self.read

    def blamable(self, visits: list[Visit]) -> list[Visit]:
        """An old price comes from a cache, and not from the node that happens to be down. `check right` reports it."""
        return [replace(visit, error="") if visit.error == WRONG_CONTENT else visit for visit in visits]

    def known_since(self, changed: float) -> float:
        """Returns from when every node can have known about a change."""
        return max([changed, *(end for begin, end in self.partitions.items() if begin < changed)])

    async def read(self) -> None:
        product, start = random.randrange(PRODUCTS), time.monotonic()
        if self.changed:
            price = (await self.ask("GET", f"/products/{product}/for/{secrets.randbelow(10**9)}"))["price"]
        else:
            price = await self.ask("GET", f"/products/{product}")
        if price not in self.sent[product]:
            raise Wrong(f"product {product} never had the price {price}")
        changed = min((at for newer, at in self.confirmed[product].items() if newer > price), default=start)
        if start - self.known_since(changed) > MAX_AGE:
            raise Wrong(f"product {product} showed its old price {start - changed:.1f} s after the change")

    async def raise_price(self) -> None:
        self.price += random.randint(1, 99)
        product, price = random.randrange(PRODUCTS), self.price
        self.sent[product].add(price)
        await self.ask("PUT", f"/products/{product}", price)
        self.confirmed[product][price] = time.monotonic()

    async def order(self) -> None:
        key = f"orders/{secrets.randbelow(10**12)}"
        await self.ask("PUT", "/" + key, 1)
        self.orders.append(key)

    async def unlisted(self, orders: list[str], front: Node | None, query: str = "") -> str:
        try:
            listed = str(await self.ask("GET", "/orders" + query, front=front))
        except Failed as failed:
            return f"GET /orders fails ({failed})"
        lost = sum(key not in listed for key in orders)
        return f"{LACKS} {lost} of {len(orders)} confirmed orders" if lost else ""

    async def unlisted_at(self, deadline: float, orders: list[str], front: Node | None) -> str:
        """Waits until the orders are listed. Otherwise it returns what is wrong at the deadline."""
        complete = 0
        while complete < LISTINGS:
            if not (why := await self.unlisted(orders, front)):
                complete += 1
            elif time.monotonic() > deadline:
                return why
            else:
                complete = 0
                await asyncio.sleep(0.2)
        return ""

    async def require_listed(self, orders: list[str], front: Node | None = None) -> None:
        begin = self.known_since(time.monotonic())
        if not await self.unlisted_at(begin + MAX_AGE, orders, front):
            return
        for _ in range(LISTINGS):
            uncached = await self.unlisted(orders, front, f"?uncached={secrets.token_hex(8)}")
            if uncached.startswith(LACKS):
                raise Damage(self.through(front) + uncached)
            require(not uncached, self.through(front) + uncached)  # a request that fails has lost no order
        never = await self.unlisted_at(begin + MAX_AGE + LATE_LISTING, orders, front)
        when = f"{'not even' if never else 'only'} after {time.monotonic() - begin:.0f} s"
        fail(f"{self.through(front)}the orders are stored, but listed {when}; the brief allows {MAX_AGE} s")

    async def check_orders(self) -> str:
        fronts = self.every_front()
        for front in fronts:  # a cache that keeps the list for too long now lacks the next order
            await self.unlisted([], front)
        with contextlib.suppress(Failed):
            await self.order()
        if not (orders := list(self.orders)):
            raise Miswired("no order was confirmed")
        for front in fronts:
            await self.require_listed(orders, front)
        return f"{len(orders)} orders"

    async def check_partition(self) -> str:
        """Announces that a node is about to miss changes, until the next `check survived`."""
        self.partitions[time.monotonic()] = float("inf")
        return ""

    async def check_survived(self) -> str:
        caught_up = time.monotonic() + CATCH_UP
        self.partitions = {begin: min(end, caught_up) for begin, end in self.partitions.items()}
        orders, self.inspected = self.orders[self.inspected :], len(self.orders)
        figures = await super().check_survived()
        await self.require_listed(orders)
        return figures


asyncio.run(Customers.main())

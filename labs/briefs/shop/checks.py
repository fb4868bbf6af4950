"""Customers who read pages and order, and a merchant who raises prices."""

import asyncio
import random
import secrets
import time

from parts import Failed
from tester import fail, require
from users import Action, Users, Wrong

PRODUCTS = 10
MAX_AGE = 4  # seconds


class Customers(Users):
    def __init__(self) -> None:
        super().__init__()
        self.price = 0
        self.sent = [{0} for _ in range(PRODUCTS)]
        self.confirmed: list[dict[int, float]] = [{} for _ in range(PRODUCTS)]  # the time of each price
        self.orders: set[str] = set()

    def action(self, count: int) -> tuple[str, Action]:
        if count % 20 == 2:
            return "orders", self.order
        if count % 100 in (15, 48, 81):
            return "price changes", self.raise_price
        return "pages", self.read

    async def read(self) -> None:
        product, start = random.randrange(PRODUCTS), time.monotonic()
        price = await self.ask("GET", f"/products/{product}")
        if price not in self.sent[product]:
            raise Wrong(f"product {product} never had the price {price}")
        age = start - min((at for newer, at in self.confirmed[product].items() if newer > price), default=start)
        if age > MAX_AGE:
            raise Wrong(f"product {product} showed its old price {age:.1f} s after the change")

    async def raise_price(self) -> None:
        self.price += random.randint(1, 99)
        product, price = random.randrange(PRODUCTS), self.price
        self.sent[product].add(price)
        await self.ask("PUT", f"/products/{product}", price)
        self.confirmed[product][price] = time.monotonic()

    async def order(self) -> None:
        key = f"orders/{secrets.randbelow(10**12)}"
        await self.ask("PUT", "/" + key, 1)
        self.orders.add(key)

    async def check_orders(self) -> str:
        require(confirmed := set(self.orders), "no order was confirmed")
        deadline = time.monotonic() + MAX_AGE
        while True:
            try:
                listed = await self.ask("GET", "/orders")
                if not (lost := [key for key in confirmed if key not in str(listed)]):
                    return f"{len(confirmed)} orders"
                why = f"GET /orders lacks {len(lost)} of {len(confirmed)} confirmed orders"
            except Failed as failed:
                why = f"GET /orders fails ({failed})"
            if time.monotonic() > deadline:
                fail(why)
            await asyncio.sleep(0.2)


asyncio.run(Customers.main())

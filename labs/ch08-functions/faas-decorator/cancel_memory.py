# Cancels an order, unless it has been shipped. It looks that up in memory.
import time
from typing import Any


def load_shipped_orders() -> set[int]:
    time.sleep(1)  # stands for reading a large index
    return set(range(1000, 2000))


SHIPPED = load_shipped_orders()


def handle(request: dict[str, Any]) -> dict[str, bool]:
    return {"cancelled": request["data"]["order"] not in SHIPPED}

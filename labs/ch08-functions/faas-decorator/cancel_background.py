# Cancels an order. It responds at once, and returns the items to the stock in the background.
import os
import threading
import time
from typing import Any

from function import call


def return_items(order: dict[str, Any]) -> None:
    time.sleep(3)  # stands for slow work
    call("POST", os.environ["STOCK"] + "/returns", order)


def handle(request: dict[str, Any]) -> dict[str, bool]:
    threading.Thread(target=return_items, args=(request["data"],)).start()
    return {"cancelled": True}

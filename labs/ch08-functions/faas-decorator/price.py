# Returns the price of an item, after asking the service "stock", which takes half a second.
import os
from typing import Any

from function import call


def handle(request: dict[str, Any]) -> dict[str, Any]:
    item = request["query"].get("item", "nothing")
    call("POST", os.environ["STOCK"] + "/questions", {"item": item})
    return {"item": item, "price": 10 + len(item)}

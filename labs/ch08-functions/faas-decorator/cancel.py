# Cancels an order, which happens rarely.
import json
from typing import Any


def handle(request: dict[str, Any]) -> dict[str, bool]:
    print("cancelled", json.dumps(request["data"]))
    return {"cancelled": True}

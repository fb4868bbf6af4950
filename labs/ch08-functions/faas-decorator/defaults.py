# The decorator: fills in what the client leaves out, without the API noticing.
import os
from typing import Any

from function import Answer, answer, call

DEFAULTS = {"quantity": 1, "shipping": "standard"}


def handle(request: dict[str, Any]) -> Answer:
    order = {**DEFAULTS, **request["data"]}  # the client's values win
    status, body = call("POST", os.environ["API"] + "/orders", order)
    return answer(body, status)

# There is a new account: send its owner exactly one letter, even if the name is missing.
import os
from typing import Any

from function import call


def handle(request: dict[str, Any]) -> None:
    user = request["data"]
    letter = {
        "email": user["email"],
        "text": "Dear " + user.get("name", "reader") + ", welcome!",
        "event": request["id"],
    }
    status, _ = call("POST", os.environ["MAIL"] + "/letters", letter, {"Idempotency-Key": request["id"]})
    if status >= 400:
        raise OSError(f"mail returned {status}")

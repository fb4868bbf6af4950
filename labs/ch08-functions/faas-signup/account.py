# A user signs up: create the account. The event's ID is the key, so that there is only one account even after a retry.
import os
from typing import Any

from function import Answer, answer, call


def handle(request: dict[str, Any]) -> Answer:
    user = request["data"]
    account = {**user, "event": request["id"]}
    status, _ = call("POST", os.environ["ACCOUNTS"] + "/accounts", account, {"Idempotency-Key": request["id"]})
    if status >= 400:
        raise OSError(f"accounts returned {status}")
    return answer(emit=[("account-made", user)])

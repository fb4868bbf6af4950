# There is a new account: add its owner to the newsletter.
import os
from typing import Any

from function import call


def handle(request: dict[str, Any]) -> None:
    user = request["data"]
    subscriber = {"email": user["email"], "event": request["id"]}
    status, _ = call("POST", os.environ["NEWSLETTER"] + "/subscribers", subscriber, timeout=5)
    if status >= 400:
        raise OSError(f"the newsletter returned {status}")

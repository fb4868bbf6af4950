# A simulated user: reads the message and types the code, but only once. Everyone else's codes are left to you.
import os
import time
from typing import Any

from function import Refused, call


def handle(request: dict[str, Any]) -> None:
    message = request["data"]
    if not message["user"].startswith("user-"):
        return
    time.sleep(0.7)
    status, said = call(
        "POST", os.environ["LOGIN"] + "/verify", {"user": message["user"], "code": message["code"]}, timeout=10
    )
    if status == 401:
        raise Refused(said["error"])
    if status != 200:
        raise OSError(f"verify returned {status}")

# A login has started: generate a code, store it, and send it.
# All attempts use the same code, and only one message is sent.
import hashlib
import hmac
import os
from typing import Any

from function import call, redis


def code_of(login: str) -> str:
    digest = hmac.new(os.environ["SECRET"].encode(), login.encode(), hashlib.sha256).digest()
    return f"{int.from_bytes(digest[:8]) % 1_000_000:06d}"


def handle(request: dict[str, Any]) -> None:
    user = request["data"]["user"]
    code = code_of(request["id"])
    redis(os.environ["CODES"], "SET", "code:" + user, code, "EX", os.environ["CODE_SECONDS"])
    message = {"user": user, "text": "Your code is " + code, "code": code, "event": request["id"]}
    status, _ = call("POST", os.environ["SMS"] + "/sms", message, {"Idempotency-Key": request["id"]})
    if status >= 400:
        raise OSError(f"the gateway returned {status}")

"""The function verify of the lab faas-2fa, for the comparison."""

import os
from typing import Any

from function import answer, redis

CODES = os.environ["CODES"]


def handle(request: Any) -> Any:
    user, code = request["data"]["user"], str(request["data"]["code"])
    if redis(CODES, "GET", "code:" + user) != code:
        return answer({"error": "wrong or expired code"}, 401)
    if redis(CODES, "SET", f"used:{user}:{code}", "1", "NX", "EX", 300) is None:
        return answer({"error": "this code has already been used"}, 401)
    redis(CODES, "SET", "session:" + user, "open", "EX", 600)
    return {"welcome": user}

# A user has typed a code. A code expires, and works only once.
import os
from typing import Any

from function import Answer, answer, redis

CODES = os.environ["CODES"]


def handle(request: dict[str, Any]) -> Answer | dict[str, str]:
    user, code = request["data"]["user"], str(request["data"]["code"])
    if redis(CODES, "GET", "code:" + user) != code:
        return answer({"error": "wrong or expired code"}, 401)
    # If several requests arrive with the code at the same time, only one of them can set this key.
    # It outlives the code.
    if redis(CODES, "SET", f"used:{user}:{code}", "1", "NX", "EX", 300) is None:
        return answer({"error": "this code has already been used"}, 401)
    redis(CODES, "SET", "session:" + user, "open", "EX", 600)
    return {"welcome": user}

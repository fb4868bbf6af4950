# Does everything while the user waits: one call after another, and one failure fails the whole sign-up.
import os
from typing import Any

from function import Answer, answer, call


def handle(request: dict[str, Any]) -> Answer | dict[str, str]:
    user = request["data"]
    for url in (
        os.environ["ACCOUNTS"] + "/accounts",
        os.environ["MAIL"] + "/letters",
        os.environ["NEWSLETTER"] + "/subscribers",
    ):
        status, said = call("POST", url, {"email": user["email"], "event": request["id"]}, timeout=5)
        if status >= 400:
            return answer({"error": f"{url} returned {status}"}, 502)
    return {"welcome": user["email"]}

import os
import secrets

from function import call, redis

codes = {}  # event id -> code, so a retry uses the same code


def handle(request):
    user = request["data"]["user"]
    if request["id"] not in codes:
        codes[request["id"]] = f"{secrets.randbelow(1_000_000):06d}"
    code = codes[request["id"]]
    redis(os.environ["CODES"], "SET", "code:" + user, code, "EX", os.environ["CODE_SECONDS"])
    message = {"user": user, "text": "Your code is " + code, "code": code, "event": request["id"]}
    status, _ = call("POST", os.environ["SMS"] + "/sms", message, {"Idempotency-Key": request["id"]})
    if status >= 400:
        raise OSError(f"the gateway returned {status}")

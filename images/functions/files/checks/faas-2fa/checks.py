"""Runs send_code.py with a gateway that fails in each possible way, and types the codes into verify.py."""

import os
import secrets

import harness
from function_trial import Case, Host
from trial_ledger import Trouble

ATTEMPTS = 12
ELSEWHERE = "and the retry ran in another process, which shares no memory with the first"

# A case that moves comes after the same one that does not, so its failure is due to the other process.
CASES = [
    Case("a login without failures"),
    Case("the same user logged in again, without having typed the first code"),
    Case("the gateway rejected the first attempt", [Trouble.REJECTED]),
    Case("the gateway sent the message, but its response was lost", [Trouble.RESPONSE_LOST]),
    Case("the first attempt got no response, because it never reached the gateway", [Trouble.UNREACHED]),
    Case("the gateway rejected eight attempts in a row", [Trouble.REJECTED] * 8),
    Case("eight attempts in a row never reached the gateway", [Trouble.UNREACHED] * 8),
    Case("a response was lost, and then the gateway was down", [Trouble.RESPONSE_LOST] + [Trouble.REJECTED] * 7),
    Case(f"the gateway's response was lost, {ELSEWHERE}", [Trouble.RESPONSE_LOST], moves=True),
    Case("the function's process was killed just before it called the gateway", [Trouble.KILLED_BEFORE]),
    Case("the function's process was killed just after the gateway had sent the message", [Trouble.KILLED_AFTER]),
]


def logins() -> None:
    host, user = Host(), secrets.token_hex(5)
    codes: list[str] = []

    def works(code: str) -> bool:
        return host.call("verify.py", "/verify", {"user": user, "code": code}).status == 200

    for case in CASES:
        before = len(host.ledger.records)
        host.deliver("send_code.py", "login", {"user": user}, case, ATTEMPTS)

        messages = host.sent(os.environ["SMS"] + "/sms", before)
        host.require(len(messages) == 1, f"the login produced {len(messages)} messages instead of one")
        host.require(messages[0].get("user") == user, "the message's field user does not name the user")
        host.require("code" in messages[0], "the message has no field code")

        code = str(messages[0]["code"])
        host.require(code not in codes, f"two logins got the same code, {code}")
        host.require(code == "000000" or not works("000000"), "the guessed code 000000 was accepted")
        if codes:
            host.require(works(code), f"the user got the code {code}, but it does not work")
        codes.append(code)


harness.choose(logins)()
harness.succeed()

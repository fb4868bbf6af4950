"""Runs welcome.py and subscribe.py with services that fail."""

import os
import secrets
from typing import Any

import harness
from function_trial import Case, Host
from trial_ledger import Trouble

LETTERS, SUBSCRIBERS = os.environ["MAIL"] + "/letters", os.environ["NEWSLETTER"] + "/subscribers"
ATTEMPTS = {"welcome.py": 5, "subscribe.py": 12}


def sign_up(host: Host, file: str, url: str, case: Case, **fields: str) -> list[dict[str, Any]]:
    """Returns what a service has recorded for a new user."""
    user, before = (
        {"email": f"{secrets.token_hex(4)}@{secrets.token_hex(4)}.example", **fields},
        len(host.ledger.records),
    )
    host.deliver(file, "account-made", user, case, ATTEMPTS[file])
    return [data for data in host.sent(url, before) if data.get("email") == user["email"]]


def greetings(who: str, **fields: str) -> None:
    host = Host()
    for case in Case(who), Case(f"{who}, whose first email was rejected by mail", [Trouble.REJECTED]):
        letters = sign_up(host, "welcome.py", LETTERS, case, **fields)
        host.require(letters, "no email arrived")

        text, name = str(letters[0].get("text") or ""), fields.get("name", "")
        host.require(text, "the email has no text")
        host.require(name.lower() in text.lower(), f"the email to {name} says: {text}")


def nameless() -> None:
    greetings("a user without a name")


def named() -> None:
    greetings("a user with a name", name="".join(secrets.choice("aeioulmnrst") for _ in range(8)).title())


def repeats() -> None:
    host = Host()
    cases = [
        Case("a sign-up without failures"),
        Case("another user with the same name signed up"),
        Case("the service rejected the first attempt", [Trouble.REJECTED]),
        Case("the host died just before the function called the service", [Trouble.KILLED_BEFORE]),
        Case("the host died just after the service had handled the request", [Trouble.KILLED_AFTER]),
    ]
    for file, url, what in ("subscribe.py", SUBSCRIBERS, "subscriptions"), ("welcome.py", LETTERS, "emails"):
        for case in cases:
            made = len(sign_up(host, file, url, case, name="Kim"))
            host.require(made == 1, f"{file} gave a user {made} {what} instead of one")


harness.choose(nameless, named, repeats)()
harness.succeed()

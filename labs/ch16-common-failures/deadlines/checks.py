"""Runs service.py with scripted calls, in virtual time."""

from pathlib import Path

import harness  # only in the lab: ddsctl lab exec deadlines gateway python3 /program/checks.py
from harness import require
from tier_trial import Program

PROGRAM = str(Path(__file__).with_name("service.py"))
HEADER = "X-Remaining-Seconds"
TOLERANCE = 0.06  # seconds, for rounding


def gateway() -> None:
    result = Program(PROGRAM).request(lambda attempt: True)
    called = len(result.attempts) == 1 and not result.failure
    require(called, "a request without the header has no deadline, and must make its call")

    timeout, sent = result.attempts[0].timeout, result.attempts[0].headers[HEADER]
    require(sent, f"the call to orders has no header {HEADER}")
    require(1.5 <= timeout <= 2, f"the gateway's timeout is 2 s, but its call waits for {timeout:.2f} s")
    agrees = 1.5 <= float(sent) <= timeout + TOLERANCE
    require(agrees, f"the gateway waits for {timeout:.2f} s, but its header says {sent}")


def orders() -> None:
    program = Program(PROGRAM)
    for given, waited, left in ("1.9", 0, 1.9), ("4.5", 2, 2.5), ("30", 0, 10), ("2", 1.4, 0.6), ("2", 3, 0):
        case = f"orders has a timeout of 10 s, and got a request with {given} s left {waited} s ago"
        result = program.request(lambda attempt: True, {HEADER: given}, waited)
        if left < 1 and result.failure and not result.attempts:
            continue  # it may reject that request
        require(len(result.attempts) == 1 and not result.failure, f"{case}, but did not call the database")

        timeout, sent = result.attempts[0].timeout, result.attempts[0].headers[HEADER]
        require(sent and fits(float(sent), left), f"{case}, but its call has the header {HEADER}: {sent}")
        require(fits(timeout, left), f"{case}, but its call waits for {timeout:.2f} s")

    result = program.request(lambda attempt: False, {HEADER: "2"})
    require(result.failure, "a query failed, but orders reported success")


def fits(seconds: float, left: float) -> bool:
    return left - 0.8 <= max(seconds, 0) <= left + TOLERANCE


def database() -> None:
    program = Program(PROGRAM)
    for given, waited, case in (
        ("2", 3, "whose caller left a second ago"),
        ("2", 1.9, "with 0.1 s left, whose response cannot arrive in time"),
        ("0", 0, "whose header says that no time is left"),
    ):
        result = program.request(lambda attempt: True, {HEADER: given}, waited)
        require(not result.worked, f"the database executed a query {case}")
        require(result.failure, "the database skipped a query, but reported success: raise TooLate")

    for headers, case in ({HEADER: "2"}, "with 1.5 s left"), ({}, "without a deadline"):
        result = program.request(lambda attempt: True, headers, 0.5)
        require(result.worked and not result.failure, f"the database did not execute a query {case}")


harness.choose(gateway, orders, database)()
harness.succeed()

"""Runs browser.py with scripted calls, in virtual time."""

import time
from pathlib import Path
from statistics import mean

import harness  # only in the lab: ddsctl lab exec thundering-herd browsers python3 /program/checks.py
from harness import require
from tier_trial import Attempt, Program, Result, Succeeds

PROGRAM = str(Path(__file__).with_name("browser.py"))


def pauses() -> None:
    program = Program(PROGRAM)
    for needed in 1, 2, 3:
        result = program.request(succeeds_at(needed))
        made = len(result.attempts)
        got_page = made == needed and not result.failure
        require(got_page, f"attempt {needed} would have got the page, but the browser made {made}")

    results = [fail_throughout(program) for _ in range(1000)]
    start, second, third = (mean(result.attempts[i].start for result in results) for i in range(3))
    require(start < 0.05, "the browser pauses before its first attempt")
    require(third - start > 0.05, "the browser retries without a pause")
    lengths = f"on average, the first pause lasts {second - start:.1f} s, and the second {third - second:.1f} s"
    require(third - second > 1.15 * (second - start), f"the pauses do not grow: {lengths}")


def succeeds_at(number: int) -> Succeeds:
    return lambda attempt: attempt.number == number


def fail_throughout(program: Program) -> Result:
    result = program.request(lambda attempt: False)
    require(len(result.attempts) == 3, f"a browser gave up after {len(result.attempts)} of its 3 attempts")
    require(result.failure, "all attempts failed, but handle did not raise the error")
    require(all(attempt.timeout == 2 for attempt in result.attempts), "an attempt has another timeout than 2 s")
    return result


def outage() -> None:
    program, early, late = Program(PROGRAM), 0, 0
    for user in range(1000):
        remaining = 20 - user / 50  # seconds of the outage, when this user arrives
        result = program.request(frozen_for(remaining))
        early += bool(result.failure)
        late += not result.failure and result.attempts[-1].start > remaining + 15

    served = (1000 - early - late) // 5
    others = f"{early // 5} gave up during the outage, and {late // 5} returned too late"
    require(served > 90, f"{served} of 200 users got their page in time: {others}")


def frozen_for(seconds: float) -> Succeeds:
    def succeeds(attempt: Attempt) -> bool:
        time.sleep(0 if attempt.start >= seconds else attempt.timeout)
        return attempt.start >= seconds

    return succeeds


def crowd() -> None:
    program = Program(PROGRAM)
    results = [program.request(lambda attempt: False) for _ in range(300)]
    tries = [(attempt.start, user) for user, result in enumerate(results) for attempt in result.attempts]

    served: set[int] = set()
    idle_at = 0.0  # the server needs 1/40 s per page, and has room for 44
    for start, user in sorted(tries):
        if user not in served and idle_at - start < 44 / 40:
            idle_at = max(idle_at, start) + 1 / 40
            served.add(user)

    cause = "those who are rejected together retry too close together"
    require(len(served) > 200, f"{len(served)} of 300 users got their page: {cause}")


harness.choose(pauses, outage, crowd)()
harness.succeed()

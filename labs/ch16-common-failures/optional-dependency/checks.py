"""Runs shop.py with scripted calls, in virtual time."""

from pathlib import Path

import harness  # only in the lab: ddsctl lab exec optional-dependency shop python3 /program/checks.py
from harness import require
from tier_trial import Attempt, Program, Succeeds

PROGRAM = str(Path(__file__).with_name("shop.py"))


def page() -> None:
    program = Program(PROGRAM)
    result = program.request(lambda attempt: True)
    called = sorted(attempt.host for attempt in result.attempts)
    require(called == ["catalogue", "recommendations"], f"a page must call both services, but called {called}")
    require(result.worked and not result.failure, "a page was not rendered, although both services responded")

    timeout = next(attempt.timeout for attempt in result.attempts if attempt.host == "recommendations")
    require(timeout == 2, f"the call to recommendations has a timeout of {timeout} s instead of 2 s")

    require(not program.request(is_catalogue).failure, "a page failed because recommendations did")
    result = program.request(lambda attempt: not is_catalogue(attempt))
    require(result.failure, "a page succeeded without the catalogue")


def is_catalogue(attempt: Attempt) -> bool:
    return attempt.host == "catalogue"


def crowds() -> None:
    program = Program(PROGRAM)
    slow_recommendations(program, "at first", lambda attempt: True)
    slow_recommendations(program, "after four calls had succeeded", is_catalogue)
    slow_recommendations(program, "after four calls had failed", lambda attempt: True)

    called = program.crowd(10, "catalogue", lambda attempt: True).in_call
    require(called == 10, f"only {called} of 10 parallel pages called the catalogue: limit only the optional service")


def slow_recommendations(program: Program, when: str, succeeds: Succeeds) -> None:
    crowd = program.crowd(10, "recommendations", succeeds)
    waited = f"{when}, {crowd.in_call} of 10 parallel pages called recommendations"
    require(crowd.in_call <= 4, f"{waited}: count these calls, and check and change that count in one step")
    blocked = f"{crowd.blocked} more were blocked: a worker that waits for its turn is lost too"
    require(not crowd.blocked, f"{waited}, and {blocked}")
    cause = "" if when == "at first" else ": does each call give its place back?"
    require(crowd.in_call == 4, f"{waited}, but there is room for 4{cause}")

    for result in crowd.results:
        require(not result.failure, "a page failed, although only its optional part was missing")
        require(any(map(is_catalogue, result.attempts)), "a page went out without the catalogue")


harness.choose(page, crowds)()
harness.succeed()

"""Runs the function decide of a program for `ddsctl node join barrier`, which asks in lines of JSON.

python3 -m barrier_server PROGRAM
"""

import json
import os
import runpy
import sys
import traceback
from collections.abc import Callable
from typing import Any

from barrier import Decision, Failure, Join, Policy

Decide = Callable[[Join, Policy], object]
Fields = dict[str, Any]


def load(program: str) -> Decide:
    decide: Decide | None = runpy.run_path(program).get("decide")
    if not callable(decide):
        raise NameError(f"{os.path.basename(program)} needs a function decide(join, policy)")
    return decide


def ask(decide: Decide, question: Fields, policy: Policy) -> Fields:
    """Returns the decision about one join, with the parts to retry."""
    failures = [Failure(**failure) for failure in question["failures"]]
    decision = decide(Join(**{**question, "failures": list(failures)}), policy)
    if not isinstance(decision, Decision):
        raise TypeError(f"decide must return WAIT, RELEASE or ABANDON, not {decision!r}")
    return {"action": decision.value, "retry": [failure.part for failure in failures if failure.retried]}


def describe(error: Exception, program: str) -> str:
    """Returns an exception with the last line of the program that it has passed."""
    lines = [frame.lineno for frame in traceback.extract_tb(error.__traceback__) if frame.filename == program]
    place = os.path.basename(program) + (f", line {lines[-1]}" if lines else "")
    return f"{place}: {type(error).__name__}: {error}"


def serve(program: str) -> None:
    responses = os.fdopen(os.dup(1), "w")
    os.dup2(2, 1)  # the program's prints go to the log
    decide = load(program)

    def decide_one(question: Fields, policy: Policy) -> Fields:
        try:
            return ask(decide, question, policy)
        except Exception as error:  # one join must not stop the others
            return {"error": describe(error, program)}

    for line in sys.stdin:
        request = json.loads(line)
        policy = Policy(**request["policy"])
        print(json.dumps([decide_one(question, policy) for question in request["joins"]]), file=responses, flush=True)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit("usage: python3 -m barrier_server PROGRAM")
    serve(sys.argv[1])

"""The users of the shop."""

import json
import time
from dataclasses import dataclass
from itertools import pairwise
from statistics import mean
from typing import Any

from tester import WARM_UP_LIMIT, Call, call, expect, require, rng, serve, step, together, until, warm

MAX_ATTEMPTS = 4
LIMITS = [0.2, 0.4, 0.8]  # of the pauses, in seconds
MAX_BUDGET = 100
CROWD = 24  # requests whose pauses are compared; the budget must pay for three retries of each


@dataclass
class Visit:
    """The request of a user, and the attempts that stock has seen for it."""

    request: Call
    attempts: list[Call]

    @property
    def calls(self) -> list[Call]:
        return [self.request, *self.attempts[: MAX_ATTEMPTS + 1]]

    @property
    def pauses(self) -> list[float]:
        return [retry.start - failed.end for failed, retry in pairwise(self.attempts)]


def plan(paths: dict[str, list[str]], down: bool = False) -> None:
    expect(call("stock", "POST", "/plan", {"down": down, "paths": paths}), 200)


def new_paths(count: int) -> list[str]:
    return [f"/items/{number}" for number in rng.sample(range(10_000, 100_000), count)]


def get(path: str) -> Call:
    return call("shop", "GET", path, timeout=5)


def as_call(path: str, attempt: dict[str, Any]) -> Call:
    seconds = (attempt["end"] or time.time()) - attempt["start"]
    made = Call("shop", "stock", f"GET {path}", attempt["start"], seconds, attempt["status"], attempt["body"])
    made.note = "" if made.ok or not made.body else made.field("error", str)
    made.error = {"hang": "no response", "close": "connection closed"}.get(attempt["outcome"], "")
    return made


def visit_together(count: int, *outcomes: str) -> list[Visit]:
    """Requests several items at once. stock treats the first attempts for each as the outcomes say."""
    paths = new_paths(count)
    plan({path: list(outcomes) for path in paths})
    requests = together(get, paths, count)
    seen = json.loads(expect(call("stock", "GET", "/attempts"), 200).body)
    visits = []
    for path, request in zip(paths, requests, strict=True):
        if path not in seen and request.status != 503:
            expect(request, 200)
        require(path in seen, f"the shop answered {request.request} without asking stock for this path", request)
        visits.append(Visit(request, [as_call(path, attempt) for attempt in seen[path]]))
    return visits


def visit(*outcomes: str) -> Visit:
    return visit_together(1, *outcomes)[0]


def require_response(seen: Visit, status: int) -> None:
    """Requires that the user got the response to the last attempt, and that all earlier attempts had failed."""
    for attempt in seen.attempts[:-1]:
        why = f"the shop asked again after a {attempt.status}, although stock had given a valid response"
        require(not 0 < attempt.status < 500, why, *seen.calls)
    expect(seen.request, status, before=seen.attempts)
    same = seen.request.body.strip() == seen.attempts[-1].body
    require(same, "the user got another body than the one that stock has sent", *seen.calls)


def require_hidden(seen: Visit, failure: str) -> None:
    why = f"the shop gave up after {failure}, although the next attempt would have succeeded"
    if seen.request.error:
        why = f"the user got no response after {failure}: {seen.request.error}"
    require(seen.attempts[-1].ok, why, *seen.calls)
    require_response(seen, 200)


def crowd() -> list[Visit]:
    visits = visit_together(CROWD, "503", "503", "503")
    for seen in visits:
        require_hidden(seen, f"attempt {len(seen.attempts)} of one of {CROWD} simultaneous requests")
    return visits


def browse(count: int) -> None:
    plan({})
    for made in together(get, new_paths(count), 4):
        expect(made, 200)


@step
def reset() -> None:
    until(5, lambda: call("stock", "GET", "/attempts").ok)
    plan({})


@step
def warm_up() -> None:
    warm(lambda number: call("shop", "GET", f"/items/{number}", timeout=WARM_UP_LIMIT))


@step
def forward() -> None:
    for _ in range(2):
        require_response(visit(), 200)


@step
def retry() -> None:
    require_hidden(visit("503"), "a single 503")
    require_hidden(visit("close"), "a closed connection")
    seen = visit("hang")
    waited = (seen.attempts[1].start if seen.pauses else seen.request.end) - seen.attempts[0].start
    require(waited < 2.5, f"an attempt hangs, and the shop waited for it for {waited:.1f} s", *seen.calls)
    require_hidden(seen, "an attempt without a response")
    seen = visit("500", "503", "500")
    require_hidden(seen, f"attempt {len(seen.attempts)} of {MAX_ATTEMPTS}")


@step
def refrain() -> None:
    require_response(visit(*["404"] * 8), 404)
    seen = visit(*["slow"] * 8)
    patient = len(seen.attempts) == 1 and seen.request.ok
    require(patient, "the shop did not wait for a response that took only 0.5 s", *seen.calls)
    seen = visit(*["500"] * 8)
    why = f"stock keeps failing, and the shop made {len(seen.attempts)} attempts for one request"
    require(len(seen.attempts) <= MAX_ATTEMPTS, why, *seen.calls)
    expect(seen.request, 503, before=seen.attempts)


@step
def backoff() -> None:
    visits = crowd()
    means = [mean(seen.pauses[i] for seen in visits) for i in range(len(LIMITS))]
    typical = min(visits, key=lambda seen: sum(abs(a - b) for a, b in zip(seen.pauses, means, strict=True)))
    figures = "on average, the shop paused for {:.0f}, {:.0f} and {:.0f} ms".format(*(1000 * m for m in means))
    require(max(means) > 0.06, f"stock gets no time to recover: {figures}", *typical.calls)
    # With full jitter, the difference is 300 ms with a standard deviation of 49 ms.
    require(means[-1] - means[0] > 0.08, f"the pauses do not grow while stock keeps failing: {figures}", *typical.calls)
    short = all(pause < limit + 0.3 for pause, limit in zip(means, LIMITS, strict=True))
    require(short, f"users wait for longer than the contract allows: {figures}", *typical.calls)


@step
def jitter() -> None:
    # The last pause is the longest, so a busy machine distorts it least. Jitter spreads it over 400 ms or more.
    visits = sorted(crowd(), key=lambda seen: seen.pauses[-1])
    herds = ([seen for seen in visits if 0 <= seen.pauses[-1] - first.pauses[-1] < 0.1] for first in visits)
    herd = max(herds, key=len)
    why = (
        f"{len(herd)} of {CROWD} requests that failed together came back together: "
        f"their last pauses were all between {1000 * herd[0].pauses[-1]:.0f} and {1000 * herd[-1].pauses[-1]:.0f} ms"
    )
    require(len(herd) <= 0.75 * CROWD, why, *(made for seen in herd[:3] for made in seen.attempts[-2:]))


@step
def outage() -> None:
    plan({}, down=True)


@step
def save_up() -> None:
    good, bad = 500, 60  # without a cap, the budget pays for 150 retries or more
    browse(good)
    visits = visit_together(bad, *["503"] * 8)
    retries = sum(len(seen.attempts) - 1 for seen in visits)
    why = f"good times paid for a storm: after {good} successful requests, {bad} failing ones got {retries} retries"
    require(retries <= 1.25 * MAX_BUDGET, why, *max(visits, key=lambda seen: len(seen.attempts)).calls)
    for seen in visits:
        expect(seen.request, 503, before=seen.attempts)


@step
def refill() -> None:
    good = 40
    browse(good)
    for _ in range(2):
        seen = visit("503")
        why = f"the outage is over and {good} requests have succeeded, but the shop still gives up after one attempt"
        require(len(seen.attempts) > 1, why, *seen.calls)
        require_response(seen, 200)


if __name__ == "__main__":
    serve()

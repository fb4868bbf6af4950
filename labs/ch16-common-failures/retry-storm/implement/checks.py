"""The users of the shop."""

import itertools
import json
import random
import time
from http import HTTPStatus
from statistics import mean

from contract import lateness, on_time, pause, stop_users, unclear, user
from rules import EARNED, LIMITS, LONGEST, MAX_ATTEMPTS, MAX_BUDGET, RECOVERY, TIMEOUT, TURN, Visit, stock, visited
from scripted import CLOSE, CLOSE_IN_BODY, FOLDER, HANG, HANG_IN_BODY, TRICKLE, Answer, any_answer
from tester import WARM_UP_LIMIT, call, difference, expect, require, rng, rule, serve, step, together, until, warm

CROWD = 24  # requests whose pauses are compared; the budget must pay for three retries of each
MAX_OPEN = 100
VALID = [200, 200, 200, 202, 400, 403, 404, 409, 429]
FAILURES = [500, 501, 502, 503, 504, 507]
PATHS = ["/items/{}", "/items/{}", "/items/{}/", "/items/a%2Fb%20{}", "/items/Gr%C3%BC%25+{}", "/shelves/7/items/{}"]

items = itertools.count(10_000)


def play(path: str, answers: list[Answer], crowd: int = 1, timeout: float = LONGEST + 2) -> Visit:
    """Requests a path. Its attempts get the answers, of which the last one is repeated."""
    plan = stock.plan(f"GET {path}", answers)
    seen = Visit(call("shop", "GET", path, timeout=timeout), plan.arrivals, crowd)
    stock.catch_up()
    visited.append(seen)
    return seen


def answer_for(outcome: str, item: int) -> Answer:
    if outcome in ("200", "slow"):
        return Answer(200, json.dumps({"item": str(item), "count": item * 37 % 100}), 0.5 * (outcome == "slow"))
    if flawed := {"hang": HANG, "trickle": TRICKLE, "close": CLOSE}.get(outcome):
        return flawed
    return Answer(int(outcome), json.dumps({"error": HTTPStatus(int(outcome)).phrase.lower()}))


def visit(*outcomes: str, crowd: int = 1) -> Visit:
    """Requests a new item. stock treats the first attempts as the outcomes say."""
    item = next(items)
    seen = play(f"/items/{item}", [answer_for(outcome, item) for outcome in (*outcomes, "200")], crowd, timeout=5)
    if not seen.attempts and seen.request.status != 503:
        expect(seen.request, 200)
    with rule(1):
        why = f"the shop answered {seen.request.request} without asking stock for this path"
        require(seen.attempts, why, seen.request)
    return seen


def visit_together(count: int, *outcomes: str) -> list[Visit]:
    return together(lambda _: visit(*outcomes, crowd=count), range(count), count)


def require_response(seen: Visit, status: int) -> None:
    """Requires that the user got the response to the last attempt, and that all earlier attempts had failed."""
    for attempt, again in itertools.pairwise(seen.attempts):
        why = f"the shop asked again after a {attempt.status}, although stock had given a valid response"
        with lateness(again.start > seen.request.start + TIMEOUT):
            require(not 0 < attempt.status < 500, why, *seen.calls)
    expect(seen.request, status, before=seen.attempts)
    got, right = seen.request.body, seen.attempts[-1].body
    why = f"the user got another body than the one that stock has sent: {difference(got, right)}"
    require(got == right, why, *seen.calls)


@rule(3)
def require_hidden(seen: Visit, failure: str) -> None:
    why = f"the shop gave up after {failure}, although the next attempt would have succeeded"
    if seen.request.error:
        why = f"the user got no response after {failure}: {seen.request.error}"
    require(seen.attempts[-1].ok, why, *seen.calls)
    require_response(seen, 200)


def crowd() -> list[Visit]:
    visits = visit_together(CROWD, "503", "503", "503")
    for seen in visits:
        with lateness(seen.attempts[-1].ok and seen.request.status == 503):  # the last attempt has timed out
            require_hidden(seen, f"attempt {len(seen.attempts)} of one of {CROWD} simultaneous requests")
    return visits


def browse(count: int) -> None:
    together(lambda _: expect(visit(crowd=4).request, 200), range(count), 4)


@step
def reset() -> None:
    until(5, lambda: call("stock", "GET", "/items/1").status)
    stock.reset()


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
    for outcome, what in ("hang", "an attempt hangs"), ("trickle", "the body of a response trickles"):
        seen = visit(outcome)
        waited = (seen.attempts[1].start if seen.pauses else seen.request.end) - seen.attempts[0].start
        with rule(2):
            on_time(waited < 2.5, f"{what}, and the shop waited for it for {waited:.1f} s", *seen.calls)
        require_hidden(seen, "an attempt without a whole response")
    seen = visit("500", "503", "500")
    require_hidden(seen, f"attempt {len(seen.attempts)} of {MAX_ATTEMPTS}")


@step
def refrain() -> None:
    require_response(visit(*["404"] * 8), 404)
    seen = visit(*["slow"] * 8)
    patient = len(seen.attempts) == 1 and seen.request.ok
    with lateness(seen.attempts[-1].start > seen.request.start + TIMEOUT):
        require(patient, "the shop did not wait for a response that took only 0.5 s", *seen.calls)
    seen = visit(*["500"] * 8)
    why = f"stock keeps failing, and the shop made {len(seen.attempts)} attempts for one request"
    with rule(3):
        require(len(seen.attempts) <= MAX_ATTEMPTS, why, *seen.calls)
    with rule(8):
        expect(seen.request, 503, before=seen.attempts)


@step
def backoff() -> None:
    visits = crowd()
    means = [mean(seen.pauses[i] for seen in visits) for i in range(len(LIMITS))]
    typical = min(visits, key=lambda seen: sum(abs(a - b) for a, b in zip(seen.pauses, means, strict=True)))
    figures = "on average, the shop paused for {:.0f}, {:.0f} and {:.0f} ms".format(*(1000 * m for m in means))
    require(max(means) > 0.06, f"stock gets no time to recover: {figures}", *typical.calls)
    # With full jitter, the difference is 300 ms with a standard deviation of 49 ms.
    on_time(means[-1] - means[0] > 0.08, f"the pauses do not grow while stock keeps failing: {figures}", *typical.calls)
    short = all(pause < limit + 0.3 for pause, limit in zip(means, LIMITS, strict=True))
    on_time(short, f"users wait for longer than the contract allows: {figures}", *typical.calls)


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
    on_time(len(herd) <= 0.75 * CROWD, why, *(made for seen in herd[:3] for made in seen.attempts[-2:]))


@step
def outage() -> None:
    (FOLDER / "down").touch()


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


def any_path(choices: random.Random) -> str:
    return choices.choice(PATHS).format(next(items))


def success(choices: random.Random, delay: float = 0) -> Answer:
    return any_answer(choices, choices.choice(VALID), delay)


def failures(choices: random.Random, count: int, *others: Answer) -> list[Answer]:
    return [choices.choice([any_answer(choices, choices.choice(FAILURES)), *others]) for _ in range(count)]


def play_together(scripts: list[list[Answer]]) -> list[Visit]:
    paths = [any_path(rng) for _ in scripts]

    def join(number: int) -> Visit:
        time.sleep(number * TURN)
        return play(paths[number], scripts[number], len(scripts))

    return together(join, range(len(scripts)), len(scripts))


@user(6)
def customer(_: int, choices: random.Random) -> None:
    path = any_path(choices)
    for _ in range(3):
        count = choices.choice([1, 1, 2, 3, MAX_ATTEMPTS]) if choices.random() < 0.2 else 0
        flaws = choices.choice([[], [CLOSE, CLOSE_IN_BODY], [HANG, HANG_IN_BODY, TRICKLE]])
        seen = play(path, [*failures(choices, count, *flaws), success(choices)], crowd=6)
        if not pause(choices.uniform(0.05, 0.3)) or not seen.clear:  # then an attempt can still be on its way
            return


def earn(retries: int) -> None:
    browse(round(retries / EARNED))


def use_up() -> None:
    """Lets single requests fail, which shows to a tenth when the budget pays for a retry."""
    for _ in range(25):
        play(any_path(rng), failures(rng, 1))


@rule(1)
@unclear()
def same_path() -> None:
    """Comes last: the rules cannot tell whose attempts these are, and stop following the budget."""
    path, count = any_path(rng), 4
    plan = stock.plan(f"GET {path}", [Answer(503, delay=0.1)])
    calls = together(lambda _: call("shop", "GET", path, timeout=LONGEST), range(count))
    stock.catch_up()
    why = f"{count} failing requests for the same path got {len(plan.arrivals)} attempts, not {MAX_ATTEMPTS} each"
    require(len(plan.arrivals) == count * MAX_ATTEMPTS, why, *calls)


@step
def every_way() -> None:
    stop_users()
    earn(MAX_BUDGET + 5)
    play(any_path(rng), failures(rng, 1))  # below its cap, the budget does not depend on the order of a crowd
    timeouts = [[hang, success(rng)] for hang in [HANG, HANG_IN_BODY, success(rng, 1.3 * TIMEOUT)] * 6]
    play_together([*timeouts, [HANG, TRICKLE], [HANG, HANG, HANG, success(rng, 0.7)]])
    play_together([[TRICKLE, success(rng)], *([*failures(rng, 3, CLOSE_IN_BODY), success(rng)] for _ in range(CROWD))])
    use_up()
    for _ in range(4):  # many third pauses, to judge their distribution
        earn(80)
        play_together([[*failures(rng, rng.choice([3, 4])), success(rng)] for _ in range(26)])
    for _ in range(2):
        play_together([[HANG, success(rng)] for _ in range(MAX_OPEN)])
    for answer in CLOSE_IN_BODY, *(any_answer(rng, status) for status in VALID * 3):
        play(any_path(rng), [answer])
    use_up()
    earn(26)
    same_path()


@step
def refused() -> None:
    calls = together(lambda _: expect(call("shop", "GET", any_path(rng), timeout=LONGEST), 503), range(4))
    why = "stock refuses connections, and the shop gave up at once, although its budget pays for retries"
    require(any(made.seconds > LIMITS[0] for made in calls), why, *calls)


@step
def calm() -> None:
    stop_users(after=RECOVERY)
    earn(10)
    play_together([[*failures(rng, count, CLOSE_IN_BODY), success(rng)] for count in range(MAX_ATTEMPTS + 1)])
    play_together([[success(rng, 0.6)] for _ in range(MAX_OPEN)])


if __name__ == "__main__":
    serve()

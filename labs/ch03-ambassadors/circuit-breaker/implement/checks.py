"""The shop in front of the ambassador."""

import itertools
import json
import random
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor

from contract import lateness, on_time, pause, stage, stop_users, user
from rules import PAUSE, RECOVERY, THRESHOLD, TIMEOUT, plans, service
from scripted import CLOSE, CLOSE_IN_BODY, HANG, HANG_IN_BODY, TRICKLE, Answer, any_answer
from tester import WARM_UP_LIMIT, Call, call, expect, fail, require, rng, rule, serve, step, together, until, warm

SLOW = 0.5  # seconds that a slow payment takes: half the timeout
MAX_OPEN = 8  # payments at the same time
SUCCESSES = [200, 201, 202, 400, 402, 404, 409, 422, 429]
FAILURES = [500, 501, 502, 503, 504, 507]
PAID = Answer(201, '{"number": 1}')
INVALID = Answer(422, '{"missing": ["amount"]}')
TROUBLE = Answer(503, '{"error": "in trouble"}')

orders = itertools.count(1000)
buyers = ThreadPoolExecutor(MAX_OPEN)
usual = PAID


def behave(answer: Answer = PAID) -> None:
    global usual
    usual = answer


def paid(delay: float = 0) -> Answer:
    return Answer(201, json.dumps({"number": rng.randrange(1, 1000)}), delay)


def send(answer: Answer | None = None, more: str = "", timeout: float = 3) -> Call:
    """Sends a payment with more fields. If it reaches payments, it gets the answer, by default that of behave()."""
    answer = answer or usual
    amount = "" if answer.status == 422 else ', "amount": 250'
    body = f'{{"order": {next(orders)}{amount}{more}}}'
    plans[body] = service.plan("POST /payments", [answer], body)
    return call("ambassador", "POST", "/payments", body, headers={"Content-Type": "application/json"}, timeout=timeout)


def send_together(count: int) -> list[Call]:
    return sorted(together(send, [usual] * count), key=lambda made: made.end)


def arrivals(made: Call) -> int:
    service.catch_up()
    return len(plans[made.sent].arrivals)


@rule(1)
def pay() -> tuple[Call, bool]:
    """Sends a payment, and reports whether it has reached payments."""
    made = send()
    time.sleep(0.02)  # so that the order of the results is certain
    count = arrivals(made)
    require(count <= 1, f"one payment reached payments {count} times, so the buyer could pay more than once", made)
    return made, count == 1


def pay_while_closed(status: int, earlier: list[Call]) -> Call:
    """Sends a payment that must go through, and appends it to the earlier ones."""
    made, reached = pay()
    if not reached and made.status == 503:
        failures = next((i for i, old in enumerate(reversed(earlier)) if old.status < 500), len(earlier))
        why = f"the breaker refused a payment, although the number of failures in a row was {failures}, not {THRESHOLD}"
        fail(why, *earlier[-failures - 1 :], made)
    with rule(8):
        expect(made, status)
    with rule(1):
        require(reached, f"the shop got a {status}, but its payment never reached payments unchanged", made)
    earlier.append(made)
    return made


@rule(3)
def open_breaker() -> Call:
    """Lets enough payments fail, and returns the last one."""
    behave(TROUBLE)
    failed: list[Call] = []
    for _ in range(THRESHOLD):
        pay_while_closed(503, failed)
    return failed[-1]


def require_open(cause: str, *failed: Call) -> list[Call]:
    """Sends payments during most of the pause that the last failed call has started, and returns them."""
    refused: list[Call] = []
    time.sleep(0.1)
    while time.time() < failed[-1].start + PAUSE - 0.5:
        made, reached = pay()
        if reached and made.end > failed[-1].start + PAUSE - 0.1:
            break  # the machine is so slow that the pause may be over
        why = f"a payment reached payments only {made.start - failed[-1].end:.1f} s after {cause}"
        require(not reached, why, *failed, made)
        expect(made, 503, before=failed)
        on_time(made.seconds < 1, f"the breaker is open, but the shop waited {made.seconds:.1f} s for its 503", made)
        refused.append(made)
        time.sleep(0.2)
    return refused


def wait_for_pause(failed: Call) -> None:
    time.sleep(max(0, failed.end + PAUSE + 0.4 - time.time()))


def probe(status: int, failed: Call, *refused: Call) -> Call:
    """Sends the first payment after the pause that the failed call has started."""
    wait_for_pause(failed)
    made, reached = pay()
    why = f"the breaker still lets no payment through, {made.start - failed.end:.1f} s after the last failure"
    on_time(reached, why, failed, *refused[-1:], made)
    return expect(made, status, before=[failed])


@rule(6)
def require_closed(good_probe: Call) -> None:
    behave(paid(0.2))
    time.sleep(0.1)
    calls = send_together(4)
    refused = [made for made in calls if made.status == 503]
    why = f"the probe has succeeded, but the breaker refused {len(refused)} of the next {len(calls)} payments"
    require(not refused, why, good_probe, *calls)
    for made in calls:
        expect(made, 201)


@step
def reset() -> None:
    until(5, lambda: call("payments", "GET", "/healthz").ok)
    service.reset()


@step
def warm_up() -> None:
    payment, headers = {"order": 1, "amount": 1}, {"Content-Type": "application/json"}
    warm(lambda _: call("ambassador", "POST", "/payments", payment, headers=headers, timeout=WARM_UP_LIMIT))


@step
def forward() -> None:
    for answer in paid(), INVALID, TROUBLE:
        behave(answer)
        pay_while_closed(answer.status, [])


@step
def slow_and_lost() -> None:
    behave(CLOSE)
    lost = pay_while_closed(502, [])
    behave(paid(SLOW))
    made = send()
    why = f"the ambassador gave up after {made.seconds:.1f} s, although payments needed only {SLOW} s"
    with lateness(made.seconds > TIMEOUT):
        require(made.status != 504, why, made)
    expect(made, 201, before=[lost])


@step
def hang() -> None:
    calls = send_together(THRESHOLD - 1)
    for made in calls:
        why = f"payments hangs, and so does the shop: it waited for {made.seconds:.1f} s"
        on_time(calls[0].seconds <= 2 or made.seconds <= 2, why, made)
        why = f"payments that arrive together wait for each other: one took {made.seconds:.1f} s"
        on_time(made.seconds <= 2, why, *calls)
        expect(made, 504)


@step
def stay_closed() -> None:
    calls: list[Call] = []
    for success in PAID, INVALID, PAID:
        behave(TROUBLE)
        for _ in range(THRESHOLD - 1):
            pay_while_closed(503, calls)
        behave(success)
        pay_while_closed(success.status, calls)


@step
def trip() -> None:
    failed: list[Call] = []
    behave(HANG)
    pay_while_closed(504, failed)
    behave(CLOSE)
    pay_while_closed(502, failed)
    behave(TROUBLE)
    while len(failed) < THRESHOLD:
        pay_while_closed(503, failed)
    require_open("5 failures in a row (a timeout, a closed connection and three 503s)", *failed)


@step
def recover() -> None:
    failed = open_breaker()
    behave()
    with rule(4):
        good = probe(201, failed, *require_open("the breaker had opened", failed))
    behave(TROUBLE)
    calls = [good]
    for _ in range(THRESHOLD - 1):
        pay_while_closed(503, calls)
    behave()
    pay_while_closed(201, calls)
    require_closed(good)


@step
def one_probe() -> None:
    failed = open_breaker()
    behave(paid(SLOW))
    wait_for_pause(failed)
    calls = send_together(8)
    passed = [made for made in calls if expect(made, 201, 503).ok]
    require(passed, f"the pause is over, but the breaker refused all {len(calls)} payments", failed, *calls[:3])
    # A payment that goes through after the probe has ended cannot end this early.
    probes = [made for made in passed if made.end < min(made.start for made in calls) + 2 * SLOW]
    why = f"{len(probes)} of {len(calls)} payments went through at once, before any had shown that payments works again"
    require(len(probes) <= 1, why, failed, *probes[:3])
    waited = [made for made in calls if made is not passed[0] and made.end > passed[0].end - 0.05]
    why = f"{len(waited)} payments waited for the end of the probe, instead of failing at once"
    on_time(len(waited) < len(calls) - 1, why, passed[0], *waited[:3])
    require_closed(passed[0])


@step
def reopen() -> None:
    failed = probe(503, open_breaker())
    refused = require_open("a probe had failed", failed)
    behave(CLOSE)
    failed = probe(502, failed, *refused)
    refused = require_open("a probe had ended with a closed connection", failed)
    behave()
    require_closed(probe(201, failed, *refused))


class Shop:
    """Leads the breaker through its states. It judges nothing: the rules do that."""

    def __init__(self, choices: random.Random, wait: Callable[[float], bool]) -> None:
        self.choices, self.wait = choices, wait

    def success(self, delay: float = 0) -> Answer:
        return any_answer(self.choices, self.choices.choice(SUCCESSES), delay)

    def failure(self, delay: float = 0) -> Answer:
        return any_answer(self.choices, self.choices.choice(FAILURES), delay)

    def failures(self, count: int) -> list[Answer]:
        return [self.choices.choice([self.failure(), self.failure(), CLOSE, CLOSE_IN_BODY]) for _ in range(count)]

    def begin(self, answer: Answer) -> Future[Call]:
        odd = [',\n "buyer":"Zoë 100%" ', ', "card": 12345678901234567890, "fee": 1.50', f', "note": "{"€" * 10_000}"']
        return buyers.submit(send, answer, self.choices.choice(["", "", *odd]), 2 * RECOVERY)

    def together(self, answers: list[Answer]) -> None:
        for payment in list(map(self.begin, answers)):
            payment.result()
        time.sleep(0.02)

    def in_turn(self, *answers: Answer) -> None:
        for answer in answers:
            self.together([answer])

    def probe(self, answer: Answer) -> None:
        """Sends payments until one has gone through and ended."""
        sent = [self.begin(answer)]
        while self.wait(0.1) and len(sent) < 20 * PAUSE:
            if any(p.done() and (p.result().status != 503 or arrivals(p.result())) for p in sent):
                break
            sent.append(self.begin(answer))
        for payment in sent:
            payment.result()

    def almost_open(self, success: Answer) -> None:
        self.in_turn(*self.failures(THRESHOLD - 1), success)

    def open_during(self, slow: Answer) -> None:
        self.begin(slow)
        time.sleep(0.05)
        self.in_turn(*self.failures(THRESHOLD))

    def late_success(self) -> None:
        self.open_during(self.success(0.7))
        self.probe(self.success(0.4))

    def late_failure(self) -> None:
        self.open_during(HANG)
        self.probe(INVALID)

    def failures_together(self) -> None:
        self.together([self.failure(0.2) for _ in range(THRESHOLD)])
        self.probe(self.choices.choice([CLOSE, CLOSE_IN_BODY]))
        self.probe(self.success())

    def timeouts(self) -> None:
        self.together([HANG, HANG_IN_BODY, self.success(1.3 * TIMEOUT), TRICKLE] * 2)
        self.probe(TRICKLE)
        self.probe(self.success())

    def failures_far_apart(self) -> None:
        self.in_turn(*self.failures(THRESHOLD - 1))
        self.wait(PAUSE + 0.3)
        self.in_turn(self.failure(), self.success())
        for answer in self.failure(0.6), self.success(0.6):
            self.wait(PAUSE + 0.3)
            self.together([answer] * MAX_OPEN)

    def stay_closed(self) -> None:
        slow = self.begin(self.success(0.4))
        self.in_turn(*self.failures(THRESHOLD - 1))
        slow.result()
        for status in SUCCESSES:
            self.almost_open(any_answer(self.choices, status))
        for delay in 0.7, 0, 0, 0, 0, 0.7:
            self.together([self.success(delay) for _ in range(MAX_OPEN)])

    def episodes(self) -> list[Callable[[], None]]:
        """Returns the episodes in a random order. Each begins and ends with a closed breaker."""
        episodes = [self.late_success, self.late_failure, self.failures_together, self.timeouts]
        episodes += [self.failures_far_apart, self.stay_closed]
        return self.choices.sample(episodes, len(episodes))


@user()
def shopper(_: int, choices: random.Random) -> None:
    shop = Shop(choices, pause)
    for episode in shop.episodes():
        for _ in range(12):  # ordinary payments, so that it is an outage that opens the breaker
            if not pause(0.2):
                return
            shop.together([shop.success() for _ in range(choices.randint(1, MAX_OPEN))])
        if not any(fault.kind == "request" for fault in stage.faults):  # such a fault waits for a call
            episode()


def closed_shop() -> Shop:
    def wait(seconds: float) -> bool:
        time.sleep(seconds)
        return True

    shop = Shop(rng, wait)
    shop.probe(PAID)
    return shop


@step
def every_way() -> None:
    stop_users()
    shop = closed_shop()
    for episode in shop.episodes():
        episode()
        shop.almost_open(PAID)


@step
def calm() -> None:
    stop_users(after=RECOVERY)
    shop = closed_shop()
    shop.together([shop.success(0.7) for _ in range(MAX_OPEN)])
    shop.late_success()
    shop.almost_open(PAID)


if __name__ == "__main__":
    serve()

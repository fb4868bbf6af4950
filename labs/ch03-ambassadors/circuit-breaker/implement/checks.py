"""The shop in front of the ambassador."""

import json
import time

from tester import WARM_UP_LIMIT, Call, call, expect, fail, require, rng, serve, step, together, until, warm

THRESHOLD = 5  # failures in a row
PAUSE = 2  # seconds
SLOW = 0.5  # seconds that a slow payment takes: half the timeout


def behave(errors: int = 0, lose: int = 0, latency: float = 0) -> None:
    expect(call("payments", "POST", f"/behave?errors={errors}&lose={lose}&latency={latency}s"), 200)


def arrived() -> int:
    counts = expect(call("payments", "GET", "/counts"), 200)
    return sum(counts.field(name, int) for name in ("records", "refused", "failed"))


def new_payment() -> dict[str, int]:
    return {"order": rng.randrange(1000, 10000), "amount": rng.randrange(1, 1000)}


def send(payment: object) -> Call:
    return call("ambassador", "POST", "/payments", payment, headers={"Content-Type": "application/json"})


def send_together(count: int) -> list[Call]:
    return sorted(together(send, [new_payment() for _ in range(count)]), key=lambda made: made.end)


def pay(payment: object = None) -> tuple[Call, bool]:
    """Sends a payment, and reports whether it has reached payments."""
    before = arrived()
    made = send(payment or new_payment())
    time.sleep(0.02)  # a program may update its breaker after it has responded
    count = arrived() - before
    require(count <= 1, f"one payment reached payments {count} times, so the buyer could pay more than once", made)
    return made, count == 1


def pay_while_closed(status: int, earlier: list[Call], payment: object = None) -> Call:
    """Sends a payment that must go through, and appends it to the earlier ones."""
    made, reached = pay(payment)
    if not reached and made.status == 503:
        failures = next((i for i, old in enumerate(reversed(earlier)) if old.status < 500), len(earlier))
        why = f"the breaker refused a payment, although the number of failures in a row was {failures}, not {THRESHOLD}"
        fail(why, *earlier[-failures - 1 :], made)
    expect(made, status)
    require(reached, f"the shop got a {status}, but its payment never reached payments", made)
    earlier.append(made)
    return made


def open_breaker() -> Call:
    """Lets enough payments fail, and returns the last one."""
    behave(errors=1)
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
        require(made.seconds < 1, f"the breaker is open, but the shop waited {made.seconds:.1f} s for its 503", made)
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
    require(reached, why, failed, *refused[-1:], made)
    return expect(made, status, before=[failed])


def require_closed(good_probe: Call) -> None:
    behave(latency=0.2)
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
    behave()
    expect(call("payments", "POST", "/forget"), 200)


@step
def warm_up() -> None:
    payment, headers = {"order": 1, "amount": 1}, {"Content-Type": "application/json"}
    warm(lambda _: call("ambassador", "POST", "/payments", payment, headers=headers, timeout=WARM_UP_LIMIT))
    call("payments", "POST", "/forget")


@step
def forward() -> None:
    payment = new_payment()
    made = pay_while_closed(201, [], payment)
    record = json.loads(expect(call("payments", "GET", "/payments"), 200).body)[-1:]
    require(
        record and record[0]["data"] == payment, f"payments has not recorded the shop's {json.dumps(payment)}", made
    )
    why = f"payments gave this payment the number {record[0]['number']}, but the shop got another one"
    require(made.field("number", int) == record[0]["number"], why, made)
    pay_while_closed(422, [made], {"order": payment["order"]}).field("missing", list)
    behave(errors=1)
    pay_while_closed(503, []).field("error", str)


@step
def slow_and_lost() -> None:
    behave(lose=1)
    lost = pay_while_closed(502, [])
    behave(latency=SLOW)
    made = send(new_payment())
    why = f"the ambassador gave up after {made.seconds:.1f} s, although payments needed only {SLOW} s"
    require(made.status != 504, why, made)
    expect(made, 201, before=[lost])


@step
def hang() -> None:
    calls = send_together(THRESHOLD - 1)
    for made in calls:
        why = f"payments hangs, and so does the shop: it waited for {made.seconds:.1f} s"
        if made.seconds > 2 and calls[0].seconds <= 2:
            fail(f"payments that arrive together wait for each other: one took {made.seconds:.1f} s", *calls)
        require(made.seconds <= 2, why, made)
        expect(made, 504)


@step
def stay_closed() -> None:
    calls: list[Call] = []
    for status, payment in (201, new_payment()), (422, {"order": 17}), (201, new_payment()):
        behave(errors=1)
        for _ in range(THRESHOLD - 1):
            pay_while_closed(503, calls)
        behave()
        pay_while_closed(status, calls, payment)


@step
def trip() -> None:
    failed: list[Call] = []
    behave(errors=1, latency=3)
    pay_while_closed(504, failed)
    behave(lose=1)
    pay_while_closed(502, failed)
    behave(errors=1)
    while len(failed) < THRESHOLD:
        pay_while_closed(503, failed)
    require_open("5 failures in a row (a timeout, a closed connection and three 503s)", *failed)


@step
def recover() -> None:
    failed = open_breaker()
    behave()
    good = probe(201, failed, *require_open("the breaker had opened", failed))
    behave(errors=1)
    calls = [good]
    for _ in range(THRESHOLD - 1):
        pay_while_closed(503, calls)
    behave()
    pay_while_closed(201, calls)
    require_closed(good)


@step
def one_probe() -> None:
    failed = open_breaker()
    behave(latency=SLOW)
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
    require(len(waited) < len(calls) - 1, why, passed[0], *waited[:3])
    require_closed(passed[0])


@step
def reopen() -> None:
    failed = probe(503, open_breaker())
    refused = require_open("a probe had failed", failed)
    behave(lose=1)
    failed = probe(502, failed, *refused)
    refused = require_open("a probe had ended with a closed connection", failed)
    behave()
    require_closed(probe(201, failed, *refused))


if __name__ == "__main__":
    serve()

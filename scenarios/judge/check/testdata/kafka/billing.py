"""Tests the plumbing of kafka-pubsub, and the function handle of billing.py, with the stand-in and a fake counter."""

import contextlib
import io
import os
import runpy
import types
from pathlib import Path

import kafka_node
import plumbing
import simulated
from peer import Reply
from records import Message

plumbing.RETRY_PAUSE = plumbing.BACKLOG_SECONDS = plumbing.HANG_SECONDS = 0
plumbing._counter = types.SimpleNamespace(send=lambda *_: Reply(204, b""))
plumbing.serve = lambda consumer: None


def logged(value, **variables):
    """Returns the lines that handle logs about an order, and whether it has returned."""
    os.environ.update(variables)
    running, plumbing.running = plumbing.running, lambda: False
    handle = runpy.run_path(str(Path(plumbing.__file__).with_name("billing.py")))["handle"]
    plumbing.running = running

    with contextlib.redirect_stdout(io.StringIO()) as log, contextlib.suppress(SystemExit):
        handle(Message("orders", 2, 7, b"key", value, 0))
        print("returned")
    return log.getvalue().splitlines()


assert logged(b'{"name": "anna"}') == ["item anna: billed: partition 2, offset 7", "returned"]
assert logged(b'{"item": "lamp"}') == ["returned"]

why = "the quantity 'two' is not a whole number"
failed, poison = f"item bad: failed: partition 2, offset 7: {why}", b'{"name": "bad", "quantity": "two"}'
assert logged(poison) == [failed, failed, f"item bad: dead-lettered: to orders-dead: {why}", "returned"]
for malformed in b"\xff", b"[]", None, b'{"seconds": -1}', b'{"seconds": NaN}':
    assert logged(malformed)[-2].startswith("item orders-p2-7: dead-lettered"), malformed
assert plumbing._dead_letters()._sent == 6

kafka_node.stopping.set()
assert logged(poison, MAX_ATTEMPTS="inf") == [failed], "after a return, the order would be committed"
kafka_node.stopping.clear()


def worst_moment(before=0, after=0):
    """Returns where a consumer hangs that commits before or after every nth order."""
    simulated.brokers = simulated.Brokers(simulated.Case(""), lambda: None)
    plumbing._billed.clear()
    plumbing._consumer = consumer = simulated.Consumer({"group.id": "billing", "enable.auto.commit": False})
    plumbing._hang = hang = plumbing.Hang(11, at_worst=True, search_end=float("inf"))
    consumer.subscribe(["orders"])

    for number in range(1, 26):
        order = consumer.poll(0)
        if before and number % before == 0:
            consumer.commit()
        plumbing.bill(order)
        if hang.begun.is_set():
            break
        if after and number % after == 0:
            consumer.commit()
    consumer.close()
    return number if hang.begun.is_set() else None


assert worst_moment(after=10) is None
assert worst_moment(after=20) == 12, "eleven orders would be repeated"
assert worst_moment(before=5) == 5, "this order would be lost"
print("ok")

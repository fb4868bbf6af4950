"""Tests the stages of event-patterns with a client that notes its calls."""

import contextlib
import io
import runpy
import sys
from collections import Counter

import pages
import stage
from confluent_kafka import KafkaError, KafkaException, Message

patterns = {}
stage.run = patterns.update
runpy.run_module("patterns")
stage.BATCH_INTERVAL = 0


class Client:
    """Is the consumer and the producer. It polls records, and calls the functions among them."""

    def __init__(self, script, failing=""):
        self.script, self.failing, self.calls = list(script), failing, []

    def subscribe(self, topics, on_assign, on_revoke):
        self.revoke = lambda: on_revoke(self, [])

    def poll(self, timeout):
        while self.script and callable(self.script[0]):
            self.script.pop(0)(self)
        return self.script.pop(0) if self.script else None

    def produce(self, topic, value, key, headers):
        self.calls.append(f"{key.decode()}>{topic}")

    def send_offsets_to_transaction(self, offsets, group, timeout):
        self.calls.append([p.offset for p in offsets])

    def __getattr__(self, name):
        def call(*_):
            self.calls.append(name.removesuffix("_transaction"))
            if name == "commit_transaction":
                stage.stopping.set()
            if name == self.failing:
                raise KafkaException(KafkaError(KafkaError._TIMED_OUT))

        return call


def visits(*keys):
    return [Message("in", 0, at, key.encode(), b'{"name": "%d"}' % at, 0) for at, key in enumerate(keys)]


def session(command, script, failing=""):
    """Returns the stage after one batch, the calls from its transaction on, and its log."""
    sys.argv = ["patterns.py", *command.split(), "--from", "in"]
    options = stage.parse_options(list(patterns))
    running, client = stage.Stage(patterns[options.pattern], options), Client(script, failing)
    stage.Consumer = stage.Producer = lambda settings: client
    stage.stopping.clear()
    with contextlib.redirect_stdout(io.StringIO()) as log, contextlib.suppress(KafkaException):
        running.run_session()
    return running, client.calls[client.calls.index("begin") :], log.getvalue()


def routes(command, *keys):
    return session(command, visits(*keys))[1][1:-3]


def page(running, method, path, **parameters):
    return running.respond(pages.Request(method, path, parameters, None, b""))


assert routes("copier --to a,b", "eu-1") == ["eu-1>a", "eu-1>b"]
assert routes("merger --to all", "eu-1") == ["eu-1>all"]
assert routes("splitter --branch a=^e --branch b=u --rest c", "eu", "us", "asia") == ["eu>a", "us>b", "asia>c"]
sharded = routes("sharder --to a,b,c", *[f"us-{number % 100}" for number in range(200)])
assert sharded[:100] == sharded[100:] and min(Counter(route[-1] for route in sharded).values()) > 50

running, calls, log = session("filter --to people", visits("eu-1", "bot-2"))
assert calls == ["begin", "eu-1>people", [2], "commit", "close"]
assert log == "item 0: forwarded: in to people\nitem 1: dropped: from in\n"
assert "stage_dropped_total 1" in page(running, "GET", "/metrics").content
assert [page(running, "POST", "/work", each=each).status for each in ("3s", "-1s", "", "250ms")] == [400, 400, 400, 200]
assert running.work == 0.25

running, calls, log = session("copier --to a", visits("eu-1"), failing="commit_transaction")
assert (running.counts["in"], running.counts["undone"], calls[-1], log) == (0, 1, "close", "")

[first] = visits("eu-1")
_, calls, log = session("merger --to a --last", [first, lambda client: client.revoke(), first])
assert calls == ["begin", "eu-1>a", [1], "commit", "close"], "an event that a rebalance repeats is sent once"
assert log == "item 0: finished: in to a\n"
print("ok")

"""The users, who publish events and wait for their letters."""

import json
import os
import random
import time
from collections import Counter
from datetime import datetime
from typing import Any

import kafka
from contract import lateness, pause, stop_users, user
from outages import deaths, excused
from rules import Event, letters_are_in_time, outages, outbox, stream
from tester import (
    START_LIMIT,
    WARM_UP_LIMIT,
    Access,
    Call,
    History,
    call,
    expect,
    fail,
    redis,
    require,
    rng,
    rule,
    serve,
    shorten,
    step,
    until,
)

BROKER = os.environ.get("BROKER")  # only in the variant `original`
USERS = ["ann", "bob", "eve", "ida", "joe", "kim", "leo", "mia", "ned", "pat"]
CROWD = [f"{name}{suffix}" for name in USERS for suffix in ("", "1", " Zoë 李")]
CROWD += ["Ann", "0", "user", "number", "position", "events", 'o"neil\\', "a:b", "$-1", "🙂"]
# A script adds its events in one step, so that they arrive in one reply and their IDs share a millisecond.
PUBLISH = """local ids = {}
for i = 1, #ARGV, 2 do ids[#ids + 1] = redis.call('XADD', KEYS[1], '*', 'user', ARGV[i], 'number', ARGV[i + 1]) end
return ids"""

events: dict[str, Event] = {}  # by ID, oldest first
numbers: Counter[str] = Counter()  # of each user's latest event
noted: dict[str, int] = {}  # the counts of mail at the mailer's death


def mail(method: str, path: str) -> Any:
    return json.loads(expect(call("mail", method, path), 200).body)


def behave(latency: float = 0, errors: int = 0, lose: int = 0) -> None:
    outbox.behave(f"latency={latency}s&errors={errors}&lose={lose}")


def count(name: str) -> int:
    return int(mail("GET", "/counts")[name])


def publish(*users: str) -> None:
    numbered = []
    for name in users:
        numbers[name] += 1
        numbered.append((name, numbers[name]))
    start = time.time()
    ids = redis("redis", "EVAL", PUBLISH, "1", "events", *(str(word) for pair in numbered for word in pair))
    for new, (name, number) in zip(ids, numbered, strict=True):
        made = Access("tester", "redis", f"XADD event {number} of {name}", start, time.time() - start, 200, new)
        events[new] = Event(new, name, number, made)
        stream.append(events[new])


def records() -> Any:
    return mail("GET", "/letters?limit=10000")


def letters() -> list[tuple[Event, Any]]:
    """Returns the records of mail with their events. It skips late letters from an earlier stage."""
    return [(events[name], record) for record in records() if (name := str(record["data"].get("event"))) in events]


def missing(seconds: float) -> list[Event]:
    """Waits for the letters of all events, and returns the events that have none."""

    def look() -> list[Event]:
        sent = {event.id for event, _ in letters()}
        return [event for event in events.values() if event.id not in sent]

    return until(seconds, look, lambda left: not left)


def seen(note: str) -> Call:
    """Returns a look at the letters, for a diagram."""
    made = call("mail", "GET", "/letters")
    made.note = note
    return made


def sending(event: Event, record: Any) -> Call:
    """Returns the request with which a letter was sent."""
    start = datetime.fromisoformat(record["time"]).timestamp()
    return Call("mailer", "mail", f"letter for {event}", start, status=201)


@lateness()
def require_letters(seconds: float, when: str) -> None:
    if left := missing(seconds):
        why = f"{len(left)} of {len(events)} events have no letter {when}"
        fail(why, left[0].published, seen(f"no letter for {left[0]}"))


@rule(1)
def disturb(effect: str, *users: str) -> None:
    """Publishes events, and waits until a request for them has had the effect, which is a count of mail."""
    before = count(effect)
    publish(*users)
    tried = until(4, lambda: count(effect) > before)
    require(tried, "the mailer has not asked for the letter of a new event in 4 s", [*events.values()][-1].published)


def hold_up(user: str, latency: float) -> None:
    """Publishes an event whose first request fails slowly, while mail works for later requests."""
    behave(latency, errors=1)
    disturb("failed", user)
    behave()


def has_read() -> bool:
    """Reports whether the mailer runs. It has no port, so its first look at the stream shows that."""
    return "cmdstat_xr" in redis("redis", "INFO", "commandstats")


@step
def reset() -> None:
    until(10, lambda: call("mail", "GET", "/healthz").ok)
    behave()
    mail("POST", "/forget")
    redis("redis", "FLUSHALL")
    redis("redis", "CONFIG", "RESETSTAT")
    publish(rng.choice(USERS))


@step
def warm_up() -> None:
    """Waits until the program runs, and gives its first letter as much extra time as its start has taken."""
    begin = time.monotonic()
    if until(START_LIMIT, has_read):
        missing(min(time.monotonic() - begin, WARM_UP_LIMIT))


@step
@rule(1)
def started() -> None:
    """Waits for the letter of the event that is older than the mailer."""
    (first,) = events.values()
    require(until(3, has_read), "the mailer has not read the stream `events`", first.published)
    if missing(3):
        for record in (record for record in records() if record["data"].get("event") != first.id):
            found = shorten(json.dumps(record["data"]), 80)
            fail(f'the letter {found} does not have the ID of its event, {first.id}, in "event"', first.published)
        why = f"mail has sent no letter for {first}, which was in the stream when the mailer started"
        with lateness():
            fail(why, first.published, seen("no letters"))


@step
def deliver() -> None:
    started()
    publish(*rng.sample(USERS, 2))
    require_letters(3, "after 3 s")


@step
def history(seconds: str) -> None:
    """Prints the stream and mail as one queue: an event goes in, and comes out as a letter."""
    missing(float(seconds))
    # A duplicate may still be on its way. `unexplained` is negative until each lost response has led to a repetition.
    until(5, lambda: count("unexplained") >= 0)
    time.sleep(0.3)
    queue = History()
    for client, event in enumerate(events.values(), 2):  # events that arrive together overlap
        queue.add(event.published, client, "enqueue", "events", value=str(event))
    for event, record in letters():
        queue.add(sending(event, record), 1, "dequeue", "events", value=str(event))
    queue.print()


@step
def refuse() -> None:
    started()
    behave(errors=1)
    disturb("failed", *rng.sample(USERS, 3))
    time.sleep(2)
    behave()


@step
def publish_while_down() -> None:
    events.clear()  # mail has forgotten their letters
    publish(*rng.sample(USERS, 3))
    time.sleep(0.5)


@step
def mail_is_back() -> None:
    until(10, lambda: call("mail", "GET", "/healthz").ok)


@step
def lose_responses() -> None:
    behave(lose=1)
    disturb("lost", *rng.sample(USERS, 2))


@step
def get_ahead() -> None:
    """Lets a later event get its letter while many earlier ones of another user are waiting."""
    busy, other = rng.sample(USERS, 2)
    behave(0.1)
    publish(*[busy] * 12, other)
    time.sleep(0.2)


@step
def recover() -> None:
    behave()


@step
def get_busy() -> None:
    """Leaves the mailer with many old events, an open request, and later events that it may finish first."""
    started()
    publish(*rng.choices(USERS, k=39))
    require_letters(3, "after 3 s")
    time.sleep(1.5)
    slow, *others = rng.sample(USERS, 3)
    hold_up(slow, 5)
    publish(*others)
    time.sleep(0.3)


@step
def publish_while_dead() -> None:
    noted["replayed"] = count("replayed")
    publish(rng.choice(USERS))


@step
def resume() -> None:
    require_letters(10, "after the mailer's restart")
    time.sleep(0.3)
    again = count("replayed") - noted["replayed"]
    why = f"after its restart, the mailer asked again for {again} letters, although only 3 events were in progress"
    require(again <= 10 + 3, why, [*events.values()][-1].published, seen(f"{again} requests were repeated"))


@step
def keep_up() -> None:
    started()
    rush()


def rush() -> None:
    events.clear()
    behave(0.2)
    publish(*rng.sample(CROWD[:30] * 2, 60))
    if left := missing(4):
        why = f"{len(left)} of 60 events have no letter after 4 s: the mailer falls behind if mail is slow"
        with lateness():
            fail(why, *(sending(*letter) for letter in letters()[:4]), seen(f"{60 - len(left)} letters"))


def require_order() -> None:
    require_letters(5, "5 s after mail has recovered")
    latest: dict[str, tuple[Event, Any]] = {}
    for event, record in letters():
        newer, its_record = latest.get(event.user, (event, record))
        if newer.number > event.number:
            why = f"{event.user} got the letter for event {newer.number} before the letter for event {event.number}"
            fail(why, event.published, newer.published, sending(newer, its_record), sending(event, record))
        latest[event.user] = event, record


@step
def overtake() -> None:
    started()
    user = rng.choice(USERS)
    hold_up(user, 0.7)
    publish(user)
    require_order()


@step
def backlog() -> None:
    behave(errors=1)
    disturb("failed", *rng.choices(USERS[:4], k=24))
    time.sleep(0.5)
    behave(0.01)
    require_order()


@user()
def crowd(_: int, choices: random.Random) -> None:
    """Publishes single events, and runs of one user. The first burst is larger than one reply."""
    if len(stream) == 1:
        publish(*choices.choices(CROWD, k=130))
    run = [choices.choice(CROWD)] * choices.choice([0] * 8 + [2, 2, 3, 12])
    publish(*run, choices.choice(CROWD))
    pause(choices.uniform(0.05, 0.4))


@user()
def auditor(_: int, __: random.Random) -> None:
    outbox.look()
    call("mail", "GET", "/counts")
    pause(0.2)


def settle(seconds: float, awaited: list[Event]) -> None:
    """Waits for the letters of some events. The rules judge those that are late."""

    def complete() -> bool:
        time.sleep(0.1)
        outbox.look()
        return {event.id for event in awaited} <= outbox.by("event").keys()

    if not until(seconds, complete):
        letters_are_in_time()


@step
def calm() -> None:
    stop_users(after=1)
    mail_is_back()
    publish(*CROWD)
    settle(12, stream[-len(CROWD) :])
    count("replayed")
    if not deaths("mailer"):  # one round ends with very slow letters for all users
        until(6, lambda: not excused(time.time() + 2, time.time() + 2, outages()))
        behave(3.5)
        publish(*CROWD)
        settle(8, stream[-len(CROWD) :])
    rush()
    if deaths("mailer"):  # and the other with a long queue of one user
        until(8, lambda: not excused(time.time() + 2, time.time() + 2, outages()))
        publish(*[CROWD[0]] * 250, CROWD[1])
        settle(4, stream[-1:])


@step
def stay_busy() -> None:
    """Lets many events grow old, while a letter is on its way at every moment."""
    behave()
    settle(10, stream[-2:])
    behave(0.4)
    publish(*CROWD, *[CROWD[0]] * 12)
    time.sleep(2.5)


@step
def catch_up() -> None:
    behave()
    settle(12, stream[-2:])
    count("replayed")


def publish_and_wait() -> None:
    """Publishes an event, and waits for its letter. Only one may run at a time."""
    if BROKER:
        source = str(time.time_ns())
        wanted = source + "/1"
        record = {"source": source, "number": 1, "key": "ann", "sent": datetime.now().astimezone().isoformat()}
        require(kafka.produce(BROKER, "events", json.dumps(record).encode()) == 0, "the broker has refused an event")
    else:
        publish("ann")
        wanted, _ = events.popitem()
    deadline = time.monotonic() + 5
    while not any(letter["data"].get("event") == wanted for letter in mail("GET", "/letters?limit=2")):
        require(time.monotonic() < deadline, "an event has no letter after 5 s")
        time.sleep(0.001)


if __name__ == "__main__":
    serve(publish_and_wait)

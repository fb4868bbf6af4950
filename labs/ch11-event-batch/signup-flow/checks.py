"""Runs mailer.py or choices.py with prepared events. Each run is a new process, like a program after a restart."""

import json
import random
import subprocess
import sys
import time
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from email.message import Message
from pathlib import Path
from typing import Any
from urllib.error import HTTPError

import harness  # only in the lab: ddsctl lab exec signup-flow mailer python3 /app/checks.py
import virtual_time

MAX_REQUESTS = 50  # that mail responds to for good
MAX_RETRIES_PER_MINUTE = 300

# An outage is longer than any timeout or retry limit. It ends with the first of these.
OUTAGE_SECONDS, OUTAGE_REQUESTS = 24 * 60 * 60, 10_000

BAD_ADDRESS = "nobody"

chance = random.Random(1)


def run(program: str, events: list[Any], story: str, failures: list[str] | None = None) -> Any:
    """Runs a program in a new process, repeats its prints, and returns what it has sent."""
    command = [sys.executable, __file__, "run", program, json.dumps([events, story, failures or []])]
    result = subprocess.run(command, capture_output=True, text=True)
    if result.returncode != 0 or not result.stdout:
        harness.end(1, (result.stdout + result.stderr).strip() or f"{program} has exited")

    sent, prints = json.loads(result.stdout.splitlines()[-1])
    print(prints, end="")
    return sent


def run_here(program: str, events: list[Any], story: str, failures: list[str]) -> None:
    """Replaces Kafka and mail, runs a program, and reports what it has sent and printed."""
    harness.watch(Path(__file__).with_name(program))
    harness.case(story)
    sent = replace_mail(events, failures) if program == "mailer.py" else replace_topic(events)
    harness.run()
    harness.succeed("\n" + json.dumps([sent, harness.printed()]))


class Mail:
    """Responds to the first requests with some failures: lost, rejected or outage."""

    def __init__(self, failures: list[str]) -> None:
        self.failures = failures
        self.keys: list[str] = []  # the idempotency key of each request that it has accepted
        self.refusals = 0
        self.during_outage: list[float] = []  # the times of the requests

    def request_email(self, event: Any, headers: Mapping[str, Any]) -> None:
        if len(self.keys) > MAX_REQUESTS:
            harness.fail_in_loop("it keeps asking for an email that mail has confirmed")
        if self.refusals > MAX_REQUESTS:
            harness.fail_in_loop("it keeps asking for an email that mail refuses for good, while other users wait")

        if event.user == BAD_ADDRESS:
            self.refusals += 1
            raise HTTPError("http://mail:8080/letters", 400, "Bad Request", Message(), None)

        failure = self.next_failure()
        if failure in ("rejected", "outage"):
            raise OSError("mail returned 503")
        key = next((str(value) for name, value in headers.items() if name.lower() == "idempotency-key"), "")
        self.keys.append(key)
        if failure == "lost":
            raise ConnectionResetError("the response was lost")

    def next_failure(self) -> str | None:
        if self.failures[:1] != ["outage"]:
            return self.failures.pop(0) if self.failures else None

        harness.progress()
        self.during_outage.append(virtual_time.now())
        requests, seconds = len(self.during_outage), self.during_outage[-1] - self.during_outage[0]
        if requests > MAX_RETRIES_PER_MINUTE and seconds < 60:
            harness.fail(f"while mail is down, it gets {requests} requests in {seconds:.1f} s: let the pauses grow")
        if requests >= OUTAGE_REQUESTS or seconds >= OUTAGE_SECONDS:
            self.failures.pop(0)
            return None
        return "outage"


def replace_mail(events: list[Any], failures: list[str]) -> list[Any]:
    """Returns the list that gets the idempotency key of each request that mail accepts."""
    import signups

    def sign_ups() -> Iterator[signups.SignUp]:
        return (signups.SignUp(*event) for event in events)

    mail = Mail(failures)
    signups.sign_ups, signups.request_email = sign_ups, mail.request_email
    return mail.keys


def replace_topic(events: list[Any]) -> list[Any]:
    """Returns the list that gets the user and the partition of each published choice."""
    import topic

    published: list[tuple[str, int]] = []

    def choices() -> Iterator[topic.Choice]:
        return (topic.Choice(*event) for event in events)

    def publish(choice: topic.Choice, partition: int) -> None:
        published.append((choice.user, topic.checked(partition)))

    topic.choices, topic.publish = choices, publish
    return published


def now() -> int:
    return time.time_ns() // 1000


def sign_up(number: int, user: str, at: int) -> list[Any]:
    return [f"sign-ups-1700000000000-1/{number}", user, at]


def emails(keys: list[str]) -> int:
    """Returns how many emails mail sends for some requests."""
    return keys.count("") + len(set(keys) - {""})


def require_one_email(keys: list[str], situation: str) -> None:
    if not keys:
        harness.fail(f"{situation}, the user gets no email")
    if emails(keys) > 1:
        cause = "a request has no header Idempotency-Key" if "" in keys else f"the keys differ: {', '.join(keys[:3])}"
        harness.fail(f"{situation}, the user gets {emails(keys)} emails, because {cause}")


def retries() -> str:
    event = sign_up(1, "user-1", now())
    for situation, failures in {
        "after a lost response": ["lost"],
        "if mail rejects the first request": ["rejected"],
        "if mail is down for hours": ["outage"],
        "if a response is lost, and mail is then down for hours": ["lost", "outage"],
    }.items():
        harness.case()
        require_one_email(run("mailer.py", [event], situation, failures), situation)

    harness.case()
    situation = "if mail refuses the address of the previous user"
    require_one_email(run("mailer.py", [sign_up(0, BAD_ADDRESS, now()), event], situation), situation)
    return "one email after a lost response, a rejected request, an outage, and another user's bad address"


def restart() -> str:
    first, second = sign_up(1, "user-1", now()), sign_up(2, "user-2", now() + 50_000)
    before, after = run("mailer.py", [first, second], "two sign-ups"), run("mailer.py", [second], "after a restart")
    require_one_email(before[-1:] + after, "if the mailer restarts and reads an event again")
    return "one email for an event that is read twice"


def distinct() -> str:
    first = sign_up(1, "user-1", now())
    for situation, second in {
        "two users sign up one after the other": sign_up(2, "user-2", first[2] + 50_000),
        "two users sign up at the same time": sign_up(2, "user-2", first[2]),
        "two producers give their events the same number": ["sign-ups-1700000009000-1/1", "user-2", first[2] + 9],
        "a user leaves and signs up again": sign_up(2, "user-1", first[2] + 60_000_000),
    }.items():
        harness.case()
        keys = run("mailer.py", [first, second], situation)
        if emails(keys) < 2:
            cause = f"both have the key {keys[0]}" if len(keys) > 1 else "the mailer does not ask for it"
            harness.fail(f"if {situation}, the second email is not sent, because {cause}")
    return "each of two sign-ups gets its email"


def partitions_of(users: list[str]) -> dict[str, set[int]]:
    """Lets the users choose in this order, and returns the partitions that each one's choices go to."""
    newsletters, start = ["daily", "weekly", "never"], now()
    events = [[n, user, chance.choice(newsletters), start + n * 33_333] for n, user in enumerate(users, 1)]
    published = run("choices.py", events, f"{len(set(users))} users make {len(users)} choices")
    if [user for user, _ in published] != users:
        harness.fail(
            f"choices.py must publish each choice once, in order: it has published {len(published)} of {len(users)}"
        )

    partitions = defaultdict(set)
    for user, partition in published:
        partitions[user].add(partition)
    return partitions


def shuffled_users(count: int, repeats: int = 1) -> list[str]:
    return chance.sample([f"user-{n}" for n in range(count)] * repeats, count * repeats)


def together() -> str:
    for user, partitions in partitions_of(shuffled_users(20, repeats=8)).items():
        if len(partitions) > 1:
            harness.fail(
                f"the choices of {user} go to the partitions {sorted(partitions)}, so they can overtake each other"
            )
    return "each user has one partition"


def stable() -> str:
    before, after = partitions_of(shuffled_users(40)), partitions_of(shuffled_users(40))
    for user in before:
        if before[user] != after[user]:
            moved = f"{user} moves from partition {min(before[user])} to {min(after[user])}"
            harness.fail(f"after a restart, {moved}. Python's hash() of a string, for example, differs in each process")
    return "each user keeps the partition"


def spread() -> str:
    users = Counter(min(partitions) for partitions in partitions_of(shuffled_users(400)).values())
    counts = [users[partition] for partition in range(4)]
    if min(counts) < 40:
        harness.fail(f"the four partitions get {counts} of 400 users, so the consumers cannot share the work evenly")
    return f"the four partitions get {counts} of 400 users"


if __name__ == "__main__":
    if sys.argv[1:2] == ["run"]:
        run_here(sys.argv[2], *json.loads(sys.argv[3]))
    else:
        check = harness.choose(retries, restart, distinct, together, stable, spread)
        harness.capture_prints()
        harness.succeed(check())

"""The rules of the contract, over everything that happens in a stage."""

import itertools
import math
import re
from collections import defaultdict
from dataclasses import dataclass, field

from contract import DEADLY, always, lateness, stage
from ledger import Ledger, Record
from outages import Outage, deaths, excused, failures, period, restarts
from tester import Call, expect, fail, require, rule

VALID = 60  # seconds
RECOVERY = 5  # seconds after a failure or a restart

phones = Ledger("functions", "sms", "sms")


@dataclass
class Account:
    """What has happened to a user. The requests include the open ones."""

    messages: list[Record]
    logins: dict[str, list[Call]] = field(default_factory=lambda: defaultdict(list))  # the deliveries of each event
    attempts: dict[str, list[Call]] = field(default_factory=lambda: defaultdict(list))  # with each code

    def message_with(self, code: str) -> Record | None:
        return next((message for message in self.messages if message.data["code"] == code), None)

    def deliveries(self, start: float, end: float) -> list[Call]:
        calls = ended(list(itertools.chain(*self.logins.values())))
        return sorted((made for made in calls if start < made.start < end), key=lambda made: made.start)


def accounts() -> dict[str, Account]:
    messages = phones.by("user")
    found: dict[str, Account] = {}
    for made in (made for made in stage.calls if made.to == "functions"):
        if (user := made.sent["user"]) not in found:
            found[user] = Account(messages.get(user, []))
        own = found[user]
        (own.logins[made.sent["id"]] if "id" in made.sent else own.attempts[made.sent["code"]]).append(made)
    return found


def ended(calls: list[Call]) -> list[Call]:
    return [made for made in calls if not made.open and made.end <= stage.now]


def confirmed(deliveries: list[Call]) -> float:
    return min((made.end for made in ended(deliveries) if made.ok), default=math.inf)


def killed(start: float, end: float) -> bool:
    return bool(stage.faults_on("functions", start, end, *DEADLY))


def failures_of(neighbour: str) -> list[Outage]:
    periods = [period(f, math.inf) for f in failures("functions", neighbour) if f.params.get("action") != "pieces"]
    return [Outage(start, end, RECOVERY) for start, end in periods + (phones.failing() if neighbour == "sms" else [])]


def outages() -> list[Outage]:
    return failures_of("sms") + failures_of("codes") + restarts("functions", RECOVERY, 3)


def rule_for(start: float, end: float, usual: int) -> int:
    """Returns the rule that extends the usual one to the faults of a period."""
    failed = any(o.start < end and start < o.end for o in outages())
    return 3 if killed(start, end) else 5 if failed and usual == 4 else usual


def sending(message: Record) -> Call:
    return phones.storing(message, f"code {message.data['code']} for {message.data['user']}")


@always(6)
def responses() -> None:
    failed, redis, known = outages(), failures_of("codes"), accounts()
    for made in stage.to("functions"):
        if made.error and killed(made.start, made.end):
            continue
        if stage.late(made.start, made.end, 5) and not stage.cold("functions", made.start, made.end):
            with lateness():
                fail(f"functions needed {made.seconds:.1f} s to answer {made.request}", made)
        if made.error or "code" in made.sent and (made.status < 500 or not excused(made.start, made.end, redis)):
            expect(made, 200, 401)
        if "id" in made.sent and not made.ok and not excused(made.start, made.end, failed):
            others = (other for other in known[made.sent["user"]].logins[made.sent["id"]] if other is not made)
            overlaps = any(other.start < made.end and (other.open or made.start < other.end) for other in others)
            require(overlaps, f"a login failed ({made.response}), although the gateway and Redis were healthy", made)


@always(4)
def one_message() -> None:
    phones.look()
    seen, unseen = phones.seen_until, phones.unseen_until()
    for user, own in accounts().items():
        for _, messages in itertools.groupby(own.messages, lambda message: message.life):
            for count, message in enumerate(messages, 1):
                if count > (logins := sum(calls[0].start < message.time for calls in own.logins.values())):
                    shown = own.deliveries(0, message.time)[-3:]
                    why = f"{user} got {count} messages for {'one login' if logins == 1 else f'{logins} logins'}"
                    with rule(rule_for(own.messages[0].time, message.time, 4)):
                        fail(why, *shown, *map(sending, own.messages[-2:]))
        visible = sorted((calls for calls in own.logins.values() if calls[0].start > unseen), key=confirmed)
        for count, calls in enumerate(visible, 1):
            if (end := confirmed(calls)) < seen and sum(message.time < end for message in own.messages) < count:
                shown = sorted((made for made in calls if made.start < end), key=lambda made: made.end == end)
                with rule(rule_for(calls[0].start, end, 4)):
                    fail(f"a login of {user} was confirmed with 2xx, but its message had not been sent", *shown[-4:])


@always(1)
def codes_are_new() -> None:
    first: dict[tuple[int, str], Record] = {}
    repeated: list[Call] = []
    for user, own in accounts().items():
        for message in own.messages:
            code = message.data["code"]
            right = isinstance(code, str) and re.fullmatch("[0-9]{6}", code)
            require(right, f"the code {code!r} is not a string of six digits", sending(message))
            if (other := first.setdefault((message.life, code), message)) is not message:
                repeated += sending(other), sending(message)
                require(other.data["user"] != user, f"{user} got the code {code} twice", *repeated[-2:])
    # A few pairs can be chance.
    require(len(repeated) < 2 * 4, "different users keep getting the same codes, so they are not random", *repeated)


@always(1)
def wrong_codes_fail() -> None:
    for user, own in accounts().items():
        for code, attempts in own.attempts.items():
            for made in ended(attempts):
                require(not made.ok or own.message_with(code), f"{user} got in with the wrong code {code!r}", made)


@always(2)
def codes_work_once() -> None:
    for own in accounts().values():
        for code, attempts in own.attempts.items():
            for first, second in itertools.pairwise(made for made in ended(attempts) if made.ok):
                between = own.deliveries(first.start, second.end)[-2:]
                with rule(rule_for(first.start, second.end, 4 if between else 2)):
                    fail(f"the code {code} has worked twice", first, *between, second)


def is_current(own: Account, message: Record, made: Call) -> bool:
    """Reports whether a message certainly belongs to the user's latest login, and has not expired, at an attempt."""
    *older, latest = (calls for calls in own.logins.values() if calls[0].start < made.end)
    begin = latest[0].start
    alone = all(confirmed(calls) < begin for calls in older)
    resent = any(own.messages[0].time < f.healing < message.time for f in deaths("sms"))
    return alone and not resent and begin < message.time and confirmed(latest) < made.start < made.end < begin + VALID


@always(1)
def right_codes_work() -> None:
    # A program that repeats a command after a lost reply finds the code used.
    lost = [Outage(f.began, f.ended, 0) for f in failures("functions", "codes") if "lose-response" in f.params.values()]
    for user, own in accounts().items():
        for code, attempts in own.attempts.items():
            if not (message := own.message_with(code)):
                continue
            uses = [made.start for made in attempts if made.status != 401 or excused(made.start, made.end, lost)]
            for made in ended(attempts):
                if made.end < min(uses, default=math.inf) and is_current(own, message, made):
                    between = own.deliveries(message.time, made.end)[-3:]
                    with rule(rule_for(message.time, made.end, 1)):
                        fail(
                            f"the latest code of {user} is unused, but does not work", sending(message), *between, made
                        )

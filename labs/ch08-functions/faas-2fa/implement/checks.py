"""The source of the login events, and the users with their phones."""

import itertools
import random
import re
import time
from functools import partial

from alone import Outcome, each_sequence, outcome
from contract import lateness, pause, stage, stop_users, user
from rules import RECOVERY, VALID, phones
from tester import WARM_UP_LIMIT, Call, call, expect, redis, require, rng, rule, serve, step, together, until, warm

JSON = {"Content-Type": "application/json"}
NAMES = ["ada-{}", "Ada-{}", "Zoë 李 {}", "ada-{}:1", 'o"neil+{}@example.org']
AGE = """for _, key in ipairs(redis.call('KEYS', '*')) do
  local left = redis.call('PTTL', key)
  if left > 0 then redis.call('PEXPIRE', key, left - ARGV[1]) end
end"""


class Login:
    """A login event, with the calls that concern it."""

    def __init__(self, user: str, earlier: int = 0) -> None:
        self.user = user
        self.id = f"e-{rng.randrange(10**8):08d}"
        self.calls: list[Call] = []
        self.earlier = earlier  # the number of messages that the phone has received before
        self.code = ""
        self.began = time.time()

    def post(self, path: str, body: object, label: str) -> Call:
        made = call("functions", "POST", path, body, headers=JSON, timeout=8, label=label)
        self.calls.append(made)
        return made

    def deliver(self) -> Call:
        return self.post("/events/login", {"id": self.id, "user": self.user}, f"login {self.id} of {self.user}")

    @rule(6)
    def deliver_until_done(self) -> None:
        first = len(self.calls)
        made = until(5, self.deliver, lambda made: made.ok)
        del self.calls[first:-1]  # the diagram shows only the last delivery
        self.require(made.ok, f"the event still fails after 5 s ({made.response}), although the gateway is healthy")

    def read_phone(self) -> tuple[list[object], Call]:
        phones.look()
        made = phones.showing("")
        made.request = f"read {self.user}'s phone"
        return [message.data["code"] for message in phones.by("user").get(self.user, [])], made

    def receive(self, when: str) -> None:
        """Reads the code, and fails unless the login has caused exactly one message."""
        asked = time.time()
        until(1, self.read_phone, lambda found: found[0][self.earlier :])
        codes, made = self.read_phone()
        codes = codes[self.earlier :]
        made.note = ", ".join(f"code {code}" for code in codes) or "no message"
        self.calls.append(made)
        with lateness(phones.seen_until < asked):  # if the phone could be read, the message is lost
            self.require(codes, f"{self.user} got no message {when}, although the event was confirmed with 2xx")
        self.require(len(codes) == 1, f"{self.user} got {len(codes)} messages for one login {when}")
        self.code = codes[0] if isinstance(codes[0], str) else ""
        with rule(1):
            self.require(re.fullmatch("[0-9]{6}", self.code), f"the code {codes[0]!r} is not a string of six digits")

    def attempt(self, code: str) -> Call:
        return self.post("/verify", {"user": self.user, "code": code}, f"verify {code} for {self.user}")

    @rule(6)
    def verify(self, code: str = "") -> bool:
        """Reports whether a code is accepted for this user. By default, it is the one from the message."""
        made = self.attempt(code or self.code)
        return expect(made, 200, 401, before=self.calls[-5:-1]).ok

    def finish(self, when: str) -> None:
        self.receive(when)
        self.require(self.verify(), f"the code in {self.user}'s only message does not work {when}")

    def require(self, condition: object, why: str) -> None:
        require(condition, why, *self.calls[-6:])


users = ["ada", "alan", "barbara", "edsger", "grace", "leslie"]  # those who have not logged in yet
pending: list[Login] = []  # from one step to the next
numbers = itertools.count()
finished: list[Login] = []  # whose users have left, with a used or an unused code


def log_in(user: str, earlier: int = 0) -> Login:
    login = Login(user, earlier)
    made = login.deliver()
    with rule(6):
        login.require(made.ok, f"a login failed ({made.response}); the contract asks for 2xx and a message with a code")
    login.receive("while the gateway was healthy")
    return login


def await_gateway() -> None:
    expect(until(10, lambda: call("sms", "GET", "/healthz"), lambda made: made.ok), 200)


def await_program() -> None:
    attempt = {"user": "nobody", "code": "000000"}
    expect(
        until(10, lambda: call("functions", "POST", "/verify", attempt, headers=JSON), lambda made: made.status), 401
    )


@step
def reset() -> None:
    await_gateway()
    phones.behave("errors=0&lose=0&latency=0s")
    expect(call("sms", "POST", "/forget"), 200)
    phones.look()
    redis("codes", "FLUSHALL")
    rng.shuffle(users)


@step
def warm_up() -> None:
    def log_in_and_mistype(number: int) -> Call:
        event, attempt = {"id": f"e-{number}", "user": f"guest-{number}"}, {"user": "nobody", "code": "000000"}
        call("functions", "POST", "/verify", attempt, headers=JSON, timeout=WARM_UP_LIMIT)
        return call("functions", "POST", "/events/login", event, headers=JSON, timeout=WARM_UP_LIMIT)

    warm(log_in_and_mistype)


@step
def send() -> None:
    logins = [log_in(users.pop()) for _ in range(3)]
    first = logins[0]
    why = f"three users got the same code, {first.code}, so it is easy to guess"
    require(len({login.code for login in logins}) > 1, why, *(login.calls[-1] for login in logins))
    wrong = f"{(int(first.code) + rng.randrange(1, 10**6)) % 10**6:06d}"
    first.require(not first.verify(wrong), f"{first.user} got in with {wrong}, but the code was {first.code}")
    other = Login(users.pop())
    why = f"{other.user} has not logged in, and got in with {first.user}'s code"
    require(not other.verify(first.code), why, *first.calls[:2], *other.calls)
    for login in logins:
        login.require(login.verify(), f"the code in {login.user}'s message does not work")


@step
def reuse() -> None:
    user = users.pop()
    for earlier, which in enumerate(["first", "second"]):
        login = log_in(user, earlier)
        login.require(login.verify(), f"the code of {user}'s {which} login does not work")
        login.require(not login.verify(), f"the code {login.code} has worked twice")


@step
def race() -> None:
    for _ in range(3):
        login = log_in(users.pop())
        accepted = sum(together(login.verify, [login.code] * 3))
        login.require(accepted == 1, f"{accepted} of 3 simultaneous attempts with the same right code got in")


@step
def before_restart() -> None:
    used, unused = log_in(users.pop()), log_in(users.pop())
    used.require(used.verify(), f"the code in {used.user}'s message does not work")
    pending.extend([used, unused])


@step
def after_restart() -> None:
    used, unused = pending
    await_program()
    unused.require(unused.verify(), f"{unused.user}'s unused code no longer works after the function was restarted")
    used.require(not used.verify(), f"{used.user}'s used code works again after the function was restarted")


@step
def repeat() -> None:
    login = log_in(users.pop())
    del login.calls[1:]  # the phone is read again
    login.deliver_until_done()
    login.finish("after the event came twice")
    del login.calls[1:-1]
    login.deliver_until_done()
    login.require(not login.verify(), "a used code works again after its event came once more")
    login.receive("after the event came three times")


@step
def simultaneous() -> None:
    for _ in range(3):
        login = Login(users.pop())
        if not all(made.ok for made in together(Login.deliver, [login] * 3)):
            login.deliver_until_done()
        login.finish("after the event came three times at once")


def deliver_during(settings: str, label: str) -> Login:
    """Delivers an event while the gateway misbehaves, and again afterwards if it has failed."""
    login = Login(users.pop())
    begin = phones.behave(settings)
    made = login.deliver()
    end = phones.behave("errors=0&lose=0")
    begin.request, end.request = label, "work normally again"
    begin.body = end.body = ""
    login.calls = [begin, made, end]
    if not made.ok:
        login.deliver_until_done()
    return login


@step
def refused() -> None:
    deliver_during("errors=1", "respond with 503").finish("after the gateway had returned 503")


@step
def while_down() -> None:
    pending.append(Login(users.pop()))
    pending[0].deliver()


@step
def after_down() -> None:
    login = pending[0]
    await_gateway()
    if not login.calls[-1].ok:
        login.deliver_until_done()
    login.finish("after the gateway was down")


@step
def lost() -> None:
    deliver_during("lose=1", "send, but lose the response").finish("after the gateway's response was lost")


@step
@rule(4)
def sequences() -> None:
    """Plays the requests of one user in each order. The rules judge them."""
    for moves in each_sequence(["type", "mistype", "repeat", "log in"], longest=3):
        first = latest = log_in(f"user-{next(numbers)}")
        for index, move in enumerate([*moves, "type", "type"]):
            if move == "repeat":
                first.deliver()
            elif move == "log in":
                with rule(1):
                    latest = log_in(first.user, earlier=moves[: index + 1].count(move))
            else:
                latest.attempt(latest.code if move == "type" else f"{(int(latest.code) + 1) % 10**6:06d}")


@rule(5)
def complete(login: Login) -> Login:
    """Delivers an event until it succeeds, as is allowed after a failure, and reads its code."""
    made = until(RECOVERY + 1, login.deliver, lambda made: made.ok)
    with rule(6):
        login.require(made.ok, f"the event still fails ({made.response}), although the gateway and Redis are healthy")
    login.receive("after its event came several times")
    return login


def new_login() -> Login:
    return Login(f"user-{next(numbers)}")


def use_up(login: Login) -> None:
    """Types the code before and after one more delivery. The rules judge the responses."""
    for _ in range(2):
        complete(login).attempt(login.code)


@outcome("the first delivery of an event")
def first_delivery() -> Outcome:
    login = new_login()
    yield login.deliver
    use_up(login)


@outcome("a repeated delivery")
def repeated_delivery() -> Outcome:
    login = complete(new_login())
    yield login.deliver
    use_up(login)


@outcome("an attempt with an unused code")
def unused_code() -> Outcome:
    login = complete(new_login())
    yield partial(login.attempt, login.code)
    use_up(login)


@outcome("an attempt with a used code")
def used_code() -> Outcome:
    login = complete(new_login())
    login.attempt(login.code)
    yield partial(login.attempt, login.code)
    use_up(login)


def arrive(login: Login, choices: random.Random) -> bool:
    """Delivers an event until it succeeds, and reports whether its code has arrived."""
    known = [message.data["code"] for message in phones.by("user").get(login.user, [])]

    def read() -> bool:
        login.code = next((str(code) for code in login.read_phone()[0] if code not in known), "")
        return bool(login.code)

    while not any(made.ok for made in together(Login.deliver, [login] * choices.choice([1, 1, 1, 3]))):
        if choices.random() < 0.2 and read():  # the message can arrive although the delivery fails
            login.attempt(login.code)
        if not pause(0.4):
            pending.append(login)
            return False
    return read()


def mistype(login: Login, choices: random.Random) -> None:
    code = login.code
    wrong = ["", "*", "used", "1", "null", "ü", code[1:], code[:5], "0" + code, code + "0", code[::-1]]
    for typed in choices.sample(wrong, choices.choice([1, 1, 2, len(wrong)])):
        login.attempt(typed)
    Login(choices.choice([login.user.upper(), login.user[1:]])).attempt(code)
    # These give the same text if the name and the code are joined, with a separator or without.
    Login(login.user[:-1]).attempt(login.user[-1] + code)
    if parts := re.fullmatch(r"(.+)(\W)(\w+)", login.user):
        Login(parts[1]).attempt(parts[3] + parts[2] + code)


@user(5)
def visitor(_: int, choices: random.Random) -> None:
    """Logs in up to three times. Between the logins, codes are typed and events are repeated in any order."""
    number, form = divmod(next(numbers), len(NAMES))
    logins: list[Login] = []
    for _ in range(choices.randint(1, 3)):
        login = Login(NAMES[form].format(number))
        if not pause(choices.uniform(0.1, 0.6)) or not arrive(login, choices):
            break
        logins.append(login)
        for action in choices.choices(["use", "repeat", "repeat", "mistype", "older", "both"], k=3):
            some = choices.choice(logins)
            if action == "use":
                together(login.attempt, [login.code] * choices.choice([1, 3]))
            elif action == "repeat":
                some.deliver()
            elif action == "mistype":
                mistype(login, choices)
            elif action == "older":
                some.attempt(some.code)
            else:
                together(lambda act: act(), [partial(some.deliver), partial(login.attempt, login.code)])
            pause(choices.uniform(0, 0.5))
        if choices.random() < 0.5:
            login.attempt(login.code)
    finished.extend(logins)


@user(2)
def unlucky(_: int, choices: random.Random) -> None:
    """Types the code just when Redis fails, and then once more."""
    login = Login(f"unlucky-{next(numbers)}")
    if not arrive(login, choices):
        return
    while pause(0.02) and not stage.throughout("functions->codes", time.time(), time.time()):
        pass
    for _ in range(2):
        login.attempt(login.code)
        pause(0.2)


def come_back(login: Login, repeated: bool) -> None:
    if time.time() < login.began + VALID - 10:
        if repeated:
            login.deliver()
        login.attempt(login.code)


@user()
def latecomer(_: int, choices: random.Random) -> None:
    if pause(0.3) and finished:
        come_back(choices.choice(finished), choices.random() < 0.5)


def log_in_twice_at_once() -> None:
    first = Login(users.pop())
    deliveries = together(Login.deliver, [first, Login(first.user)])
    works = [first.verify(str(code)) for code in first.read_phone()[0]]
    require(any(works), f"{first.user} has logged in twice at once, and no code works", *deliveries, *first.calls[1:])


def outlast_a_minute() -> None:
    used, unused = log_in(users.pop()), log_in(users.pop())
    used.verify()
    redis("codes", "EVAL", AGE, "0", str(int(1000 * (used.began + VALID - 5 - time.time()))))
    unused.require(unused.verify(), f"{unused.user}'s code no longer works when the keys in Redis are 55 s old")
    used.deliver()
    with rule(4):
        used.require(not used.verify(), "a used code works again when the keys in Redis are 55 s old")


@step
def calm() -> None:
    stop_users(after=RECOVERY)
    await_gateway()
    for login in pending:
        login.deliver_until_done()
    for login in finished[::-1]:
        come_back(login, repeated=False)
    phones.behave("latency=600ms")
    together(Login.deliver, [Login(f"crowd-{number}") for number in range(20)])
    phones.behave("latency=0s")
    log_in_twice_at_once()
    outlast_a_minute()


if __name__ == "__main__":
    serve()

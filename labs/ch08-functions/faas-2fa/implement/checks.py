"""The source of the login events, and the users with their phones."""

import json
import re

from tester import WARM_UP_LIMIT, Call, call, expect, redis, require, rng, serve, step, together, until, warm

JSON = {"Content-Type": "application/json"}


class Login:
    """A login event, with the calls that concern it."""

    def __init__(self, user: str, earlier: int = 0) -> None:
        self.user = user
        self.id = f"e-{rng.randrange(10**8):08d}"
        self.calls: list[Call] = []
        self.earlier = earlier  # the number of messages that the phone has received before
        self.code = ""

    def post(self, path: str, body: object, label: str) -> Call:
        made = call("functions", "POST", path, body, headers=JSON, timeout=5, label=label)
        self.calls.append(made)
        return made

    def deliver(self) -> Call:
        return self.post("/events/login", {"id": self.id, "user": self.user}, f"login {self.id} of {self.user}")

    def deliver_until_done(self) -> None:
        first = len(self.calls)
        made = until(5, self.deliver, lambda made: made.ok)
        del self.calls[first:-1]  # the diagram shows only the last delivery
        self.require(made.ok, f"the event still fails after 5 s ({made.response}), although the gateway is healthy")

    def read_phone(self) -> tuple[list[object], Call]:
        made = expect(call("sms", "GET", f"/sms?user={self.user}&limit=1000", label=f"read {self.user}'s phone"), 200)
        return [record["data"]["code"] for record in json.loads(made.body)], made

    def receive(self, when: str) -> None:
        """Reads the code, and fails unless the login has caused exactly one message."""
        codes, made = until(1, self.read_phone, lambda found: found[0][self.earlier :])
        codes = codes[self.earlier :]
        made.note = ", ".join(f"code {code}" for code in codes) or "no message"
        self.calls.append(made)
        self.require(codes, f"{self.user} got no message {when}, although the event was confirmed with 2xx")
        self.require(len(codes) == 1, f"{self.user} got {len(codes)} messages for one login {when}")
        self.code = codes[0] if isinstance(codes[0], str) else ""
        self.require(re.fullmatch("[0-9]{6}", self.code), f"the code {codes[0]!r} is not a string of six digits")

    def verify(self, code: str = "") -> bool:
        """Reports whether a code is accepted for this user. By default, it is the one from the message."""
        code = code or self.code
        made = self.post("/verify", {"user": self.user, "code": code}, f"verify {code} for {self.user}")
        return expect(made, 200, 401, before=self.calls[-5:-1]).ok

    def finish(self, when: str) -> None:
        self.receive(when)
        self.require(self.verify(), f"the code in {self.user}'s only message does not work {when}")

    def require(self, condition: object, why: str) -> None:
        require(condition, why, *self.calls[-6:])


users = ["ada", "alan", "barbara", "edsger", "grace", "leslie"]  # those who have not logged in yet
pending: list[Login] = []  # from one step to the next


def log_in(user: str, earlier: int = 0) -> Login:
    login = Login(user, earlier)
    made = login.deliver()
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


def behave(settings: str) -> Call:
    return expect(call("sms", "POST", "/behave?" + settings), 200)


@step
def reset() -> None:
    await_gateway()
    behave("errors=0&lose=0")
    expect(call("sms", "POST", "/forget"), 200)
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
    begin = behave(settings)
    made = login.deliver()
    end = behave("errors=0&lose=0")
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


if __name__ == "__main__":
    serve()

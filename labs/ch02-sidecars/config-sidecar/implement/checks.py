"""The operator who changes the configuration, and the readers of the file."""

import base64
import random
import re
import shutil
import sys
import threading
import time
from collections.abc import Callable
from typing import BinaryIO

from contract import COLD, lateness, pause, stage, stop_users, unclear, user
from rules import (
    CATCH_UP_LIMIT,
    CHANGE_LIMIT,
    FILE,
    NO_VALUE,
    WITHOUT_APP_LIMIT,
    Change,
    changes,
    describe,
    is_behind,
    loads,
    not_yet,
    title,
)
from tester import (
    START_LIMIT,
    Access,
    Call,
    call,
    expect,
    fail,
    observers,
    require,
    rng,
    rule,
    serve,
    shorten,
    step,
    until,
)

COLORS = ["red", "green", "blue", "yellow", "orange", "purple", "white", "black"]
LARGE = 1800  # lines; about 30 KB

puts: list[Call] = []  # the body of each is the value that was written
reads_at_reset: list[str] = []


def encode(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def new_value(lines: int = 1) -> str:
    color = f"{rng.choice(COLORS)}-{len(puts) + 1}"
    return f"color: {color}\n" + "".join(f"{n}: {color}\n" for n in range(1, lines))


def try_put(value: str, key: str = "app/config") -> Call:
    request = {"key": encode(key), "value": encode(value)}
    made = call("etcd", "POST", "/v3/kv/put", request, port=2379, timeout=20, label=f'put {key} "{title(value)}"')
    if made.ok:
        made.body, made.note = value, "OK"
    return made


def put(value: str) -> None:
    """Writes the key. It outlasts any fault, so that no write can overtake another."""
    if not changes or changes[-1].value != value:
        changes.append(Change(value, time.time()))
    puts.append(expect(until(30, lambda: try_put(value), lambda made: made.ok), 200))
    changes[-1].put = changes[-1].put or puts[-1]


def kept(made: Call) -> Call:
    """Shows a read of the file to the rules."""
    made.body = sys.intern(made.body)
    for observe in observers:
        observe(made)
    return made


def read_file(meanwhile: Callable[[], object] = lambda: None) -> Call:
    made = Access("tester", FILE.name, "read", time.time(), status=200)
    try:
        with FILE.open("rb", buffering=0) as file:
            first = file.read(10)
            meanwhile()
            made.body = (first + file.readall()).decode(errors="replace")
    except OSError as error:
        made.status, made.note = 500, str(error.strerror).lower()
    made.seconds = time.time() - made.start
    return made


def read_part(file: BinaryIO, label: str, size: int) -> Call:
    made = Access("tester", FILE.name, label, time.time(), status=200)
    made.body = file.read(size).decode(errors="replace")
    made.seconds, made.note = time.time() - made.start, shorten(made.body, 28)
    return made


def ask_app() -> Call:
    made = call("app", "GET", "/config")
    made.body = sys.intern(made.body)
    return made


def is_current(made: Call) -> bool:
    return made.ok and made.body == puts[-1].body


def wait_for_value(seconds: float, read: Callable[[], Call]) -> Call:
    """Reads until it gets the key's value or the time is over. It is faster than until(), so it can measure delays."""
    begin = time.time()
    while True:
        made = read()
        if is_current(made) or stage.late(begin, made.start, seconds):
            return made
        time.sleep(max(0.001, (made.end - begin) / 50))


def file_follows(seconds: float = CHANGE_LIMIT, since: str = "the key changed") -> Call:
    made = wait_for_value(seconds, lambda: kept(read_file()))
    with lateness(is_behind(made)):
        require(is_current(made), f"{seconds} s after {since}, {FILE} {describe(made, puts[-1].body)}", puts[-1], made)
    return made


def app_follows(seconds: float = CHANGE_LIMIT, since: str = "the key changed") -> Call:
    made = expect(wait_for_value(seconds, ask_app), 200)
    if made.body != puts[-1].body:
        file = read_file()
        why = f'{seconds} s after {since}, the file has "{title(file.body)}", but the app uses "{title(made.body)}"'
        if title(file.body) == title(made.body):
            why = f"{seconds} s after {since}, the app's configuration {describe(made, puts[-1].body)}"
        if file.body != puts[-1].body:
            why = f"{seconds} s after {since}, {FILE} {describe(file, puts[-1].body)}"
        with lateness(is_behind(made)):
            fail(why, puts[-1], file, made)
    return made


def etcd_reads() -> list[str]:
    """Returns etcd's counters of reads and watches."""
    page = call("etcd", "GET", "/metrics", port=2379).body
    return re.findall(r'^grpc_server_started_total{grpc_method="(?:Range|Watch)".*', page, re.MULTILINE)


@step
def reset() -> None:
    # The application must not keep a value from the previous stage, because the same seed repeats that value.
    clear()
    FILE.write_text(NO_VALUE)
    expect(until(5, lambda: call("app", "POST", "/reload"), lambda made: made.ok), 200)
    clear()
    change_when_ready()
    reads_at_reset.extend(etcd_reads())


@step
def warm_up() -> None:
    """Waits until the program runs. It has no port, so its first request to etcd shows that."""
    until(START_LIMIT, lambda: etcd_reads() != reads_at_reset)


def clear() -> None:
    for path in FILE.parent.iterdir():
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        else:
            path.unlink(missing_ok=True)


@step
def change_when_ready() -> None:
    put(new_value())


@step
@rule(2)
def started() -> None:
    app_follows(CATCH_UP_LIMIT, "the sidecar started")


@step
def change_file() -> None:
    put(new_value())
    file_follows(WITHOUT_APP_LIMIT if stage.faults else CHANGE_LIMIT)


@step
def copy() -> None:
    not_yet.update({3, 4})
    file_follows(CATCH_UP_LIMIT, "the sidecar started")
    change_file()


@step
def reload() -> None:
    not_yet.update({3, 4})
    started()
    for count in (1, 1, 10):
        for _ in range(count):
            put(new_value())
        app_follows()
    # An earlier value is a change, too.
    put(puts[0].body)
    app_follows()


@step
def quiet() -> None:
    not_yet.add(4)
    started()
    put(new_value())
    before = app_follows()
    other = expect(try_put(new_value(), "other/config"), 200)
    put(puts[-1].body)
    time.sleep(CHANGE_LIMIT + 0.5)
    after = expect(ask_app(), 200)
    first, last = loads(before), loads(after)
    before.note, after.note = f"load number {first}", f"load number {last}"
    count = "once" if last - first == 1 else f"{last - first} times"
    why = f"the app reloaded {count} in {after.end - before.end:.1f} s, although the value stayed the same"
    with unclear():
        require(last == first, why, before, other, puts[-1], after)


@step
def slow_reader() -> None:
    started()
    put(new_value(LARGE))
    old = file_follows().body
    with FILE.open("rb", buffering=0) as file:
        first = read_part(file, "read the first half", old.index("\n", len(old) // 2) + 1)
        put(new_value(LARGE))
        file_follows()
        rest = read_part(file, "read the rest", -1)
    why = f'a reader got a mix of two values: the file changed to "{title(puts[-1].body)}" while it was open'
    require(first.body + rest.body in (old, puts[-1].body), why, first, puts[-1], rest)


@step
def busy_reader() -> None:
    values = {puts[-1].body}
    broken: list[Call] = []
    done = threading.Event()

    def read_all_the_time() -> None:
        while not done.is_set() and not broken:
            if (made := read_file()).body not in values:
                broken.append(made)

    reader = threading.Thread(target=read_all_the_time, daemon=True)
    reader.start()
    deadline = time.monotonic() + 2
    try:
        while not broken and time.monotonic() < deadline:
            values.add(value := new_value(LARGE))
            put(value)
            file_follows()
    finally:
        done.set()
        reader.join()
    for made in broken:
        found = f"only {len(made.body)} bytes" if made.body else "an empty file" if made.ok else "no file"
        cause = [change for change in puts if change.start <= made.start][-1]
        fail(f"a reader found {found} while one value was being replaced by the next", cause, made)


@step
def without_etcd() -> None:
    good = read_file()
    put(new_value())
    made = until(3, read_file, lambda made: made.body != good.body)
    found = f'"{title(made.body)}"' if made.body else "an empty file" if made.ok else "no file"
    why = f'while etcd could not be reached, the last good value "{title(good.body)}" was replaced by {found}'
    require(made.body == good.body, why, good, made)


@step
def catch_up(since: str) -> None:
    starting = stage.cold("sidecar", time.time(), time.time())
    app_follows(CATCH_UP_LIMIT + COLD * starting, since)


def series() -> list[list[str]]:
    """Returns series of values whose differences are easy to miss, or that are easy to damage."""
    plain, large = new_value(), new_value(LARGE)
    return [
        [plain, plain.upper(), plain.upper().strip()],
        [large + "a", large + "b", ""],
        [plain + "€" * 10_000, f' {plain}Grüße\r\n\t"100%s" \\n ???>>>~~~\n\n'],
    ]


def burst() -> None:
    for lines in 1, LARGE, LARGE, LARGE, 1, 1:
        put(new_value(lines))


def no_change() -> None:
    put(puts[-1].body)
    for key in "app/config2", "app/config/old", "app/confi":
        try_put("color: of another key\n", key)


def stuck_on_disk() -> bool:
    """Reports whether the program may have written the last value, and will be killed before it can finish."""
    now = time.time()
    return any(f.params.get("on") == "sync" and max(f.active, puts[-1].end) + 1 < now < f.healing for f in stage.faults)


def await_current(*reads: Callable[[], Call]) -> None:
    while not all(is_current(read()) for read in reads) and pause(0.05):
        if stuck_on_disk():
            put("off")  # so that what the kill leaves behind is outdated, and longer than the value


@user()
def operator(_: int, choices: random.Random) -> None:
    """Waits until each change has arrived, because the next one would hide that it was lost."""
    for value in choices.choice(series()):
        await_current(read_file, ask_app)
        if not pause(choices.choice([0, 0.1, 0.3, 0.6])):
            return
        before, move = puts[-1].body, choices.random()
        if move < 0.15:
            burst()
        put(value)
        if move > 0.7:
            await_current(read_file)
            put(before)
        elif move > 0.5:
            await_current(read_file, ask_app)
            no_change()
            pause(1.2)


@user()
def auditor(_: int, __: random.Random) -> None:
    ask_app()
    pause(0.15)


@user(2)
def reader(number: int, _: random.Random) -> None:
    kept(read_file(lambda: pause(1.5 * number)))
    pause(0.03)


@user()
def monitor(_: int, __: random.Random) -> None:
    """Shows the rules when etcd is back."""
    call("etcd", "POST", "/v3/kv/range", {"key": encode("none")}, port=2379)
    pause(0.3)


def follow(value: str) -> None:
    put(value)
    recovering = any(fault.ended > time.time() - CATCH_UP_LIMIT - COLD for fault in stage.faults)
    limit = CATCH_UP_LIMIT + COLD if recovering else CHANGE_LIMIT  # the rules know the exact limit
    with rule(1):
        file_follows(limit)
    app_follows(limit)


@step
def calm() -> None:
    stop_users(after=1)
    with rule(5):
        file_follows(CATCH_UP_LIMIT + COLD, "the last failure ended")
    with rule(6):
        app_follows(CATCH_UP_LIMIT + COLD, "the last failure ended")
    burst()
    follow(new_value())
    no_change()
    time.sleep(1)
    kept(read_file())
    ask_app()


@step
def every_value() -> None:
    calm()
    for values in series():
        for value in values:
            follow(value)


@step
def there_and_back() -> None:
    for value in new_value(), puts[-1].body:
        put(value)
        file_follows(WITHOUT_APP_LIMIT)
        until(0.5, ask_app, is_current)  # a reload may arrive, although it fails


def change_until_loaded() -> None:
    put(new_value())
    app_follows(CATCH_UP_LIMIT)


if __name__ == "__main__":
    serve(change_until_loaded)

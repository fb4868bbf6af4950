"""The operator who changes the configuration, and the readers of the file."""

import base64
import re
import shutil
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import BinaryIO

from tester import START_LIMIT, Access, Call, call, expect, fail, require, rng, serve, shorten, step, until

FILE = Path("/data/app.conf")
COLORS = ["red", "green", "blue", "yellow", "orange", "purple", "white", "black"]
CHANGE_LIMIT = 2  # seconds
CATCH_UP_LIMIT = 5  # seconds, also after a start
LARGE = 2000  # lines; about 30 KB

puts: list[Call] = []  # the body of each is the value that was written
reads_at_reset: list[str] = []


def encode(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def title(value: str) -> str:
    return shorten(value.partition("\n")[0])


def new_value(lines: int = 1) -> str:
    color = f"{rng.choice(COLORS)}-{len(puts) + 1}"
    return f"color: {color}\n" + "".join(f"{n}: {color}\n" for n in range(1, lines))


def try_put(value: str, key: str = "app/config") -> Call:
    request = {"key": encode(key), "value": encode(value)}
    made = call("etcd", "POST", "/v3/kv/put", request, port=2379, label=f'put {key} "{title(value)}"')
    if made.ok:
        made.body, made.note = value, "OK"
    return made


def put(value: str) -> None:
    puts.append(expect(try_put(value), 200))


def read_file() -> Call:
    made = Access("tester", FILE.name, "read", time.time(), status=200)
    try:
        made.body = FILE.read_bytes().decode(errors="replace")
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
    return expect(call("app", "GET", "/config"), 200)


def wait_for_value(seconds: float, read: Callable[[], Call]) -> Call:
    """Reads until it gets the key's value or the time is over. It is faster than until(), so it can measure delays."""
    begin = time.monotonic()
    while (made := read()).body != puts[-1].body and (waited := time.monotonic() - begin) < seconds:
        time.sleep(max(0.001, waited / 50))
    return made


def describe(made: Call) -> str:
    """Returns how the file differs from the key."""
    wanted = puts[-1].body
    if not made.ok:
        return f"cannot be read ({made.note})" if FILE.exists() else "does not exist, although the key has a value"
    if not made.body:
        return "is empty"
    if title(made.body) == title(wanted):
        return f"differs from the key: it has {len(made.body)} bytes, and the value has {len(wanted)}"
    return f'contains "{title(made.body)}" instead of "{title(wanted)}"'


def file_follows(seconds: float = CHANGE_LIMIT, since: str = "the key changed") -> Call:
    made = wait_for_value(seconds, read_file)
    require(made.body == puts[-1].body, f"{seconds} s after {since}, {FILE} {describe(made)}", puts[-1], made)
    return made


def app_follows(seconds: float = CHANGE_LIMIT, since: str = "the key changed") -> Call:
    made = wait_for_value(seconds, ask_app)
    if made.body != puts[-1].body:
        file = read_file()
        why = f'{seconds} s after {since}, the file has "{title(file.body)}", but the app uses "{title(made.body)}"'
        if file.body != puts[-1].body:
            why = f"{seconds} s after {since}, {FILE} {describe(file)}"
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
    FILE.write_text("color: none\n")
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
    value = new_value()
    puts.append(expect(until(10, lambda: try_put(value), lambda made: made.ok), 200))


@step
def started() -> None:
    app_follows(CATCH_UP_LIMIT, "the sidecar started")


@step
def change_file() -> None:
    put(new_value())
    file_follows()


@step
def copy() -> None:
    file_follows(CATCH_UP_LIMIT, "the sidecar started")
    change_file()


@step
def reload() -> None:
    started()
    for changes in (1, 1, 10):
        for _ in range(changes):
            put(new_value())
        app_follows()
    # An earlier value is a change, too.
    put(puts[0].body)
    app_follows()


@step
def quiet() -> None:
    started()
    put(new_value())
    before = app_follows()
    other = expect(try_put(new_value(), "other/config"), 200)
    put(puts[-1].body)
    time.sleep(CHANGE_LIMIT + 0.5)
    after = ask_app()
    first, last = (int(made.headers["x-config-loads"]) for made in (before, after))
    before.note, after.note = f"load number {first}", f"load number {last}"
    count = "once" if last - first == 1 else f"{last - first} times"
    why = f"the app reloaded {count} in {after.end - before.end:.1f} s, although the value stayed the same"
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
    app_follows(CATCH_UP_LIMIT, since)


def change_until_loaded() -> None:
    put(new_value())
    app_follows(CATCH_UP_LIMIT)


if __name__ == "__main__":
    serve(change_until_loaded)

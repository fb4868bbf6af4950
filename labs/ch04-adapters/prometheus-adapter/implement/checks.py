"""Prometheus, which scrapes the exporter, and the users of Redis."""

import contextlib
import random
import re
import threading
import time

from contract import hang_up, lateness, on_time, pause, stage, stop_users, user, users
from rules import (
    HITS,
    KEYS,
    MISSES,
    RECOVERY_LIMIT,
    SCRAPE_TIMEOUT,
    UP,
    Change,
    Page,
    Samples,
    changes,
    parse,
    sample,
    show,
    timed_out,
)
from tester import (
    WARM_UP_LIMIT,
    Access,
    Call,
    call,
    expect,
    fail,
    redis,
    require,
    rng,
    rule,
    serve,
    step,
    together,
    until,
    warm,
)

pages: list[Page] = []  # those that were right
changing = threading.Lock()


def send(label: str, db: int, script: str) -> Call:
    """Changes a database with a Lua script, so that no scrape can see half of the change, and notes the new figures."""
    with changing:
        made = Access("tester", "redis", label, time.time(), status=200, note="OK")
        changes.append(change := Change(made.start, call=made))
        try:
            whole = f"redis.call('SELECT', {db}) {script} return redis.call('INFO', 'stats', 'keyspace')"
            change.figures = figures(redis("redis", "EVAL", whole, "0"))
        finally:
            change.end = time.time()
            made.seconds = change.end - made.start
        return made


def fill(db: int, scale: int = 1, choices: random.Random = rng) -> Call:
    """Adds keys to a database. One of them has an expiry."""
    count, prefix = scale * choices.randint(3, 40), f"key-{choices.getrandbits(32)}-"
    script = (
        f"for i = 1, {count} do redis.call('SET', '{prefix}' .. i, 'x') end redis.call('EXPIRE', '{prefix}1', 3600)"
    )
    return send(f"add {count} keys to db{db}", db, script)


def read(scale: int = 1, choices: random.Random = rng) -> Call:
    hits, misses = choices.randint(20, 40), choices.randint(5, 15)
    keys = ", ".join(["'present'"] * hits + ["'absent'"] * misses)
    script = f"redis.call('SET', 'present', 'x') for i = 1, {scale} do redis.call('EXISTS', {keys}) end"
    return send(f"{scale * hits} hits, {scale * misses} misses", 0, script)


def empty(db: int) -> Call:
    return send(f"flush db{db}", db, "redis.call('FLUSHDB')")


def keys_of(db: str) -> str:
    return f'{KEYS}{{db="{db}"}}'


def figures(info: str) -> Samples:
    """Returns the samples of a right page."""
    fields = dict(re.findall(r"^(\w+):(\d+)\r$", info, re.MULTILINE))
    keys = {keys_of(db): float(count) for db, count in re.findall(r"^(db\d+):keys=(\d+)", info, re.MULTILINE)}
    return {UP: 1, HITS: float(fields["keyspace_hits"]), MISSES: float(fields["keyspace_misses"]), **keys}


def request(timeout: float = SCRAPE_TIMEOUT, label: str = "") -> Call:
    return call("exporter", "GET", "/metrics", timeout=timeout, label=label)


@rule(7)
def scrape(*before: Call) -> Page:
    made = expect(request(), 200, before=before)
    page = made, parse(made)
    require(UP in page[1], f"the page has no sample {UP}", made)
    return page


def compare(when: str, *before: Call, page: Page | None = None) -> None:
    """Fails the stage unless a page has the figures of Redis. By default, it scrapes a new one."""
    page = page or scrape(*before)
    samples, wanted = page[1], figures(redis("redis", "INFO"))
    for series in {**wanted, **samples}:
        value = wanted.get(series, 0)
        if samples.get(series, 0 if series not in wanted else None) != value:
            found = sample(samples, series)
            truth = "is running" if series == UP else f"reports {value:.0f}" if series in wanted else "has no such keys"
            earlier = [show(last, series) for last in pages[-1:]]
            with lateness(timed_out(page)):
                fail(f"{when}, the page has {found}, but Redis {truth}", *earlier, *before, show(page, series))
    pages.append(page)


def redis_answers() -> bool:
    try:
        return bool(redis("redis", "PING") == "PONG")
    except OSError:
        return False


@step
def reset() -> None:
    until(10, redis_answers)
    redis("redis", "FLUSHALL")
    redis("redis", "CONFIG", "RESETSTAT")


@step
def warm_up() -> None:
    warm(lambda _: request(WARM_UP_LIMIT, "warm-up"), at_once=1)


@step
@rule(6)
def first_page() -> None:
    first = scrape()
    with lateness(timed_out(first)):
        require(first[1][UP] == 1, f"the page has {UP} {first[1][UP]:g}, but Redis is running", show(first, UP))


@step
def values() -> None:
    compare("before any use")
    for db in (0, rng.randint(1, 9), rng.randint(10, 15), 0):
        compare("right after a write", fill(db))
        compare("right after some reads", read())
    compare("with no change since the last scrape")


@step
@rule(1)
def use() -> None:
    compare("before any use")
    compare("right after some reads and writes", fill(0), read(scale=10))


@step
def flush() -> None:
    use()
    db = rng.randint(1, 15)
    compare("right after a write", fill(db))
    compare(f"after db{db} was flushed", empty(db))


@step
@rule(3)
def down(state: str) -> None:
    for _ in range(2):
        made = request()
        if not made.ok:
            why = f"while Redis is {state}, the scrape fails ({made.response}), so the exporter looks dead itself"
            with rule(5 if made.seconds >= SCRAPE_TIMEOUT else 7):
                fail(why, show(pages[-1], UP), made)
        samples = parse(made)
        if samples.get(UP) != 0:
            found = f"{UP} {samples[UP]:g}" if UP in samples else f"no {UP}"
            fail(f"while Redis is {state}, the page has {found}", show(pages[-1], UP), show((made, samples), UP))
        for series in sorted(samples.keys() - {UP}):
            why = f"while Redis is {state}, the page has {series} {samples[series]:.12g}, which it cannot know"
            fail(why, show(pages[-1], series), show((made, samples), series))


@step
def use_unobserved() -> None:
    read()


@step
def exporter_back() -> None:
    until(10, request, lambda made: made.status)
    warm_up()
    compare("after the exporter restarted")
    compare("after the exporter restarted", read())


@step
def redis_back(event: str) -> None:
    until(10, redis_answers)
    # The changes come first, so that a late reply to an earlier scrape cannot have the right figures.
    before = fill(0), read()
    since = time.monotonic()
    while (latest := scrape())[1][UP] != 1:
        why = f"{RECOVERY_LIMIT} s after {event}, the page still has {UP} 0"
        with rule(6):
            on_time(time.monotonic() - since < RECOVERY_LIMIT, why, *before, show(latest, UP))
        time.sleep(0.1)
    with rule(4 if stage.faults_on("redis", 0, time.time(), "kill") else 1):
        compare(f"after {event}", *before, page=latest)
        compare(f"after {event}", read())


@step
def begin() -> None:
    for _ in range(5):
        read(scale=10_007)  # over a million hits, which some formats round
    users()


def any_change(choices: random.Random) -> None:
    if stage.faults_on("redis", time.time(), time.time()):
        return  # changes would pile up, and happen in an unknown order
    db, kind = choices.randrange(16), choices.random()
    with contextlib.suppress(OSError, KeyError):  # a fault has begun in the meantime
        if kind < 0.5:
            read(1, choices)
        elif kind < 0.8:
            fill(db, choices.choice([1, 1, 1, 50]), choices)
        elif kind < 0.97:
            empty(db)
        else:
            send("flush all databases", 0, "redis.call('FLUSHALL')")


@user()
def application(_: int, choices: random.Random) -> None:
    any_change(choices)
    pause(choices.uniform(0.05, 0.2))


@user()
def developer(_: int, choices: random.Random) -> None:
    """Looks at the page right after a change."""
    any_change(choices)
    request(timeout=5)
    pause(choices.choice([0, 0.1, 0.3]))


@user()
def prometheus_replicas(_: int, choices: random.Random) -> None:
    together(lambda _: request(timeout=5), range(3))
    pause(choices.uniform(0.1, 0.3))


@user()
def impatient_prometheus(_: int, choices: random.Random) -> None:
    made = request(0.05, "a scrape that may hang up") if choices.random() < 0.4 else request(timeout=5)
    pause(0.2 if made.status else SCRAPE_TIMEOUT)


@step
def calm() -> None:
    until(10, redis_answers)
    since = read().end
    until(3 * RECOVERY_LIMIT, lambda: stage.late(since, time.time(), RECOVERY_LIMIT + 0.5))
    stop_users()
    hang_up("exporter", "/metrics", times=12)
    for db in range(16):
        fill(db)
        request(timeout=5)


if __name__ == "__main__":
    serve()

"""Prometheus, which scrapes the exporter, and the users of Redis."""

import re
import time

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
    serve,
    shorten,
    step,
    until,
    warm,
)

UP, HITS, MISSES, KEYS = "redis_up", "redis_keyspace_hits_total", "redis_keyspace_misses_total", "redis_db_keys"
TYPES = {UP: "gauge", HITS: "counter", MISSES: "counter", KEYS: "gauge"}
SCRAPE_TIMEOUT = 2  # seconds
RECOVERY_LIMIT = 3  # seconds

NAME = r"[a-zA-Z_:][a-zA-Z0-9_:]*"
LABEL = r'([a-zA-Z_]\w*)[ \t]*=[ \t]*"((?:[^"\\]|\\.)*)"'
NUMBER = r"[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?|[-+]?Inf|NaN"
TYPE_LINE = re.compile(rf"#[ \t]+TYPE[ \t]+({NAME})[ \t]+(counter|gauge|histogram|summary|untyped)")
SAMPLE_LINE = re.compile(
    rf"(?P<name>{NAME})(?:[ \t]*\{{(?P<labels>[ \t]*(?:{LABEL}[ \t]*(?:,[ \t]*|(?=\}})))*)\}}[ \t]*|[ \t]+)"
    rf"(?P<value>{NUMBER})(?:[ \t]+-?\d+)?"
)

Samples = dict[str, float]  # by name and labels, such as redis_db_keys{db="db0"}
Page = tuple[Call, Samples]

pages: list[Page] = []  # those that were right


def send(label: str, *commands: list[str]) -> Call:
    made = Access("tester", "redis", label, time.time(), status=200, note="OK")
    for words in commands:
        redis("redis", *words)
    made.seconds = time.time() - made.start
    return made


def in_database(db: int, label: str, *commands: list[str]) -> Call:
    # Each command has its own connection, so SELECT would have no effect.
    swap = ["SWAPDB", "0", str(db)]
    return send(label, swap, *commands, swap)


def fill(db: int) -> Call:
    """Adds keys to a database. One of them has an expiry."""
    keys = [f"key-{rng.getrandbits(32)}" for _ in range(rng.randint(3, 40))]
    pairs = [word for key in keys for word in (key, "x")]
    return in_database(db, f"add {len(keys)} keys to db{db}", ["MSET", *pairs], ["EXPIRE", keys[0], "3600"])


def read(scale: int = 1) -> Call:
    hits, misses = scale * rng.randint(20, 40), scale * rng.randint(5, 15)
    mget = ["MGET", *["present"] * hits, *["absent"] * misses]
    return send(f"{hits} hits, {misses} misses", ["SET", "present", "x"], mget)


def keys_of(db: str) -> str:
    return f'{KEYS}{{db="{db}"}}'


def figures() -> Samples:
    """Returns the samples that a right page has now."""
    info = redis("redis", "INFO")
    fields = dict(re.findall(r"^(\w+):(\d+)\r$", info, re.MULTILINE))
    keys = {keys_of(db): float(count) for db, count in re.findall(r"^(db\d+):keys=(\d+)", info, re.MULTILINE)}
    return {UP: 1, HITS: float(fields["keyspace_hits"]), MISSES: float(fields["keyspace_misses"]), **keys}


def parse(made: Call) -> Samples:
    """Returns the samples of the contract's metrics, and fails the stage if the page is not valid."""
    content_type = made.headers.get("content-type", "")
    require(content_type.startswith("text/plain"), f'the page has the content type "{content_type}"', made)
    require(made.body, "the page is empty", made)
    require(made.body.endswith("\n"), "the last line of the page does not end with a line feed", made)
    types: dict[str, str] = {}
    samples: Samples = {}
    for number, raw in enumerate(made.body.split("\n"), 1):
        line = raw.strip(" \t")
        rejected = f"the page is not valid in line {number} ({shorten(line)}):"
        require("\r" not in line, f"{rejected} it contains a carriage return", made)
        if found := TYPE_LINE.fullmatch(line):
            require(found[1] not in types, f"{rejected} this metric already has a TYPE line", made)
            types[found[1]] = found[2]
        elif found := SAMPLE_LINE.fullmatch(line):
            name = found["name"]
            labels = ",".join(f'{key}="{value}"' for key, value in sorted(re.findall(LABEL, found["labels"] or "")))
            series = f"{name}{{{labels}}}" if labels else name
            require(series not in samples, f"{rejected} this sample appears twice", made)
            if name in TYPES:
                why = f"{rejected} no earlier TYPE line declares this metric as a {TYPES[name]}"
                require(types.get(name) == TYPES[name], why, made)
            samples[series] = float(found["value"])
        else:
            comment = line.startswith("#") and line.split()[1:2] != ["TYPE"]
            require(comment or not line, f"{rejected} it is neither a sample nor a complete TYPE line", made)
    return {series: value for series, value in samples.items() if series.partition("{")[0] in TYPES}


def request() -> Call:
    return call("exporter", "GET", "/metrics", timeout=SCRAPE_TIMEOUT)


def show(page: Page, series: str) -> Call:
    """Returns a scrape with only one of its samples as the response."""
    made, samples = page
    made.note = f"{series} {samples[series]:.12g}" if series in samples else f"no {series}"
    return made


def scrape(*before: Call) -> Page:
    made = expect(request(), 200, before=before)
    page = made, parse(made)
    require(UP in page[1], f"the page has no sample {UP}", made)
    return page


def compare(when: str, *changes: Call, page: Page | None = None) -> None:
    """Fails the stage unless a page has the figures of Redis. By default, it scrapes a new one."""
    page = page or scrape(*changes)
    samples, wanted = page[1], figures()
    for series in {**wanted, **samples}:
        value = wanted.get(series, 0)
        if samples.get(series, 0 if series not in wanted else None) != value:
            found = f"{series} {samples[series]:.12g}" if series in samples else f"no {series}"
            truth = "is running" if series == UP else f"reports {value:.0f}" if series in wanted else "has no such keys"
            earlier = [show(last, series) for last in pages[-1:]]
            fail(f"{when}, the page has {found}, but Redis {truth}", *earlier, *changes, show(page, series))
    pages.append(page)


def redis_answers() -> bool:
    try:
        return bool(redis("redis", "PING") == "PONG")
    except OSError:
        return False


@step
def reset() -> None:
    until(10, redis_answers)
    send("reset", ["FLUSHALL"], ["CONFIG", "RESETSTAT"])


@step
def warm_up() -> None:
    warm(lambda _: call("exporter", "GET", "/metrics", timeout=WARM_UP_LIMIT), at_once=1)


@step
def first_page() -> None:
    first = scrape()
    require(first[1][UP] == 1, f"the page has {UP} {first[1][UP]:g}, but Redis is running", show(first, UP))


@step
def values() -> None:
    compare("before any use")
    for db in (0, rng.randint(1, 9), rng.randint(10, 15), 0):
        compare("right after a write", fill(db))
        compare("right after some reads", read())
    compare("with no change since the last scrape")


@step
def use() -> None:
    compare("before any use")
    compare("right after some reads and writes", fill(0), read(scale=10))


@step
def flush() -> None:
    use()
    db = rng.randint(1, 15)
    compare("right after a write", fill(db))
    compare(f"after db{db} was flushed", in_database(db, f"flush db{db}", ["FLUSHDB"]))


@step
def down(state: str) -> None:
    for _ in range(2):
        made = request()
        if not made.ok:
            why = f"while Redis is {state}, the scrape fails ({made.response}), so the exporter looks dead itself"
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
    changes = fill(0), read()
    begin = time.monotonic()
    while (latest := scrape())[1][UP] != 1:
        why = f"{RECOVERY_LIMIT} s after {event}, the page still has {UP} 0"
        require(time.monotonic() - begin < RECOVERY_LIMIT, why, *changes, show(latest, UP))
        time.sleep(0.1)
    compare(f"after {event}", *changes, page=latest)
    compare(f"after {event}", read())


if __name__ == "__main__":
    serve()

"""The rules of the contract, over everything that happens in a stage."""

import math
import re
from dataclasses import dataclass
from functools import lru_cache

from contract import DEADLY, Fault, always, lateness, stage
from tester import Call, expect, fail, require, rule, shorten

SCRAPE, LINK = "GET /metrics", "exporter->redis"
HEALTHY = 0.5  # seconds in which a healthy Redis replies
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


@dataclass
class Change:
    """Something that happened to Redis between two moments. Without a reply, it has no figures."""

    start: float
    end: float = math.inf
    figures: Samples | None = None
    call: Call | None = None


changes: list[Change] = []  # of the tester, one after another
judged: set[int] = set()
good: list[Call] = []  # the scrapes with redis_up 1
stalls: list[Call] = []  # those for which a lost packet may have made Redis too slow


@rule(7)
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


def timed_out(page: Page) -> bool:
    """Reports whether the exporter has waited for Redis for as long as it must, and has given up."""
    made, samples = page
    return not samples[UP] and made.seconds > HEALTHY


def show(page: Page, series: str) -> Call:
    """Returns a scrape with only one of its samples as the response."""
    made, samples = page
    made.note = sample(samples, series)
    return made


def sample(samples: Samples, series: str) -> str:
    return f"{series} {samples[series]:.12g}" if series in samples else f"no {series}"


@lru_cache(1)
def new_scrapes(_: float) -> list[Call]:
    """Returns the scrapes that have ended since the last verdict, while the exporter was running."""
    calls = [made for made in stage.to("exporter") if made.request == SCRAPE and id(made) not in judged]
    judged.update(map(id, calls))
    return [made for made in calls if not stage.faults_on("exporter", made.start, made.end)]


@lru_cache(1)
def new_pages(now: float) -> list[Page]:
    return [(made, parse(made)) for made in new_scrapes(now) if made.ok]


def possible(made: Call) -> list[Change]:
    """Returns the changes whose figures Redis may have had during a scrape, or nothing if some are unknown."""
    deaths = stage.faults_on("redis", 0, made.end, *DEADLY)
    begun = [change for change in changes if change.start <= made.end]
    begun += [Change(f.began, f.healing, {UP: 1, HITS: 0, MISSES: 0}) for f in deaths]
    latest = max((change.start for change in begun if change.figures and change.end < made.start), default=math.inf)
    found = [change for change in begun if change.end > latest]
    return found if all(change.figures for change in found) else []


def excuses(fault: Fault, made: Call) -> bool:
    """Reports whether a fault allows a scrape to report that Redis is down."""
    slows = fault.kind == "delay" or fault.params.get("action") == "pieces" or fault.params.get("delay") == "350ms"
    if slows and not fault.drops:
        return False  # the reply is still in time
    back = fault.ended
    if fault.kind in DEADLY and fault.hits("redis"):
        back = next((change.end for change in changes if change.figures and change.start > back), math.inf)
    if "nth" in fault.params and any(back < other.start and other.end < made.start for other in good):
        return False  # the exporter has recovered from this single failure
    return not stage.late(back, made.start, RECOVERY_LIMIT)


@always(5)
@lateness()
def in_time() -> None:
    for made in new_scrapes(stage.now):
        if stage.late(made.start, made.end, SCRAPE_TIMEOUT) and not stage.cold("exporter", made.start, made.end):
            fail(f"Prometheus waited for {made.seconds:.1f} s for a page", made)


@always(7)
def responses() -> None:
    for made in new_scrapes(stage.now):
        if made.status or made.seconds < SCRAPE_TIMEOUT:
            expect(made, 200)
    for made, samples in new_pages(stage.now):
        require(samples.get(UP) in (0, 1), f"the page has {sample(samples, UP)}", made)


@always(3)
def nothing_without_redis() -> None:
    for page in new_pages(stage.now):
        made, samples = page
        if samples[UP] and stage.throughout(LINK, made.start, made.end, "kill", "pause", "cut"):
            fail(f"Redis cannot have replied during this scrape, but the page has {UP} 1", show(page, UP))
        if not samples[UP] and (others := sorted(samples.keys() - {UP})):
            fail(f"a page with {UP} 0 has {sample(samples, others[0])}, which it cannot know", show(page, others[0]))


@always(1)
def exact_figures() -> None:
    for page in new_pages(stage.now):
        made, samples = page
        if not samples[UP] or not (states := possible(made)):
            continue
        truths = [change.figures for change in states if change.figures]
        for series in sorted(set(samples).union(*truths)):
            counter, values = series in (HITS, MISSES), sorted({truth.get(series, 0) for truth in truths})
            if samples.get(series, None if counter else 0) in values:
                continue
            restarted = series in samples and stage.faults_on(LINK, 0, made.end, *DEADLY)
            reported = " or ".join(f"{value:.0f}" for value in values)
            last = [change.call for change in states[:1] if change.call]
            with rule(4 if counter and restarted else 2 if not counter and values == [0] else 1):
                why = f"the page has {sample(samples, series)}, but during that scrape Redis had {reported}"
                fail(why, *last, show(page, series))


@always(6)
def up_while_healthy() -> None:
    for page in new_pages(stage.now):
        made, samples = page
        if samples[UP]:
            good.append(made)
            continue
        stalled = stalls and made.start - stalls[-1].end < RECOVERY_LIMIT
        if stalled or any(excuses(f, made) for f in stage.faults_on(LINK, 0, made.end)):
            continue
        # Even a harmless fault can lose a packet, until the wire has left the link.
        disturbed = stage.faults_on(LINK, made.start - 1.5, made.end)
        why = f"the page has {UP} 0, although Redis is healthy and the exporter has had time to notice"
        with lateness(timed_out(page)):
            require(disturbed and timed_out(page), why, show(page, UP))
        stalls.append(made)

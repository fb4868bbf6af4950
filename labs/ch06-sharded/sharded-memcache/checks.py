"""Checks app.py in a process of its own, with a cache and a store in memory, and other users at the worst moments."""

import math
import random
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from itertools import count
from pathlib import Path

import harness  # only in the lab: ddsctl lab exec sharded-memcache app python3 /app/checks.py
import plumbing

PROGRAM = Path(__file__).with_name("app.py")
CACHE_SECONDS, STORE_SECONDS = 0.002, 0.03  # for a call
TIMEOUT = 3  # seconds that a user waits for a response
MAX_CALLS = 1000  # of one request
MIN_CACHED, MAX_STALE = 60, 300  # seconds
OLD, NEW, OTHER = "the old text", "the new text", "the other editor's text"

keys = (f"page-{n}" for n in count(1))


@dataclass
class Case:
    """One page, a newly started application, and what happens to them."""

    story: str
    key: str = field(default_factory=lambda: next(keys))
    calls: list[str] = field(default_factory=list)  # of the current request
    down: str = ""  # "cache" or "store"
    rival: threading.Thread | None = None  # another user's request
    rival_before: int = 0  # the number of the call before which it runs


case = Case("")  # the current one
stored: dict[str, str] = {}
cached: dict[str, tuple[str, float]] = {}  # with the time at which it expires
read_page: Callable[[str], str]
write_page: Callable[[str, str], None]


def begin_call(call: str) -> None:
    if threading.current_thread() is threading.main_thread():
        case.calls.append(call)
        if len(case.calls) > MAX_CALLS:
            harness.fail_in_loop(f"one request has made {MAX_CALLS} calls, the last of them to {call}")
        if case.rival and len(case.calls) == case.rival_before:
            case.rival.start()
            case.rival.join(1)  # it may be waiting for a lock of the program

    if call.partition(".")[0] == case.down:
        time.sleep(CACHE_SECONDS)
        raise ConnectionError(f"no response from the {case.down}")


class Cache(plumbing.Cache):
    def get(self, key: str) -> str | None:
        begin_call("cache.get")
        page, expires = cached.get(key, (None, 0))
        time.sleep(CACHE_SECONDS)
        return page if time.monotonic() < expires else None

    def set(self, key: str, page: str, ttl: float = 0) -> None:
        begin_call("cache.set")
        if not isinstance(page, str):
            raise TypeError(f"a page must be a string, not {page!r}")
        time.sleep(CACHE_SECONDS)
        cached[key] = page, time.monotonic() + (math.ceil(ttl) or math.inf)

    def delete(self, key: str) -> None:
        begin_call("cache.delete")
        time.sleep(CACHE_SECONDS)
        cached.pop(key, None)


class Store(plumbing.Store):
    def get(self, key: str) -> str:
        begin_call("store.get")
        time.sleep(STORE_SECONDS)
        return stored.get(key, OLD)

    def put(self, key: str, page: str) -> None:
        begin_call("store.put")
        time.sleep(STORE_SECONDS)
        stored[key] = page


def serve(read: Callable[[str], str], write: Callable[[str, str], None]) -> None:
    global read_page, write_page
    read_page, write_page = read, write


def start_app() -> None:
    globals().pop("read_page", None)
    harness.run()
    harness.require("read_page" in globals(), f"{PROGRAM.name} ended without calling serve")


def begin(story: str, is_cached: bool = True) -> None:
    global case
    case = Case(story)
    harness.case(story)
    start_app()
    if is_cached:
        expect_page(OLD, "before any edit")


def require(holds: object, mistake: str) -> None:
    harness.require(holds, f"{mistake}\nthe case: {case.story}")


@contextmanager
def request() -> Iterator[None]:
    case.calls = []
    began = time.monotonic()
    yield
    took = time.monotonic() - began
    require(took < TIMEOUT, f"a request took {took:.1f} s, but users give up after {TIMEOUT} s")
    harness.progress()


def read() -> str:
    with request():
        return read_page(case.key)


def edit() -> None:
    with request():
        write_page(case.key, NEW)


def expect_page(expected: str, when: str) -> None:
    page = read()
    require(page == expected, f"{when}, a reader got {page!r}, but the store has {expected!r}")


def expect_saved() -> None:
    require(stored.get(case.key) == NEW, "write_page has returned, but the store does not have the new text")


def overlaps(first: Callable[[], object], second: Callable[[], object], story: str, is_cached: bool) -> Iterator[None]:
    """Runs the second request before each call of the first one in turn, and yields whenever both have ended."""
    begin("one user at a time", is_cached)
    first()

    for number, call in enumerate(case.calls, 1):
        begin(f"{story} just before your {call}", is_cached)
        rival = threading.Thread(target=harness.reporting()(second), daemon=True)
        case.rival, case.rival_before = rival, number
        first()
        case.rival = None
        if rival.ident:
            rival.join()
            yield


def edits() -> None:
    for is_cached in True, False:
        story = "a page that is in the cache" if is_cached else "a page that is not in the cache"
        begin(f"{story} is edited", is_cached)
        edit()
        expect_saved()
        expect_page(NEW, "after the edit")

        for _ in overlaps(edit, lambda: read_page(case.key), "during an edit, another user read the page", is_cached):
            expect_page(NEW, "after the edit")
        for _ in overlaps(edit, lambda: write_page(case.key, OTHER), "another editor saved the same page", is_cached):
            expect_page(stored.get(case.key, OLD), "after both edits")

    begin("a page is edited, and then the application restarts")
    edit()
    start_app()
    expect_page(NEW, "after the restart")


def hits() -> None:
    for was_edited in False, True:
        begin("a page is edited once, and then only read" if was_edited else "a page is only read")
        if was_edited:
            edit()
            time.sleep(TIMEOUT)  # for a program that deletes the page a second time
            read()

        for seconds in 1, MIN_CACHED - TIMEOUT - 2:
            time.sleep(seconds)
            expect_page(NEW if was_edited else OLD, "later")
            mistake = f"the page was fetched from the store again before it had been cached for {MIN_CACHED} s"
            require("store.get" not in case.calls, mistake)


def expect_fresh_in_time() -> None:
    """Keeps reading the page, as its users would, until it may no longer be stale."""
    deadline = time.monotonic() + MAX_STALE + TIMEOUT
    while (left := deadline - time.monotonic()) > 0:
        read()
        time.sleep(min(left, 20))
    expect_page(NEW, f"{MAX_STALE} s after the edit")


def failures() -> None:
    begin("the cache cannot be reached during an edit, and comes back with its pages")
    case.down = "cache"
    edit()
    expect_saved()
    expect_page(NEW, "while the cache was down")
    case.down = ""
    expect_fresh_in_time()

    story = "during a miss, an editor saved the page"
    for _ in overlaps(read, lambda: write_page(case.key, NEW), story, is_cached=False):
        expect_fresh_in_time()

    begin("the store is down during an edit")
    case.down = "store"
    with suppress(Exception):
        edit()
        require(False, "write_page reported success, although nothing was saved")
    case.down = ""
    expect_page(OLD, "after the failed edit")


check = harness.choose(edits, hits, failures)
plumbing.cache, plumbing.store, vars(plumbing)["serve"] = Cache(), Store(), serve
random.seed(1)  # for a program that varies its TTLs
harness.watch(PROGRAM)
with harness.reporting():
    check()
harness.succeed()

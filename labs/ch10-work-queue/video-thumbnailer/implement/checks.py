"""The customers who order thumbnails, and the workers that make them."""

import itertools
import os
import random
import shutil
import threading
import time
import uuid
from dataclasses import dataclass
from pathlib import Path

from alone import Outcome, outcome, recall
from contract import any_name, lateness, pause, stage, stop_users, unclear, user
from rules import ASK, CERTAIN, LEASE, RECOVERY, added, films, finishing, lease_in, tokens
from tester import (
    WARM_UP_LIMIT,
    Call,
    History,
    Load,
    call,
    expect,
    fail,
    require,
    rng,
    rule,
    serve,
    step,
    together,
    until,
    warm,
)

ORIGINAL = os.environ.get("MANAGER") == "original"
TIMEOUT = 10  # seconds
UNTIL_KILLED = 60  # seconds that a request may take while each write is delayed
DATA = ["", "0", ' "Amélie" \\ 東京 🎬\r\n\tsecond line\n', '{"at": 5}', "a%20b+c&d", "é" * 10_000]


@dataclass
class Task:
    """An item that a worker has received."""

    worker: int
    item: str
    token: str
    taken: Call
    done: Call | None = None

    def send(self, action: str, timeout: float = TIMEOUT) -> Call:
        label = f"POST /tasks/…/{action} ({self.item})"
        made = call("queue", "POST", f"/tasks/{self.token}/{action}", by=self.taken.by, label=label, timeout=timeout)
        tokens[id(made)] = self.token
        return made

    def finish(self) -> Call:
        self.done = self.send("done")
        return self.done


tasks: list[Task] = []
load: Load
orders = itertools.count()


def add(item: str = "") -> str:
    while not item:
        # The names are not in order, so that a new item is not always the last one in the list.
        item = name if (name := f"film-{rng.randrange(100, 10_000)}") not in films else ""
    expect(order(item, f"{item}.mp4 at {rng.randrange(60)} s"), 201)
    return item


def order(item: str, data: str) -> Call:
    films[item] = data
    made = call("source", "POST", f"/api/v1/items?name={item}", data, by="customer", label=f"add {item}")
    if made.ok:
        added[item] = made
    return made


def ask(worker: int, timeout: float = TIMEOUT) -> Call:
    query = f"worker=worker-{worker}" + ("&wait=1s" if ORIGINAL else "")
    return call("queue", "POST", f"/tasks?{query}", by=f"worker-{worker}", label=ASK, timeout=timeout)


@rule(7)
def accept(worker: int, made: Call) -> Task | None:
    """Returns the task in a response to POST /tasks, or None if no item was waiting."""
    if expect(made, 200, 204).status == 204:
        return None
    lease = lease_in(made)
    tasks.append(task := Task(worker, lease.item, lease.token, made))
    return task


@rule(1)
def take(worker: int) -> Task:
    """Takes an item that has just been added."""
    made = until(2, lambda: ask(worker), lambda made: made.status != 204)
    why = "queue has nothing to hand out, 2 s after an item was added to the source"
    return accept(worker, made) or fail(why, list(added.values())[-1], made)


def expired(leased: Call, made: Call) -> bool:
    """Reports whether a request has come so late that the lease from an earlier one may have been over."""
    return made.end > leased.start + CERTAIN


@rule(2)
def finish(task: Task) -> Call:
    with lateness(expired(task.taken, made := task.finish())):
        return expect(made, 200, before=[task.taken])


def work(worker: int, at_least: float, at_most: float) -> None:
    """Takes and finishes items for a number of seconds, and for longer if some are still unfinished."""
    begin = time.monotonic()
    while time.monotonic() - begin < (at_most if unfinished() else at_least):
        made = ask(worker)
        if task := accept(worker, made):
            finish(task)
        time.sleep(0.05)
    # A history cannot show an item that was handed out, but not finished.
    for task in tasks:
        if task.item in unfinished():
            silent = made.end - task.taken.end
            why = f"{task.item} is lost: {task.taken.by} took it {silent:.0f} s ago and died, and it never came back"
            with unclear():
                fail(why, task.taken, made)


def unfinished() -> set[str]:
    return set(films) - {task.item for task in tasks if task.done}


def print_history(came_out: list[tuple[Task, Call]]) -> None:
    history = History()
    # Operations can overlap, so each has a client of its own.
    for client, (item, made) in enumerate(added.items()):
        history.add(made, client, "enqueue", "queue", value=item)
    for client, (task, made) in enumerate(came_out, len(added)):
        history.add(made, client, "dequeue", "queue", outcome="ok", value=task.item)
    history.print()


def print_finished() -> None:
    """Prints a history in which an item leaves the queue when it is finished."""
    confirmed = [(task, task.done) for task in tasks if task.done and task.done.ok]
    items = {task.item for task, _ in confirmed}
    # A report without a response has counted if, and only if, the item was not finished later.
    unanswered = [(task, task.done) for task in tasks if task.done and task.item not in items]
    print_history(confirmed + unanswered)


@step
def reset() -> None:
    for path in [*Path("/data").iterdir(), *Path("/orders").iterdir()]:
        if path.is_dir() and not path.is_symlink():
            shutil.rmtree(path)
        else:
            path.unlink()
    if ORIGINAL:  # it may already have read the deleted items
        call("queue", "GET", "/settled?within=2s")


@step
def warm_up() -> None:
    warm(lambda _: call("queue", "POST", "/tasks?worker=worker-0", timeout=WARM_UP_LIMIT))  # the source is empty


@step
def hand_out() -> None:
    accept(1, ask(1))
    add()
    add()
    for attempt in range(3):
        task = take(1) if attempt < 2 else accept(1, ask(1))
        if task is None:
            return
        for earlier in tasks[:-1]:
            if earlier.item == task.item and earlier.done:
                fail(f"{task.item} was handed out again after it was done", earlier.taken, earlier.done, task.taken)
        finish(task)


@step
def compete() -> None:
    def take_all(worker: int) -> None:
        deadline = time.monotonic() + 3
        while unfinished() and time.monotonic() < deadline:
            if task := accept(worker, ask(worker)):
                time.sleep(0.05)
                task.finish()
            time.sleep(0.02)

    for _ in range(4):
        for _ in range(4):
            add()
        together(take_all, [1, 2, 3, 4])
        if len(tasks) != len(films) or unfinished():
            break  # the history shows what went wrong
        for task in tasks:
            expect(task.done or task.finish(), 200, before=[task.taken])
    print_history([(task, task.taken) for task in tasks])


@step
def worker_dies() -> None:
    add()
    first = take(1)
    for _ in range(3):
        add()
    work(2, at_least=LEASE + 1, at_most=LEASE + 3)
    for task in tasks[1:]:
        held = task.taken.end - first.taken.start
        why = f"worker-2 got {task.item} only {held:.1f} s after worker-1, whose lease had not expired"
        with rule(2):
            require(task.item != first.item or held > LEASE - 0.5, why, first.taken, task.taken)
    print_finished()


@step
def slow_worker() -> None:
    add()
    slow = take(1)
    renewals: list[Call] = []
    while time.time() < slow.taken.end + 2 * LEASE + 0.5:
        time.sleep(0.4)
        with lateness(expired([slow.taken, *renewals][-1], made := slow.send("renew"))):
            renewals.append(expect(made, 200, before=[slow.taken, *renewals[-2:]]))
        if other := accept(2, ask(2)):
            why = f"worker-1 and worker-2 both work on {slow.item}, although worker-1 has just renewed its lease"
            with lateness(expired(made, other.taken)):
                fail(why, slow.taken, *renewals[-2:], other.taken)
    expect(slow.finish(), 200, before=[slow.taken, renewals[-1]])


@step
def late_worker() -> None:
    add()
    late = take(1)
    renewed = expect(late.send("renew"), 200, before=[late.taken])
    made = until(LEASE + 3, lambda: ask(2), lambda made: made.status != 204)
    why = f"{late.item} is still not waiting again, {made.end - renewed.end:.0f} s after the last renewal of its lease"
    current = accept(2, made) or fail(why, late.taken, renewed, made)
    story = [late.taken, current.taken]
    for action, verb in (("done", "finish"), ("renew", "renew its lease on")):
        story.append(made := late.send(action))
        require(not made.ok, f"worker-1 could {verb} {late.item}, although the item now belongs to worker-2", *story)
        expect(made, 409, before=story[:-1])
    expect(current.finish(), 200, before=story)


@step
def start_work() -> None:
    global load
    for _ in range(4):
        add()
    for _ in range(3):
        finish(take(1))
    take(1)  # worker-1 dies with the manager, and never finishes this item

    # The work goes on until the kill, so that a manager that saves its state only from time to time loses some.
    def one_item(number: int) -> Call:
        add(f"clip-{number}")
        made = ask(2)
        if made.ok and (task := accept(2, made)):
            task.finish()
        return made

    load = Load(10, one_item)


@step
def stop_work() -> None:
    load.stop()
    add()
    for task in tasks:
        if task.done and not task.done.error:
            expect(task.done, 200, before=[task.taken])


@step
def resume_work() -> None:
    if task := accept(3, until(10, lambda: ask(3), lambda made: not made.error)):
        finish(task)
    work(3, at_least=LEASE + 1, at_most=LEASE + 4)
    print_finished()


@step
def new_tokens() -> None:
    seen: dict[str, Task] = {}
    for task in tasks:
        first = seen.setdefault(task.token, task)
        if first is not task:
            for each in (first, task):
                each.taken.note = f"{each.item}, token {each.token}"
            why = f"{first.taken.by} and {task.taken.by} got the same token, so one can finish the work of the other"
            fail(why, first.taken, task.taken)


@rule(6)
def drain() -> None:
    """Adds an item, and works until it is finished and no other one is waiting. The rules judge what is handed out."""
    item = add()

    def is_drained() -> bool:
        if task := accept(1, ask(1)):
            task.finish()
        return not task and item in finishing()

    require(until(2 * RECOVERY, is_drained), f"{item} is not handed out after a restart", added[item])


@outcome("the work on an item")
def work_on_an_item() -> Outcome:
    def take_and_finish() -> Call:
        made = until(2, lambda: ask(1, UNTIL_KILLED), lambda made: made.status != 204)
        task = accept(1, made) if made.status == 200 else None
        return task.send("done", UNTIL_KILLED) if task else made

    add()
    yield take_and_finish
    drain()


recall(drain)


@user()
def customer(_: int, choices: random.Random) -> None:
    """Orders items. Half of their names contain each other, or differ only in case."""
    for _ in range(choices.choice([1, 1, 1, 2, 5])):
        number, form = divmod(next(orders), 5)
        name = ["film-{}0", "film-{}-b", "Film-{}", "film-{}", "0{}"][form].format(2 * number + 1)
        if number % 2:
            name = any_name(choices, 5 * number + form)
        order(name, choices.choice(DATA) if choices.random() < 0.4 else f"{name}.mp4")
    pause(choices.uniform(0.2, 0.6))


def process(task: Task, choices: random.Random) -> None:
    """Plays a worker that is quick, slow or late, or that dies."""
    kind = choices.choice(["quick"] * 6 + ["slow", "eager", "late", "late", "dead"])
    if kind == "dead" or task.item == tasks[0].item:  # the first item kills all its workers
        return
    waits = {"slow": [1.7, 1.7], "eager": [0.05] * 12, "late": [choices.uniform(2, 3.5)] * choices.randrange(2)}
    for seconds in waits.get(kind, []):
        if not pause(seconds):
            break
        task.send("renew")
    pause(choices.uniform(1.5, 3.5) if kind == "late" else choices.uniform(0, 0.4))
    together(task.send, choices.choice([["done"]] * 4 + [["done", "done"], ["done", "renew"]]))


@user(2)
def team(number: int, choices: random.Random) -> None:
    """Asks for items, alone or in a burst. Regular breaks let new items and expired leases pile up."""

    def start(worker: int, seed: float) -> None:
        if (made := ask(worker)).status == 200 and (task := accept(worker, made)):
            threading.Thread(target=process, args=(task, random.Random(seed)), daemon=True).start()

    now = time.time()
    if (now - stage.began) % 7 < 5.5 or stage.faults_on("queue", now, now):
        seeds = [choices.random() for _ in range(choices.choice([1, 1, 1, 1, 8]))]
        together(lambda i: start(8 * number + i + 1, seeds[i]), range(len(seeds)))
    pause(choices.uniform(0.1, 0.4))


@user()
def ghost(_: int, choices: random.Random) -> None:
    """Uses tokens from long ago, and tokens that never existed."""
    old = [task for task in tasks if task.taken.end < time.time() - 2 * LEASE and task.item != tasks[0].item]
    if old and pause(0.2):
        task, action = choices.choice(old), choices.choice(["done", "renew"])
        task.send(action)
        made = Task(task.worker, "unknown", "no-such-token", task.taken).send(action)
        with rule(7):
            require(not made.ok, "queue accepted a token that it has never handed out", made)
    pause(0.4)


@step
def calm() -> None:
    stop_users(after=RECOVERY)
    for number in range(24):
        add(f"last-{number}")
    time.sleep(1.3)  # all of them are waiting now
    burst = together(ask, range(16))
    together(Task.finish, [task for worker, made in enumerate(burst) if made.ok and (task := accept(worker, made))])
    deadline = time.monotonic() + 4 * LEASE
    while left := added.keys() - finishing().keys():
        made = ask(1)
        if made.status == 200 and (task := accept(1, made)):
            task.finish()
            continue
        require(time.monotonic() < deadline, f"{min(left)} is lost: it is not handed out", added[min(left)], made)
        time.sleep(0.1)


def add_take_finish() -> None:
    add(f"film-{uuid.uuid4().hex[:12]}")
    deadline = time.monotonic() + 2
    while not (task := accept(1, ask(1))):
        require(time.monotonic() < deadline, "the item was not handed out")
        time.sleep(0.002)
    finish(task)


if __name__ == "__main__":
    serve(add_take_finish)

"""The sidecar's flags, its watch, and its two ways to notify the application."""

import argparse
import contextlib
import os
import signal
import threading
import time
from collections.abc import Callable
from pathlib import Path
from urllib.parse import urlsplit

from etcd_client import Compare, Etcd, Put
from peer import Peer

TIMEOUT = 2  # seconds for a request
RETRY_PAUSE = 0.5  # seconds
MAX_NOTIFICATIONS = 5  # attempts; an application that is down reads its file when it starts


def _parse_flags() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="sidecar.py")
    parser.add_argument("--etcd", default="etcd:2379", help="the address of etcd")
    parser.add_argument("--key", required=True, help="the key to copy")
    parser.add_argument("--initial", help="its value, if it does not exist at startup")
    parser.add_argument("--file", required=True, type=Path, help="the application's file")
    parser.add_argument("--process", help="a part of the command line of the process to signal")
    ways = parser.add_mutually_exclusive_group()
    ways.add_argument("--signal", choices=["HUP", "INT", "TERM", "USR1", "USR2"], help="notify with this signal")
    ways.add_argument("--reload", metavar="URL", type=urlsplit, help="notify with a POST request")

    flags = parser.parse_args()
    if flags.signal and not flags.process:
        parser.error("--signal needs --process")
    if flags.reload and not (flags.reload.scheme == "http" and flags.reload.netloc):
        parser.error("--reload needs a URL that begins with http://")
    return flags


_flags = _parse_flags()
KEY: str = _flags.key
FILE: Path = _flags.file
etcd = Etcd(_flags.etcd, TIMEOUT)


def send_signal() -> None:
    """Signals the other processes whose command line matches. In a Pod, the application is not process 1."""
    signalled = 0
    for file in Path("/proc").glob("[0-9]*/cmdline"):
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # the process has ended
            pid, words = int(file.parent.name), file.read_text(errors="replace").split("\0")
            if _flags.process in " ".join(words) and "--process" not in words and pid != os.getpid():
                os.kill(pid, signal.Signals["SIG" + _flags.signal])
                signalled += 1
    if not signalled:
        raise OSError(f"no process in this PID namespace has {_flags.process!r} in its command line")


def request_reload() -> None:
    url = _flags.reload
    app = Peer(url.netloc, TIMEOUT)
    reply = app.send("POST", url.path or "/")
    if reply.status >= 300:
        raise OSError(f"the application returned {reply.status}")


def notify() -> None:
    """Makes the application read its file, with retries. Without --signal and --reload, it does nothing."""
    for _ in range(MAX_NOTIFICATIONS):
        try:
            if _flags.signal:
                send_signal()
            elif _flags.reload:
                request_reload()
            return
        except OSError as error:
            print(f"cannot notify the application: {error}")
            time.sleep(RETRY_PAUSE)


def watch(key: str) -> threading.Event:
    """Returns an event that is set at each change of the key, and whenever the watch has been opened again."""
    changed = threading.Event()

    def run() -> None:
        while True:
            with contextlib.suppress(ConnectionError):
                changes = etcd.watch(key)
                changed.set()  # the key may have changed while there was no watch
                for _ in changes:
                    changed.set()
            time.sleep(RETRY_PAUSE)

    threading.Thread(target=run, daemon=True).start()
    return changed


def serve(follow: Callable[[], None]) -> None:
    """Creates the key unless it exists, and then calls follow."""
    while _flags.initial:
        try:
            etcd.txn(when=[Compare(KEY, created=0)], then=[Put(KEY, _flags.initial)])
            break
        except ConnectionError as error:
            print(error)
            time.sleep(RETRY_PAUSE)
    print(f"following the key {KEY}", flush=True)  # lab.yaml waits for this line
    follow()

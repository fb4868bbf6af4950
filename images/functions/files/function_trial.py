"""Lets the check of a task run a function in the harness, as a host would: in processes of its own, and with retries.

The pauses between attempts take no real time. The running lab sees none of the function's requests.
"""

import contextlib
import datetime
import json
import os
import secrets
import signal
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import count, zip_longest
from typing import Any, NoReturn

import function
import harness
from trial_ledger import Ledger, Trouble
from trial_process import redirect_connections

FOLDER = "/functions"
FIRST_PAUSE, MAX_PAUSE = 0.2, 3  # seconds between two attempts

# Brings the expiry of all keys forward by some milliseconds.
AGE_KEYS = """
for _, key in ipairs(redis.call('KEYS', '*')) do
  local left = redis.call('PTTL', key)
  if left >= 0 then redis.call('PEXPIRE', key, left - ARGV[1]) end
end
"""

_seeds = count(1)


@dataclass(frozen=True)
class Case:
    """What happens to the first attempts at an event. The later ones meet no failure."""

    story: str
    troubles: Sequence[Trouble] = ()
    moves: bool = False  # each retry runs in a new process


@dataclass(frozen=True)
class Response:
    status: int
    body: Any = None
    exception: str = ""  # with its line
    final: bool = False


class _Process:
    def __init__(self, path: str, ledger_port: int) -> None:
        reader, writer = os.pipe()
        self._replies = open(reader)  # noqa: SIM115 (stop closes it)
        self._report = tempfile.TemporaryFile("w+", errors="replace")  # noqa: SIM115
        self._skipped = 0.0
        self.killed = False
        self._child = subprocess.Popen(
            [sys.executable, "-m", "trial_process", path, str(ledger_port), str(writer)],
            stdin=subprocess.PIPE,
            stdout=self._report,
            stderr=subprocess.STDOUT,
            pass_fds=[writer],
            cwd=FOLDER,
            env={**os.environ, "PYTHONHASHSEED": str(next(_seeds))},  # hash() differs between a host's processes, too
            start_new_session=True,
        )
        os.close(writer)

    def handle(self, request: dict[str, Any], story: str, skipped: float) -> Response:
        """Makes one attempt, after the clock has skipped some seconds since the check began."""
        order = {"request": request, "story": story, "skip": skipped - self._skipped}
        self._skipped = skipped
        assert self._child.stdin
        with contextlib.suppress(BrokenPipeError):
            os.write(self._child.stdin.fileno(), json.dumps(order).encode() + b"\n")

        line = self._replies.readline()
        if self.killed:
            return Response(502)
        if not line:
            self._pass_report_on()

        said = json.loads(line)
        harness.add_prints(said["prints"])
        return Response(said["status"], said.get("body"), said["exception"], said.get("final", False))

    def _pass_report_on(self) -> NoReturn:
        code = self._child.wait()
        self._report.seek(0)
        finding, _, prints = self._report.read().partition(f"\n{harness.PRINTS_HEADING}\n")
        harness.add_prints(prints)
        harness.fail(finding.strip() or f"the function's process has ended with exit code {code}")

    def kill(self) -> None:
        self.killed = True
        with contextlib.suppress(ProcessLookupError, PermissionError):  # it has ended already
            os.killpg(self._child.pid, signal.SIGKILL)

    def stop(self) -> None:
        self.kill()
        self._child.communicate()
        self._replies.close()
        self._report.close()


class Host:
    """Runs the functions of a check. Their calls end up in its ledger."""

    def __init__(self) -> None:
        self.ledger = Ledger()
        self._processes: dict[str, _Process] = {}  # by file
        self._skipped = 0.0
        self._story = ""

        redirect_connections(None)
        self._redis("FLUSHDB")

    def begin(self, story: str) -> None:
        """Begins a case, and forgets the earlier prints."""
        self._story = story
        harness.case()

    def require(self, holds: object, otherwise: str) -> None:
        harness.require(holds, f"{otherwise}\nthe case: {self._story}")

    def call(self, file: str, path: str, data: Any) -> Response:
        """Sends a request whose caller waits. An exception fails the check."""
        request = self._request("", data) | {"method": "POST", "path": path, "query": {}, "headers": {}}
        response = self._attempt(file, request, None)
        self.require(not response.exception, response.exception)
        return response

    def deliver(self, file: str, kind: str, data: Any, case: Case, attempts: int) -> None:
        """Begins a case, and retries an event until it succeeds. If it never does, the check fails."""
        self.begin(case.story)
        request = self._request(kind, data)

        for number, trouble in zip_longest(range(1, attempts + 1), case.troubles):
            response = self._attempt(file, request | {"attempt": number}, trouble)
            if response.status < 400:
                return

            failure = response.exception or f"{file} has returned the status {response.status}"
            self.require(case.troubles, failure)
            self.require(not response.final, f"{failure}\nthe host does not retry after Refused")
            self._skip(min(FIRST_PAUSE * 2 ** (number - 1), MAX_PAUSE))
            if case.moves:
                self._processes[file].kill()

        self.require(False, f"{failure}\nall {attempts} attempts have failed, although the trouble was over")

    def sent(self, url: str, since: int) -> list[dict[str, Any]]:
        """Returns what a service has recorded since the ledger had some number of records."""
        return [record.data for record in self.ledger.records[since:] if record.url == url]

    def _request(self, kind: str, data: Any) -> dict[str, Any]:
        now = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=self._skipped)
        identity = "".join(secrets.choice("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567") for _ in range(26))
        return {"id": identity, "type": kind, "attempt": 1, "time": now.strftime("%FT%T.%fZ"), "data": data}

    def _attempt(self, file: str, request: dict[str, Any], trouble: Trouble | None) -> Response:
        if file in self._processes and self._processes[file].killed:
            self._processes.pop(file).stop()
        if file not in self._processes:
            self._processes[file] = _Process(os.path.join(FOLDER, file), self.ledger.port)

        process = self._processes[file]
        self.ledger.begin_attempt(trouble, process.kill)
        return process.handle(request, self._story, self._skipped)

    def _skip(self, seconds: float) -> None:
        self._skipped += seconds
        self._redis("EVAL", AGE_KEYS, 0, round(seconds * 1000))

    def _redis(self, *words: object) -> None:
        if address := os.environ.get("CODES"):
            function.redis(address, *words)

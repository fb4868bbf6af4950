"""Does the work for a task of the work queue: with a script, or by calling a stage in another container."""

import atexit
import contextlib
import os
import shutil
import signal
import subprocess
import tempfile
import threading
from collections.abc import Mapping
from pathlib import Path

import items
import workqueue
from workqueue import Task

TIMEOUT = float(os.environ.get("JOB_TIMEOUT", 60))  # seconds for a script
STAGE_TIMEOUT = 3600  # seconds; each stage has a timeout of its own

FINAL_EXIT = 65  # a retry would fail too: EX_DATAERR from sysexits.h
MAX_RESULT = 64 << 10  # bytes that the queue accepts
MAX_REASON = 600  # characters from the end of a failed script's standard error


class Job:
    """A script that runs in the background. When it has ended, it has either a result or an error."""

    result = ""
    error = ""
    final = False  # a retry would fail too

    def __init__(self, task: Task, script: str) -> None:
        self._task, self._read, self._ended = task, 0, threading.Event()
        self._folder = Path(tempfile.mkdtemp(prefix="job-"))
        self._killed = ""  # the reason

        (self._folder / "item").write_text(task.data)
        (self._folder / "results").mkdir()
        environment = os.environ | {
            "WORK_ITEM": task.item,
            "WORK_ATTEMPT": str(task.attempt),
            "WORK_ITEM_FILE": str(self._folder / "item"),
            "WORK_RESULTS": str(self._folder / "results"),
        }
        self._stdout, self._stderr = (tempfile.TemporaryFile() for _ in range(2))  # noqa: SIM115 (_finish closes them)
        self._process = subprocess.Popen(
            ["sh", script],
            cwd=self._folder,
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=self._stdout,
            stderr=self._stderr,
            process_group=0,
        )

        workqueue.running[self] = task
        threading.Thread(target=self._finish, daemon=True).start()

    def wait(self, seconds: float | None = None) -> bool:
        """Waits at most that long, and returns whether the job has ended."""
        return self._ended.wait(seconds)

    def progress(self) -> int:
        """Returns the number of bytes that the job's processes have read. It never falls."""
        read = 0
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(ProcessLookupError, FileNotFoundError, PermissionError):  # it has just ended
                if os.getpgid(int(process.name)) == self._process.pid:
                    read += int((process / "io").read_text().split()[1])
        self._read = max(self._read, read)
        return self._read

    def stop(self) -> None:
        """Kills the job with all its processes, unless it has ended."""
        if self._task.outcome == "lost" and not self._ended.is_set():
            items.note(self._task.item, "abandoned", f"{workqueue.name} has lost the lease, and stops its job")
        self._kill("the job was stopped")
        self._ended.wait()

    def _kill(self, reason: str) -> None:
        if not self._ended.is_set():
            self._killed = self._killed or reason
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self._process.pid, signal.SIGKILL)

    def _finish(self) -> None:
        timer = threading.Timer(TIMEOUT, self._kill, [f"the job was stopped after {TIMEOUT:g} s"])
        timer.start()
        code = self._process.wait()
        timer.cancel()
        self._kill("")  # what the script has left in the background

        with self._stdout, self._stderr:
            self._stdout.seek(0)
            self._stderr.seek(0)
            output, complaint = self._stdout.read(MAX_RESULT + 1), self._stderr.read().decode(errors="replace").strip()
        shutil.rmtree(self._folder, ignore_errors=True)

        if code:
            self.error = self._killed or f"exit status {code}: {complaint[-MAX_REASON:]}".removesuffix(": ")
            self.final = code == FINAL_EXIT
        elif len(output) > MAX_RESULT:
            self.error, self.final = f"the result has more than {MAX_RESULT} bytes", True
        else:
            self.result = output.decode(errors="ignore").strip()

        del workqueue.running[self]
        self._ended.set()


def start(task: Task, script: str) -> Job:
    """Runs a shell script in a temporary folder, as `ddsctl node workqueue worker` does."""
    return Job(task, script)


@atexit.register
def _stop_all() -> None:
    for job in workqueue.running.copy():
        if isinstance(job, Job):
            job.stop()


class StageError(Exception):
    def __init__(self, reason: str, final: bool = False) -> None:
        super().__init__(reason)
        self.final = final  # a retry would fail too


def call(stage: str, task: Task, results: Mapping[str, str]) -> str:
    """Returns the result of a stage, HOST or HOST:PORT, which gets those of the earlier stages. Raises StageError."""
    job = {"item": task.item, "data": task.data, "attempt": task.attempt, "results": dict(results)}
    try:
        reply = workqueue.post_once(stage if ":" in stage else f"{stage}:8080", "/work", job, STAGE_TIMEOUT)
    except ConnectionError as error:
        raise StageError(f"stage {error}") from None
    if reply.status != 200:
        raise StageError(f"stage {stage}: {reply.text}", final=reply.status == 422)

    items.note(task.item, "passed", f"stage {stage}")
    return reply.text

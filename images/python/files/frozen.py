"""Reports a single operation that does not end, such as 9**9**9. It stops all other threads, and so the watchdog.

Therefore supervise splits the process in two. The child goes on with the check, and a timer of the kernel ends it if it
freezes. The timer counts CPU time, so it stands still while the node is paused.
"""

import faulthandler
import mmap
import os
import re
import signal
from collections.abc import Callable
from typing import NoReturn

_notes = mmap.mmap(-1, 64 * 1024)  # both processes see it


def supervise(program: str, report: Callable[[int | None, str], NoReturn]) -> None:
    """Returns in the child. If the child freezes, the parent calls report with the program's line and the last note."""
    reader, writer = os.pipe()
    child = os.fork()
    if not child:
        os.close(reader)
        faulthandler.register(signal.SIGPROF, writer, chain=True)  # it writes the stacks, and then the process dies
        return

    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C also reaches the child
    os.close(writer)
    with open(reader, errors="replace") as pipe:
        stacks = pipe.read()
    code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])

    if code == -signal.SIGPROF:
        report(_running_line(program, stacks), _notes[:].partition(b"\0")[0].decode(errors="replace"))
    os._exit(code if code >= 0 else 128 - code)


def allow(seconds: float) -> None:
    """Starts the timer again."""
    signal.setitimer(signal.ITIMER_PROF, seconds)


def note(text: str) -> None:
    """Leaves a text for the report, in place of the previous one."""
    data = text.encode(errors="replace").replace(b"\0", b"")[: len(_notes) - 1] + b"\0"
    _notes[: len(data)] = data


def _running_line(program: str, stacks: str) -> int | None:
    """Prefers a thread that is in the program itself. Those that are waiting are in a library."""
    frame = rf'  File ".*{re.escape(os.path.basename(program))}", line (\d+)'
    found = re.search(r"first\):\n" + frame, stacks) or re.search(frame, stacks)
    return int(found[1]) if found else None

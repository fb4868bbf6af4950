"""Finds the line at which a program is stuck."""

import ast
import sys
import threading
import traceback
from collections import Counter, defaultdict
from pathlib import Path
from types import FrameType

import virtual_time

SAMPLES = 20

Stack = dict[FrameType, int]  # the lines of a thread in the program, innermost first


def _stacks(program: str) -> dict[int, Stack]:
    """Returns the stack of each thread that is in the program."""
    stacks = {
        thread: {frame: line for frame, line in traceback.walk_stack(top) if frame.f_code.co_filename == program}
        for thread, top in sys._current_frames().items()
    }
    return {thread: stack for thread, stack in stacks.items() if stack}


def waiting_lines(program: str) -> list[int]:
    """Leaves out the top level if a function is waiting: there, the program has only handed over to the check."""
    innermost = [next(iter(stack.items())) for stack in _stacks(program).values()]
    in_functions = [(frame, line) for frame, line in innermost if frame.f_code.co_name != "<module>"]
    return sorted({line for _, line in in_functions or innermost if line})


def running_line(program: str) -> int | None:
    """Returns the line of the innermost while loop that the busiest thread does not leave, or else its current line."""
    samples: defaultdict[int, list[Stack]] = defaultdict(list)
    busy: Counter[int] = Counter()
    for _ in range(SAMPLES):
        for thread, stack in _stacks(program).items():
            samples[thread].append(stack)
            busy[thread] += not virtual_time.is_waiting(thread)
        virtual_time.real_sleep(0.001)
    if not busy:
        return None

    return _loop_line(program, samples[max(busy, key=lambda thread: busy[thread])])


def calling_line(program: str) -> int | None:
    """Is like running_line for the thread that calls it."""
    stack = _stacks(program).get(threading.get_ident())
    return _loop_line(program, [stack]) if stack else None


def _loop_line(program: str, stacks: list[Stack]) -> int:
    loops = [node for node in ast.walk(ast.parse(Path(program).read_bytes())) if isinstance(node, ast.While)]
    for frame in stacks[0]:
        if all(frame in stack for stack in stacks):
            lines = {stack[frame] for stack in stacks if stack[frame]}  # a jump may have no line
            around = [loop.lineno for loop in loops if all(_contains(loop, line) for line in lines)]
            if around:
                return max(around)
    return next(iter(stacks[0].values()))


def _contains(loop: ast.While, line: int) -> bool:
    return loop.lineno <= line <= (loop.end_lineno or loop.lineno)

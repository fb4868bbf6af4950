"""One process of a function, in the harness. function_trial starts it as `python3 -m trial_process FILE PORT REPLIES`.

Its HTTP requests go to the check's ledger at PORT, and its Redis commands to a database that the lab does not use.
It reads attempts from standard input, and writes their results to the file descriptor REPLIES.
"""

import io
import json
import os
import runpy
import socket
import sys
from collections.abc import Callable
from select import select  # in real time, because it is imported before the virtual clock is installed
from typing import Any

import function
import harness
import virtual_time

MAX_RUNNING = 1  # seconds of CPU time; the lab's own processes may be in the same loop, and compete for the CPU
DATABASE = 1


def redirect_connections(ledger_port: int | None) -> None:
    """Redirects connections to the Redis in the variable CODES and, if there is a port, all others."""
    connect = socket.create_connection
    redis_host, _, redis_port = os.environ.get("CODES", "").partition(":")

    def redirected(address: tuple[str, int], *arguments: Any, **options: Any) -> socket.socket:
        if address[0] != redis_host:
            return connect(("127.0.0.1", ledger_port) if ledger_port else address, *arguments, **options)

        connection = connect((redis_host, int(redis_port)), *arguments, **options)
        connection.sendall(b"*2\r\n$6\r\nSELECT\r\n$1\r\n%d\r\n" % DATABASE)
        with connection.makefile("rb") as reply:
            reply.readline()
        return connection

    vars(socket)["create_connection"] = redirected


def attempt(handle: Callable[[dict[str, Any]], object], request: dict[str, Any]) -> dict[str, Any]:
    """Returns what the host would read, with the line of an exception in place of its traceback."""
    exception = ""

    def handle_quietly(request: dict[str, Any]) -> object:
        nonlocal exception
        try:
            return handle(request)
        except Exception as error:
            exception = harness.describe(error)
            if isinstance(error, function.Refused):
                raise
            return function.answer(status=500)

    said = io.StringIO()
    function.serve(handle_quietly, [json.dumps(request)], said)
    return {**json.loads(said.getvalue()), "exception": exception, "prints": harness.printed()}


def next_line() -> str:
    while not select([sys.stdin], [], [], 1)[0]:
        harness.progress()  # the time between two attempts is not the program's
    return sys.stdin.readline()


def main(path: str, ledger_port: str, replies: str) -> None:
    harness.MAX_RUNNING = MAX_RUNNING
    harness.watch(path)
    redirect_connections(int(ledger_port))
    handle = None

    with open(int(replies), "w") as out, harness.reporting():
        while line := next_line():
            order = json.loads(line)
            harness.case(order["story"])
            virtual_time.skip(order["skip"])

            handle = handle or runpy.run_path(path).get("handle")
            if handle is None:
                harness.fail(f"{os.path.basename(path)} has no function handle(request)")
            print(json.dumps(attempt(handle, order["request"])), file=out, flush=True)
    harness.end(0, "")


if __name__ == "__main__":
    main(*sys.argv[1:])

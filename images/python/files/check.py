#!/usr/bin/python3 -IS
"""check NAME [ARGUMENT...] runs a step in the tester, and prints its output."""

import os
import socket
import sys
from io import TextIOWrapper


def connect(*words: str) -> TextIOWrapper:
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect("/tmp/tester.sock")
        connection.sendall("\t".join([os.environ.get("DDSCTL_SEED", "1"), *words]).encode() + b"\n")
        return connection.makefile("rw")


def ask(*words: str) -> str:
    with connect(*words) as lines:
        return lines.read()


def follow() -> None:
    """Passes each line of the input on to the rules, and prints their reply."""
    with connect("rules") as tester:
        for line in sys.stdin:
            print(line, end="", file=tester, flush=True)
            if not (reply := tester.readline()):
                sys.exit("the tester has ended")
            print(reply, end="", flush=True)


if __name__ == "__main__":
    if sys.argv[1:2] == ["rules"]:
        follow()
        sys.exit()
    if sys.argv[1:2] == ["reset"]:
        ask("exit")
    code, _, output = ask(*sys.argv[1:]).partition("\n")
    sys.stdout.write(output)
    sys.exit(int(code or 2))

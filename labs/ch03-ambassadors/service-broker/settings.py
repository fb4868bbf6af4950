"""The broker's flags and environment variables."""

import argparse
import os
import re

_SECONDS = {"ms": 0.001, "s": 1, "m": 60}
_AMOUNT = re.compile(r"(\d+\.?\d*|\.\d+)(ms|s|m)")


def _duration(text: str) -> float:
    seconds = sum(float(number) * _SECONDS[unit] for number, unit in _AMOUNT.findall(text))
    if _AMOUNT.sub("", text) or not seconds:
        raise argparse.ArgumentTypeError(f"write a time above zero, such as 500ms or 1.5s, not {text!r}")
    return seconds


_parser = argparse.ArgumentParser(allow_abbrev=False)
_parser.add_argument("--local", default="mysql:3306", help="the server in the environment local")
_parser.add_argument("--check-every", type=_duration, default="500ms", help="the time between two checks")
_parser.add_argument("--check-timeout", type=_duration, default="500ms", help="the timeout of a check or a lookup")
_parser.add_argument("--fall", type=int, default=3, help="the failed checks in a row after which a server is dead")
_flags = _parser.parse_args()

LOCAL: str = _flags.local
CHECK_EVERY: float = _flags.check_every
TIMEOUT: float = _flags.check_timeout
FALL: int = _flags.fall
ENVIRONMENT = os.environ.get("BROKER_ENVIRONMENT", "local")
CATALOGUE = os.environ.get("BROKER_CATALOGUE", "")

if FALL < 1:
    _parser.error("--fall must be at least 1")
if ENVIRONMENT not in ("local", "cloud"):
    _parser.error(f"set BROKER_ENVIRONMENT to local or cloud, not {ENVIRONMENT!r}")
if ENVIRONMENT == "cloud" and not CATALOGUE.startswith("http://"):
    _parser.error("the environment cloud needs BROKER_CATALOGUE, such as http://catalogue:2379")

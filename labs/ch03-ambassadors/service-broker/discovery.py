"""Reads the list of servers, and sends health checks to them."""

import base64
import socket
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from urllib.parse import urlsplit

from peer import Peer
from settings import CATALOGUE, ENVIRONMENT, LOCAL, TIMEOUT

KEY = "services/mysql"  # its value is a list of addresses, separated by spaces
PROTOCOL_VERSION = 10  # the fifth byte of a MySQL server's greeting


@dataclass(eq=False)
class Server:
    """An address has the same Server for as long as it is listed."""

    address: str
    well: bool = False
    failures: int = 0  # in a row
    problem: str = ""  # why its last check has failed


@dataclass(frozen=True)
class Listing:
    servers: list[Server] = field(default_factory=list)
    revision: int = 0


problem = ""  # why the last lookup has failed
_listed: dict[str, Server] = {}
_catalogue = Peer(urlsplit(CATALOGUE).netloc, TIMEOUT)
# A socket's timeout does not cover the DNS lookup, so other threads do the waiting.
_asking, _checking = ThreadPoolExecutor(1), ThreadPoolExecutor(64)


def look_up() -> Listing:
    global problem, _listed
    try:
        addresses, revision = ([LOCAL], 0) if ENVIRONMENT == "local" else _ask_in_time()
    except ConnectionError as error:
        problem = f"ask the catalogue for {KEY}: {error}"
        raise ConnectionError(problem) from None

    problem, _listed = "", {address: _listed.get(address, Server(address)) for address in addresses}
    return Listing(list(_listed.values()), revision)


def _ask_in_time() -> tuple[list[str], int]:
    answer = _asking.submit(_ask)
    try:
        return answer.result(TIMEOUT)
    except TimeoutError:
        answer.cancel()
        raise ConnectionError("timed out") from None


def _ask() -> tuple[list[str], int]:
    reply = _catalogue.send("POST", "/v3/kv/range", {"key": base64.b64encode(KEY.encode()).decode()})
    if reply.status != 200:
        raise ConnectionError(f"status {reply.status}: {reply.text}")
    for found in reply.json().get("kvs", []):
        return base64.b64decode(found.get("value", "")).decode(errors="replace").split(), int(found["mod_revision"])
    raise ConnectionError("it has no such key")


def check(servers: list[Server]) -> list[tuple[Server, bool]]:
    """Checks all servers at the same time."""
    deadline = time.monotonic() + TIMEOUT
    for server, result in [(server, _checking.submit(_greet, server.address)) for server in servers]:
        try:
            server.problem = result.result(max(0, deadline - time.monotonic()))
        except TimeoutError:
            result.cancel()
            server.problem = "no greeting in time"
    return [(server, not server.problem) for server in servers]


def _greet(address: str) -> str:
    """Returns what is wrong with a server. A frozen one still accepts connections, but sends no greeting."""
    try:
        with connect(address) as connection, connection.makefile("rb") as stream:
            start = stream.read(5)
    except OSError as error:
        return str(error)
    return "" if start[4:] == bytes([PROTOCOL_VERSION]) else "this is not a MySQL greeting"


def connect(address: str) -> socket.socket:
    host, _, port = address.rpartition(":")
    try:
        if not host or not 0 < int(port) < 65536:
            raise ValueError
        return socket.create_connection((socket.gethostbyname(host), int(port)), TIMEOUT)
    except socket.gaierror as error:
        raise ConnectionError(f"lookup {host}: {error.strerror}") from None
    except (ValueError, TypeError):  # a catalogue can contain any text
        raise ConnectionError("this is not an address such as mysql-1:3306") from None

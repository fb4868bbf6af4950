"""What the parts of a brief share: HTTP, Redis, neighbours, a fixed capacity, and signatures."""

import asyncio
import contextlib
import hmac
import json
import os
import socket
import sys
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from contextvars import ContextVar
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any, TypeVar

T = TypeVar("T")
Handler = Callable[[str, list[str], Any], Awaitable[Any]]

CONNECT_TIMEOUT = 0.25
MAX_BODY = 1 << 20
CAPACITY_PORT = 9464
LOG_PAUSE = 2  # seconds between two lines about the same problem

caller: ContextVar[str] = ContextVar("caller")  # in a handler, the address from which the request came

_tasks: set[asyncio.Task[Any]] = set()
_logged: dict[str, float] = {}


class Failed(Exception):
    """A request has failed. A handler raises it to respond with the status."""

    def __init__(self, why: str, status: int = 503) -> None:
        super().__init__(why)
        self.status = status


class Unreachable(Failed):
    """There was no response."""


def spawn(work: Coroutine[Any, Any, T]) -> asyncio.Task[T]:
    """Does work in the background."""
    task = asyncio.create_task(work)
    _tasks.add(task)
    task.add_done_callback(_tasks.discard)
    return task


def log(problem: str, detail: str = "") -> None:
    """Prints a problem, but not for each request."""
    if time.monotonic() > _logged.get(problem, 0):
        _logged[problem] = time.monotonic() + LOG_PAUSE
        print(f"{problem}: {detail}" if detail else problem)


def sign(*facts: object) -> str:
    """Returns a proof that a part of the brief has seen the facts. No other node has the key."""
    return hmac.new(os.environ["BRIEF_KEY"].encode(), json.dumps(facts).encode(), "sha256").hexdigest()[:16]


def signed(handle: Handler) -> Handler:
    """Returns a handler whose responses users accept: each has a proof that covers the request and the value."""

    async def signing(method: str, path: list[str], body: Any) -> Any:
        value = await handle(method, path, body)
        return None if value is None else {"value": value, "proof": sign(method, path, body or None, value)}

    return signing


def words(setting: str, default: str = "", among: tuple[str, ...] = ()) -> list[str]:
    """Returns the items of a setting that is a list."""
    found = os.environ.get(setting, default).replace(",", " ").split()
    if among and (not found or set(found) - set(among)):
        sys.exit(f"{setting} is {','.join(found)!r}: choose from {', '.join(among)}")
    return found


def number(setting: str, default: float) -> float:
    with contextlib.suppress(ValueError):
        if 0 <= (value := float(os.environ.get(setting, default))) <= 1e6:
            return value
    sys.exit(f"{setting} is {os.environ[setting]!r}: write a number without a unit, from 0 to 1000000")


def enabled(setting: str) -> bool:
    return words(setting, "false", ("true", "false")) == ["true"]


class Capacity:
    """Limits the work per second to the part's capacity in lab.yaml. It waits, so a faster machine does no more."""

    BURST = 0.3  # seconds of work that need not wait
    QUEUE = 0.4  # seconds of work that may wait

    def __init__(self) -> None:
        self.rate = float(os.environ["CAPACITY"])
        self._free = self._since = time.monotonic()
        self._asked = self._refused = 0
        self._seconds = {"used": 0.0, "refused": 0.0}  # of work, since the start
        spawn(self._publish())

    async def _publish(self) -> None:
        """Serves the seconds of work in Prometheus' format. Their rate is the fraction of the capacity."""

        async def connected(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            with contextlib.closing(writer), contextlib.suppress(OSError, EOFError, asyncio.LimitOverrunError):
                await reader.readuntil(b"\r\n\r\n")
                page = "".join(f"# TYPE capacity_{k} counter\ncapacity_{k} {v}\n" for k, v in self._seconds.items())
                writer.write(f"HTTP/1.1 200 OK\r\nContent-Length: {len(page)}\r\n\r\n{page}".encode())

        with contextlib.suppress(OSError):  # of several capacities in a part, the first one is shown
            await (await asyncio.start_server(connected, "0.0.0.0", CAPACITY_PORT)).serve_forever()

    def _delay(self) -> float:
        return self._free - time.monotonic() - self.BURST

    async def wait(self) -> None:
        """Waits for the turn of one unit of work."""
        delay = self._delay()
        self._free = max(self._free, time.monotonic()) + 1 / self.rate
        self._seconds["used"] += 1 / self.rate
        await asyncio.sleep(delay)

    async def admit(self) -> None:
        """Is like wait, but refuses the work if the queue is full."""
        if (seconds := time.monotonic() - self._since) >= 1:
            if self._refused and self._asked / seconds > self.rate:
                bottleneck(f"gets {self._asked / seconds:.0f}/s, and can do {self.rate:g}/s")
            self._since += seconds
            self._asked = self._refused = 0
        self._asked += 1
        if self._delay() > self.QUEUE:
            self._refused += 1
            self._seconds["refused"] += 1 / self.rate
            raise Failed("overloaded")
        await self.wait()


def bottleneck(text: str) -> None:
    """Prints a line that ddsctl shows after the node's name if an objective fails."""
    print("bottleneck:", text)


@dataclass
class Node:
    """One address of a neighbour."""

    name: str
    address: str
    port: int
    silent: float = float("-inf")  # when it last failed to respond

    @contextlib.asynccontextmanager
    async def _send(self, request: bytes, timeout: float) -> AsyncIterator[asyncio.StreamReader]:
        try:
            async with asyncio.timeout(CONNECT_TIMEOUT):
                reader, writer = await asyncio.open_connection(self.address, self.port)
            with contextlib.closing(writer):
                async with asyncio.timeout(timeout):
                    writer.write(request)
                    yield reader
        except (OSError, EOFError, ValueError, IndexError, asyncio.LimitOverrunError) as error:
            self.silent = time.monotonic()
            log(f"no response from {self.name}:{self.port}", type(error).__name__)
            raise Unreachable(f"no response from {self.name}") from None

    async def http(self, method: str, path: str, body: object = None, timeout: float = 1) -> Any:
        """Returns the JSON of a successful response, or its text if it is no JSON."""
        head = f"{method} {path} HTTP/1.1\r\nHost: {self.name}\r\nConnection: close"
        async with self._send(_message(head, body), timeout) as reader:
            first, content = await _read(reader)
            status = int(first[1])
        if status >= 300:
            log(f"status {status} from {self.name}", f"{method} {path}: {json.dumps(content)[:120]}")
            why = content.get("error") if isinstance(content, dict) else None
            raise Failed(str(why or f"status {status} from {self.name}"))
        return content

    async def redis(self, *command: object, timeout: float = 0.4) -> Any:
        items = [str(word).encode() for word in command]
        request = b"*%d\r\n" % len(items) + b"".join(b"$%d\r\n%s\r\n" % (len(item), item) for item in items)
        async with self._send(request, timeout) as reader:
            return await _reply(reader)


class Neighbours:
    """The nodes behind a setting with a list of HOST or HOST:PORT. A service stands for all its replicas."""

    def __init__(self, setting: str, port: int = 8080, default: str = "") -> None:
        self.setting = setting
        self._nodes: dict[str, list[Node]] = {name: [] for name in words(setting, default)}
        self._turn = 0
        for name in self._nodes:
            host, _, own = name.partition(":")
            if own and not (own.isdecimal() and int(own) < 65536):
                sys.exit(f"{setting} contains {name!r}: write HOST or HOST:PORT")
            spawn(self._follow(name, host, int(own or port)))

    def __bool__(self) -> bool:
        return bool(self._nodes)

    async def _follow(self, name: str, host: str, port: int) -> None:
        lookup = asyncio.get_running_loop().getaddrinfo
        while True:
            with contextlib.suppress(OSError):  # a dead node has no name
                found = await asyncio.wait_for(lookup(host, port, family=socket.AF_INET, type=socket.SOCK_STREAM), 1)
                known = {node.address: node for node in self._nodes[name]}
                addresses = sorted(str(entry[4][0]) for entry in found)
                self._nodes[name] = [known.get(address) or Node(host, address, port) for address in addresses]
            await asyncio.sleep(1 if self._nodes[name] else 0.2)

    def all(self) -> list[Node]:
        return [node for nodes in self._nodes.values() for node in nodes]

    def order(self, in_turn: bool = True) -> list[Node]:
        """Returns the nodes in the order in which to try them.

        In turn, a silent node comes last for a second. Otherwise, the first node stays first until it is silent.
        """
        if not (nodes := self.all()):
            why = f"{self.setting} names no running node"
            if self._nodes:  # an optional setting may be empty
                log(why, ",".join(self._nodes))
            raise Failed(why)
        if not in_turn:
            return sorted(nodes, key=lambda node: node.silent)
        self._turn += 1
        good = [node for node in nodes if node.silent < time.monotonic() - 1] or nodes
        first = self._turn % len(good)
        return good[first:] + good[:first] + [node for node in nodes if node not in good]

    def prefer(self, first: Node) -> None:
        """Makes a node the first one, for requests that are not sent in turn."""
        for node in self.all():
            node.silent = float("-inf") if node is first else max(node.silent, 0)

    async def ask(self, request: Callable[[Node], Awaitable[T]], in_turn: bool = True) -> T:
        """Sends a request to one node after another, until one responds."""
        *others, last = self.order(in_turn)
        for node in others:
            with contextlib.suppress(Unreachable):
                return await request(node)
        return await request(last)

    async def http(self, method: str, path: str, body: object = None, timeout: float = 1) -> Any:
        return await self.ask(lambda node: node.http(method, path, body, timeout))


async def _reply(reader: asyncio.StreamReader) -> Any:
    line = (await reader.readuntil(b"\r\n")).decode().rstrip()
    kind, rest = line[0], line[1:]
    if kind == "-":
        raise Failed(rest)
    if kind == "+":
        return rest
    if kind == ":":
        return int(rest)
    if rest == "-1":
        return None
    if kind == "$":
        return (await reader.readexactly(int(rest) + 2))[:-2].decode()
    return [await _reply(reader) for _ in range(int(rest))]


def _message(head: str, body: object) -> bytes:
    text = "" if body is None else json.dumps(body)
    return f"{head}\r\nContent-Type: application/json\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode()


async def _read(reader: asyncio.StreamReader) -> tuple[list[str], Any]:
    """Returns the words of an HTTP message's first line, and its body."""
    first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode("latin-1").strip().split("\r\n")
    headers = {name: value.strip() for name, _, value in (line.lower().partition(":") for line in lines)}
    body = await reader.readexactly(min(int(headers.get("content-length", 0)), MAX_BODY))
    while "transfer-encoding" in headers and len(body) < MAX_BODY:
        size = min(int(await reader.readline(), 16), MAX_BODY)
        body += (await reader.readexactly(size + 2))[:-2]
        if not size:
            break
    try:
        return first.split(), json.loads(body)
    except ValueError:
        return first.split(), body.decode(errors="replace")


def segments(path: str) -> list[str]:
    """Splits a path. Parts ignore its query, which only gets a request past the caches."""
    return path.partition("?")[0].strip("/").split("/")


async def serve(handle: Handler) -> None:
    """Serves HTTP on port 8080. handle gets the method, the path's segments and the body, and returns None for 404."""

    async def respond(method: str, path: str, body: Any) -> tuple[int, Any]:
        try:
            result = {} if path == "/healthz" else await handle(method, segments(path), body)
        except Failed as failed:
            return failed.status, {"error": str(failed)}
        except (LookupError, TypeError, ValueError):
            return 502, {"error": "the request, or a neighbour's response, has the wrong content"}
        return (404, {"error": f"this part has no {method} {path}"}) if result is None else (200, result)

    async def connected(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(OSError, EOFError, ValueError):
            (method, path, _), body = await _read(reader)
            caller.set(writer.get_extra_info("peername")[0])
            status, result = await respond(method, path, body)
            writer.write(_message(f"HTTP/1.1 {status} {HTTPStatus(status).phrase}\r\nConnection: close", result))

    await (await asyncio.start_server(connected, "0.0.0.0", 8080, backlog=512)).serve_forever()


def run(*parts: Callable[[], Coroutine[Any, Any, None]]) -> None:
    """Runs the part that the first argument names."""
    asyncio.run({part.__name__: part for part in parts}[sys.argv[1]]())

"""The root's connections to one leaf, and what it knows about that leaf's health."""

import contextlib
import http.client
import socket
import threading
import time
from collections.abc import Iterator

from tier_client import is_closed

CONNECT_TIMEOUT = 0.5  # seconds; if a container is gone, nothing even refuses a connection
RESPONSE_TIMEOUT = 2  # seconds
SUSPEND_AFTER = 3  # failures in a row
MAX_IDLE = 64  # connections
WHOLE_INDEX = b'{"documents": ["0/1"]}'


class Cancellation:
    """Ends requests whose responses are no longer needed. A leaf stops its work if the connection is closed."""

    def __init__(self) -> None:
        self.cancelled = False
        self._lock = threading.Lock()
        self._connections: set[socket.socket] = set()

    def cancel(self) -> None:
        with self._lock:
            self.cancelled = True
            for connection in self._connections:
                with contextlib.suppress(OSError):
                    connection.shutdown(socket.SHUT_RDWR)

    @contextlib.contextmanager
    def covering(self, connection: socket.socket) -> Iterator[None]:
        with self._lock:
            if self.cancelled:
                raise ConnectionAbortedError
            self._connections.add(connection)
        try:
            yield
        finally:
            with self._lock:
                self._connections.remove(connection)


class Client:
    def __init__(self, name: str) -> None:
        self.name = name  # HOST:PORT
        self.address = ("", 0)  # at which the leaf has last confirmed that it holds the index
        self.suspended = True
        self.requests = self.failures = self.received_bytes = 0

        self._lock = threading.Lock()
        self._idle: list[socket.socket] = []
        self._failures_in_a_row = 0
        self._needs_check = threading.Event()

    def get(self, path: str, trace: str, cancellation: Cancellation) -> bytes:
        """Returns the body of the response, or raises ConnectionError."""
        with self._lock:
            self.requests += 1

        try:
            body = self._exchange(path, trace, cancellation)
        except (OSError, http.client.HTTPException) as error:
            if not cancellation.cancelled:
                self._note_failure()
            raise ConnectionError(f"{self.name}: {error}") from None

        with self._lock:
            self._failures_in_a_row = 0
            self.received_bytes += len(body)
        return body

    def keep_healthy(self) -> None:
        """Tells the leaf to hold the index: at the start, and after each failure. It never returns."""
        while True:
            try:
                self._assign_index()
            except (OSError, http.client.HTTPException):
                time.sleep(1 if self.address[0] else 0.1)
                continue

            self._needs_check.wait()
            time.sleep(1)
            self._needs_check.clear()

    def _assign_index(self) -> None:
        host, _, port = self.name.rpartition(":")
        address = socket.gethostbyname(host), int(port)
        with _connect(address) as connection:
            self._send(connection, "PUT", "/hold", {}, WHOLE_INDEX)

        with self._lock:
            if address != self.address:
                while self._idle:
                    self._idle.pop().close()
            self.address, self.suspended, self._failures_in_a_row = address, False, 0

    def _note_failure(self) -> None:
        with self._lock:
            self.failures += 1
            self._failures_in_a_row += 1
            self.suspended |= self._failures_in_a_row >= SUSPEND_AFTER
        self._needs_check.set()

    def _exchange(self, path: str, trace: str, cancellation: Cancellation) -> bytes:
        connection = self._take_idle() or _connect(self.address)
        try:
            with cancellation.covering(connection):
                body = self._send(connection, "GET", path, {"Traceparent": trace})
        except BaseException:
            connection.close()
            if cancellation.cancelled:  # replace it now, so that the next request need not wait for a handshake
                self._keep(_connect(self.address))
            raise

        self._keep(connection)
        return body

    def _send(
        self, connection: socket.socket, method: str, path: str, headers: dict[str, str], body: bytes | None = None
    ) -> bytes:
        connection.settimeout(RESPONSE_TIMEOUT)
        exchange = http.client.HTTPConnection(self.name)
        exchange.sock = connection
        exchange.request(method, path, body, headers)
        with exchange.getresponse() as response:
            content = response.read()

        if response.status != 200:
            raise ConnectionError(f"status {response.status}: {content.decode(errors='replace').strip()}")
        return content

    def _take_idle(self) -> socket.socket | None:
        with self._lock:
            while self._idle:
                connection = self._idle.pop()
                if not is_closed(connection):
                    return connection
                connection.close()
        return None

    def _keep(self, connection: socket.socket) -> None:
        with self._lock:
            self._idle.append(connection)
            if len(self._idle) > MAX_IDLE:
                self._idle.pop(0).close()


def _connect(address: tuple[str, int]) -> socket.socket:
    connection = socket.create_connection(address, CONNECT_TIMEOUT)
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, True)
    return connection

"""Persistent HTTP connections from a search root to one leaf. They live in the thread of search_loop.

They use plain sockets and callbacks, because the streams and tasks of asyncio cost too much CPU for fifty leaves.
"""

import os
import re
import socket
from collections import deque
from collections.abc import Callable

from search_loop import loop

CONNECT_TIMEOUT = 0.5  # seconds; if a container is gone, nothing even refuses a connection
MAX_IDLE = 64  # connections
CONTENT_LENGTH = re.compile(rb"\r\ncontent-length: *(\d+)", re.IGNORECASE)

Address = tuple[str, int]
Reply = bytes | ConnectionError  # the body of a response with status 200, or why there is none
Receive = Callable[[Reply], object]
Cancel = Callable[[], object]


class Pool:
    def __init__(self, address: Address) -> None:
        self.address = address
        self.idle: list[_Connection] = []
        self.waiting: deque[_Request] = deque()  # for a connection
        self._closed = False

    def send(self, message: bytes, timeout: float | None, receive: Receive) -> Cancel:
        """Calls receive once, later, unless the request is cancelled first."""
        request = _Request(self, message, timeout, receive)
        if self.idle:
            self.idle.pop().send(request)
        else:  # it takes the new connection, or another one if that is free sooner
            self.waiting.append(request)
            _Connection(self, request)
        return request.cancel

    def release(self, connection: "_Connection") -> None:
        if self.waiting:
            connection.send(self.waiting.popleft())
        elif self._closed or len(self.idle) >= MAX_IDLE:
            connection.close()
        else:
            self.idle.append(connection)

    def close(self) -> None:
        """Closes the idle connections now, and the others after their requests."""
        self._closed = True
        while self.idle:
            self.idle.pop().close()


class _Request:
    def __init__(self, pool: Pool, message: bytes, timeout: float | None, receive: Receive) -> None:
        self.message = message
        self.connection: _Connection | None = None
        self._pool = pool
        self._receive: Receive | None = receive
        self._timer = loop().call_later(timeout, self.fail, "no response in time") if timeout else None

    def finish(self, reply: Reply) -> None:
        if receive := self._end():
            receive(reply)

    def fail(self, reason: str) -> None:
        self.finish(ConnectionError(reason))

    def cancel(self) -> None:
        """A leaf stops its work if the connection is closed. A new one spares the next request a handshake."""
        if self.connection and not self._pool.idle:
            _Connection(self._pool, None)
        self._end()

    def _end(self) -> Receive | None:
        if self._timer:
            self._timer.cancel()
        if self.connection:
            self.connection.close()
        if self in self._pool.waiting:
            self._pool.waiting.remove(self)

        receive, self._receive, self.connection = self._receive, None, None
        return receive


class _Connection:
    def __init__(self, pool: Pool, opener: _Request | None) -> None:
        """Starts the handshake. If that fails, so does the opener, unless it has found another connection."""
        self._pool, self._opener = pool, opener
        self._request: _Request | None = None
        self._received = b""

        self._socket = socket.socket()
        self._socket.setblocking(False)
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, True)
        try:
            self._socket.connect(pool.address)
        except BlockingIOError:
            pass
        except OSError as error:
            loop().call_soon(self._refuse, str(error))
            return

        loop().add_writer(self._socket.fileno(), self._connected)
        self._timer = loop().call_later(CONNECT_TIMEOUT, self._refuse, "no connection in time")

    def send(self, request: _Request) -> None:
        self._request, request.connection = request, self
        try:
            self._socket.sendall(request.message)  # it is small enough for the socket's buffer
        except OSError as error:
            loop().call_soon(request.fail, str(error))

    def close(self) -> None:
        loop().remove_reader(self._socket.fileno())
        self._socket.close()

    def _connected(self) -> None:
        self._timer.cancel()
        if code := self._socket.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):
            self._refuse(os.strerror(code))
            return

        loop().remove_writer(self._socket.fileno())
        loop().add_reader(self._socket.fileno(), self._read)
        self._opener = None
        self._pool.release(self)

    def _refuse(self, reason: str) -> None:
        loop().remove_writer(self._socket.fileno())
        self._socket.close()
        if self._opener and self._opener in self._pool.waiting:
            self._opener.fail(reason)

    def _read(self) -> None:
        request = self._request
        try:
            piece = self._socket.recv(1 << 16)
            if not piece or not request:
                raise ConnectionError("the leaf has closed the connection")
            self._received += piece
            reply = _parse(self._received)
        except BlockingIOError:
            return
        except (OSError, ValueError) as error:
            if request:
                request.fail(str(error))
            else:
                self._pool.idle.remove(self)
                self.close()
            return

        if reply is not None:
            self._request, request.connection, self._received = None, None, b""
            self._pool.release(self)
            request.finish(reply)


def _parse(response: bytes) -> Reply | None:
    """Returns None until the response is complete. A leaf sends either the length of the body, or chunks."""
    head, ended, rest = response.partition(b"\r\n\r\n")
    if not ended:
        return None

    length = CONTENT_LENGTH.search(head)
    body = (rest if len(rest) >= int(length[1]) else None) if length else _join_chunks(rest)
    if body is None or head[9:12] == b"200":
        return body
    return ConnectionError(f"status {int(head[9:12])}: {body.decode(errors='replace').strip()}")


def _join_chunks(rest: bytes) -> bytes | None:
    chunks, start = [], 0
    while (end := rest.find(b"\r\n", start)) >= 0:
        size = int(rest[start:end], 16)
        chunks.append(rest[end + 2 : end + 2 + size])
        start = end + size + 4
        if size == 0 and start <= len(rest):
            return b"".join(chunks)
    return None

"""Forwards the application's connections to the current server."""

import socket
import socketserver
import threading
from contextlib import suppress

from discovery import connect


class Proxy(socketserver.ThreadingTCPServer):
    allow_reuse_address = daemon_threads = True
    request_queue_size = 1024

    def __init__(self, port: int) -> None:
        super().__init__(("", port), _Handler)
        self.lock = threading.Lock()
        self.address = ""  # of the current server, if there is one
        self.clients: set[socket.socket] = set()

    def switch(self, address: str) -> None:
        """Ends all connections, and sends new ones to the address."""
        with self.lock:
            self.address = address
            _end(*self.clients)


class _Handler(socketserver.BaseRequestHandler):
    server: Proxy

    def handle(self) -> None:
        proxy, client = self.server, self.request
        with proxy.lock:
            address = proxy.address
            if not address:
                return  # the application notices at once that no server is healthy
            proxy.clients.add(client)

        try:
            with connect(address) as database:
                _carry(client, database)
        except OSError as error:
            print(f"cannot connect to {address}: {error}\n", end="")  # one write, so that threads do not mix
        finally:
            with proxy.lock:
                proxy.clients.remove(client)


def _carry(client: socket.socket, database: socket.socket) -> None:
    for side in client, database:
        side.settimeout(None)
        side.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    responses = threading.Thread(target=_copy, args=(database, client), daemon=True)
    responses.start()
    _copy(client, database)
    responses.join()


def _copy(source: socket.socket, target: socket.socket) -> None:
    with suppress(OSError):
        while data := source.recv(65536):
            target.sendall(data)
    _end(source, target)


def _end(*sides: socket.socket) -> None:
    """Also wakes the threads that are waiting for these sockets."""
    for side in sides:
        with suppress(OSError):
            side.shutdown(socket.SHUT_RDWR)

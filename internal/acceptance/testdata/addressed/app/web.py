"""Responds with 200 if it reaches db by each of its names and addresses. It also writes to a socket, if it has one."""

import os
import socket
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

HOSTS = [*os.environ["DB_HOSTS"].split(), Path("/app/db.conf").read_text().strip()]


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        with suppress(OSError), socket.socket(socket.AF_UNIX) as proxy:
            proxy.connect("/cloudsql/orders")
        status = 200
        try:
            for host in HOSTS:
                socket.create_connection((host, 8080), timeout=1).close()
        except OSError as error:
            print(error)
            status = 502
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


ThreadingHTTPServer(("", 8080), Handler).serve_forever()

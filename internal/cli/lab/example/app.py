import json
import os
import socket
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


def redis(host: str, command: str) -> str:
    with socket.create_connection((host, 6379), timeout=2) as connection, connection.makefile("rw") as stream:
        print(command, file=stream, flush=True)
        reply = stream.readline().strip()
        return stream.readline().strip() if reply[0] == "$" and reply != "$-1" else reply[1:]


def read(key: str, version: int) -> str:
    """version is that of the user's last write. Each Redis has its newest one under the key "version"."""
    return redis("replica", f"GET {key}")


class Notes(BaseHTTPRequestHandler):
    def do_PUT(self) -> None:
        note = self.rfile.read(int(self.headers["Content-Length"])).decode()
        redis("primary", f"SET {self.path} {note}")
        self.reply(json.dumps({"version": int(redis("primary", "INCR version"))}))

    def do_GET(self) -> None:
        if "READ_PRIMARY" in os.environ:
            self.reply(redis("primary", f"GET {self.path}"))
        else:
            self.reply(read(self.path, int(self.headers["Version"])))

    def reply(self, text: str) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(text.encode())


ThreadingHTTPServer.request_queue_size = 128  # the default of 5 drops connections on a busy machine
ThreadingHTTPServer(("", 8080), Notes).serve_forever()

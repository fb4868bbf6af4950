"""Stands in for a database. POST appends an order to a file in each mount below /data, and GET changes nothing.

With "stored" in the path, it responds with 410 unless each mount has the owner's order.
With "edited" in the path, it responds with 409 unless its image was built from the edited files.
"""

from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

FILES = [folder / "orders" for folder in Path("/data").iterdir()]


def has_stored_order(file):
    return file.exists() and b"precious" in file.read_bytes()


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        order = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        for file in FILES:
            with file.open("ab") as orders:
                orders.write(order + b"\n")
        self.do_GET()

    def do_GET(self):
        print("got a request")
        status = 200
        if "stored" in self.path and not all(map(has_stored_order, FILES)):
            status = 410
        elif "edited" in self.path and Path("/version").read_text() != "edited":
            status = 409
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


ThreadingHTTPServer(("", 8000), Handler).serve_forever()

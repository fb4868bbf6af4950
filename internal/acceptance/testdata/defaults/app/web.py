"""Passes each request on to db. It logs its connection string, and sends a mail at its start and for each request."""

import os
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from urllib.error import HTTPError
from urllib.request import ProxyHandler, build_opener

DSN = f"shop:{os.environ['DB_PASSWORD']}@tcp(db:8000)/shop"  # the form of Go's MySQL driver
fetch = build_opener(ProxyHandler({})).open


def mail():
    with suppress(OSError):
        fetch(os.environ["MAIL_URL"], b"a mail", timeout=1)


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.forward(None)

    def do_POST(self):
        self.forward(self.rfile.read(int(self.headers.get("Content-Length", 0))))

    def forward(self, order):
        Thread(target=mail).start()
        try:
            status = fetch("http://db:8000" + self.path, order, timeout=2).status
        except HTTPError as error:
            status = error.code
        except OSError as error:
            print(f"cannot reach {DSN}: {error}")
            status = 502
        self.send_response(status)
        self.send_header("Content-Length", "2")
        self.end_headers()
        self.wfile.write(b"{}")

    def log_message(self, *_):
        pass


print(f"using {DSN}")
Thread(target=mail).start()
ThreadingHTTPServer(("", 8000), Handler).serve_forever()

"""Responds with 200. If /app/trusted.conf exists, it refuses the clients whose addresses do not start with its text."""

from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

TRUSTED = Path("/app/trusted.conf")


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        prefix = TRUSTED.read_text().strip() if TRUSTED.exists() else ""
        self.send_response(200 if self.client_address[0].startswith(prefix) else 403)
        self.send_header("Content-Length", "0")
        self.end_headers()


ThreadingHTTPServer(("", 8080), Handler).serve_forever()

"""A lock with a lease in etcd. CONTRACT.md describes what this program must do."""

import base64
import http.client
import json
import socket
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

NAME = socket.gethostname()


def encode(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


KEY = encode("locks/vault")


def etcd(path: str, request: object) -> Any:
    """Sends a request such as etcd("kv/range", {"key": KEY}), and returns the response. An OSError means a failure."""
    connection = http.client.HTTPConnection("etcd", 2379, timeout=2)
    try:
        connection.request("POST", "/v3/" + path, json.dumps(request))
        response = connection.getresponse()
        if response.status not in (200, 404):  # 404 is the answer about a lease that has expired
            raise OSError(f"etcd answered {path} with {response.status}")
        return json.load(response)
    except (http.client.HTTPException, ValueError) as error:
        raise OSError(f"etcd broke off its response to {path}") from error
    finally:
        connection.close()


def acquire() -> tuple[int, object]:
    return 501, "acquire is not written yet"


def release() -> tuple[int, object]:
    return 501, "release is not written yet"


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        try:
            status, result = acquire() if self.path == "/acquire" else release()
        except OSError as error:
            status, result = 502, str(error)
        body = json.dumps(result).encode()
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer(("", 8080), Handler).serve_forever()

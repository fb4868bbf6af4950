"""Serves HTTP on port 8080, HTTPS on 8443, syslog on 5140, gRPC on 50051 and WebSockets on 8765."""

import ssl
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from socketserver import StreamRequestHandler, ThreadingTCPServer
from typing import Any

import grpc
from websockets.sync.server import serve


class Pages(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        body = b"x" * (500_000 if self.path == "/large" else 100)
        self.send_response({"/missing": 404, "/closed": 503}.get(self.path, 200))
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: Any) -> None:
        pass


class WebServer(ThreadingHTTPServer):
    def handle_error(self, *_: Any) -> None:
        """Some clients leave without reading the body."""


class Syslog(StreamRequestHandler):
    def handle(self) -> None:
        while self.rfile.read1():
            pass


def quote(request: bytes, context: Any) -> bytes:
    if request == b"missing":
        context.abort(grpc.StatusCode.NOT_FOUND, "no such parcel")
    return request


def prices(request: bytes, _: Any) -> Iterator[bytes]:
    yield from [request] * 3


def echo(socket: Any) -> None:
    for message in socket:
        socket.send(message)


def main() -> None:
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("/etc/web.pem", "/etc/web.key")
    https = WebServer(("", 8443), Pages)
    https.socket = tls.wrap_socket(https.socket, server_side=True)
    for server in (WebServer(("", 8080), Pages), https, ThreadingTCPServer(("", 5140), Syslog)):
        threading.Thread(target=server.serve_forever).start()

    methods = {
        "Quote": grpc.unary_unary_rpc_method_handler(quote),
        "Prices": grpc.unary_stream_rpc_method_handler(prices),
    }
    rates = grpc.server(ThreadPoolExecutor(), [grpc.method_handlers_generic_handler("shop.Rates", methods)])
    rates.add_insecure_port("0.0.0.0:50051")
    rates.start()
    serve(echo, "0.0.0.0", 8765).serve_forever()


main()

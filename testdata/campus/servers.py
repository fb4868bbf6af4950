"""Stand-ins for the servers that a laptop meets on a campus, for .ci/lib/campus.

They run in a network namespace without a route outside. Files in the working directory control them:
with `silent`, the name server does not answer, and with `limited`, Docker Hub refuses every pull.
"""

import functools
import hashlib
import json
import socket
import ssl
import threading
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from socketserver import ThreadingTCPServer

ADDRESS = "192.0.2.53"
HOSTS = {"stock.campus.example", "registry-1.docker.io"}
OCI = "application/vnd.oci.image."


def note(file, line):
    with open(file, "a") as log:
        print(line, file=log)


class Server(BaseHTTPRequestHandler):
    def reply(self, status, body, headers=()):
        body = body if isinstance(body, bytes) else json.dumps(body).encode()
        self.send_response(status)
        for name, value in {"Content-Type": "application/json", "Content-Length": len(body), **dict(headers)}.items():
            self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def do_HEAD(self):
        self.do_GET()

    def do_POST(self):
        self.reply(404, {})


class Namesake(Server):
    """A host of the campus that has the name of a node."""

    def do_GET(self):
        note("calls", self.path)
        self.reply(200, {})


class Proxy(Server):
    """The only way to Debian's mirror."""

    def do_GET(self):
        note("proxied", self.path)
        self.reply(200, b"Codename: trixie\n")


class Hub(Server):
    """Serves base.tar under every name, and takes every login for an expired one."""

    def refuse(self, status, code, message, headers=()):
        self.reply(status, {"errors": [{"code": code, "message": message}]}, headers)

    def do_GET(self):
        login = self.headers["Authorization"]
        if self.path.startswith("/token") and login:
            note("logins", self.path)
            self.refuse(401, "UNAUTHORIZED", "personal access token is expired")
        elif self.path.startswith("/token"):
            self.reply(200, {"token": "anonymous"})
        elif not login or "/private/" in self.path:
            challenge = 'Bearer realm="https://registry-1.docker.io/token",service="registry.docker.io"'
            self.refuse(401, "UNAUTHORIZED", "authentication required", {"WWW-Authenticate": challenge})
        elif Path("limited").exists():
            self.refuse(429, "TOOMANYREQUESTS", "You have reached your unauthenticated pull rate limit.")
        else:
            blobs, manifest = image()
            digest = manifest if "/manifests/" in self.path else self.path.rpartition("/")[2]
            kind, content = blobs[digest]
            self.reply(200, content, {"Content-Type": kind, "Docker-Content-Digest": digest})


@functools.cache
def image():
    """Returns the parts of the image by their digests, and the digest of its manifest."""
    blobs = {}

    def add(kind, content):
        digest = "sha256:" + hashlib.sha256(content).hexdigest()
        blobs[digest] = OCI + kind, content
        return {"mediaType": OCI + kind, "digest": digest, "size": len(content)}

    layer = add("layer.v1.tar", Path("base.tar").read_bytes())
    files = {"type": "layers", "diff_ids": [layer["digest"]]}
    settings = {"architecture": "amd64", "os": "linux", "config": {}, "rootfs": files, "history": [{}]}
    config = add("config.v1+json", json.dumps(settings).encode())
    manifest = {"schemaVersion": 2, "mediaType": OCI + "manifest.v1+json", "config": config, "layers": [layer]}
    return blobs, add("manifest.v1+json", json.dumps(manifest).encode())["digest"]


def serve_names():
    server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    server.bind((ADDRESS, 53))
    Path("queries").touch()
    while True:
        query, client = server.recvfrom(1500)
        labels, end = [], 12
        while query[end]:
            labels.append(query[end + 1 : end + 1 + query[end]].decode())
            end += 1 + query[end]
        name = ".".join(labels).lower()
        note("queries", name)
        found = name in HOSTS and query[end + 2] == 1  # type A
        header = query[:2] + bytes([0x81, 0x80 if name in HOSTS else 0x83, 0, 1, 0, found, 0, 0, 0, 0])
        record = b"\xc0\x0c\0\1\0\1\0\0\0\1\0\4" + socket.inet_aton(ADDRESS) if found else b""
        if not Path("silent").exists():
            server.sendto(header + query[12 : end + 5] + record, client)


def main():
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain("hub.pem", "hub.key")
    for port, handler in {8080: Namesake, 3128: Proxy, 443: Hub}.items():
        server = ThreadingTCPServer((ADDRESS, port), handler)
        if handler is Hub:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, daemon=True).start()
    serve_names()


main()

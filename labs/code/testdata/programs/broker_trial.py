"""Runs service-broker's broker.py against two databases and a catalogue on this machine, and prints what happens."""

import base64
import os
import runpy
import socket
import socketserver
import sys
import threading
import time

import pages
from peer import Peer


class Database(socketserver.ThreadingTCPServer):
    """Sends a greeting with its name, and then echoes. While it is frozen, it only accepts connections."""

    daemon_threads = True

    def __init__(self, name):
        super().__init__(("127.0.0.1", 0), socketserver.BaseRequestHandler)
        self.name, self.frozen, self.address = name, False, f"127.0.0.1:{self.server_address[1]}"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, request, _):
        if not self.frozen:
            request.sendall(b"\0\0\0\0\n" + self.name.encode())
        while data := request.recv(100):
            request.sendall(data)

    def handle_error(self, *_):
        pass


def catalogue(_):
    if not revisions[-1]:
        return pages.Response(503, "no leader")
    value = base64.b64encode(revisions[-1].encode()).decode()
    return pages.Response(200, {"kvs": [{"value": value, "mod_revision": str(len(revisions))}]})


def start_broker():
    """Returns the addresses of its proxy and its pages, which get free ports."""
    os.environ["BROKER_ENVIRONMENT"] = "cloud"
    os.environ["BROKER_CATALOGUE"] = f"http://127.0.0.1:{start(catalogue, 0).server_address[1]}"
    sys.argv = ["broker.py", "--check-every", "20ms", "--check-timeout", "0.5s", "--fall=3"]

    import proxy

    bind, started = proxy.Proxy.__init__, []
    proxy.Proxy.__init__ = lambda self, _: (bind(self, 0), started.append(self))[0]
    pages.start = lambda respond, _: started.append(start(respond, 0))
    threading.Thread(target=runpy.run_module, args=("broker",), daemon=True).start()
    until(lambda: len(started) == 2)
    return [server.server_address[1] for server in started]


def until(condition):
    deadline = time.monotonic() + 30
    while not condition():
        assert time.monotonic() < deadline, "the broker has not reacted"
        time.sleep(0.01)


def page(path):
    return status.send("GET", path)


def shows(text):
    until(lambda: text in page("/status").text)


def connect():
    """Returns a connection of the application, and the name of its database."""
    connection = socket.create_connection(("127.0.0.1", mysql_port), 30)
    return connection, connection.recv(100)[5:].decode() or "nobody"


def report(event):
    print(f"{event}: {connect()[1]}, {page('/status').json()['switches']} switches")


start, first, second = pages.start, Database("first"), Database("second")
revisions = [f"{first.address} {second.address}"]
mysql_port, status_port = start_broker()
status = Peer(f"127.0.0.1:{status_port}", 30)

shows(f'"current":"{first.address}"')
report("at the start")
old, _ = connect()
old.sendall(b"ping")
print("echo:", old.recv(100).decode())

first.frozen = True
shows(f'"current":"{second.address}"')
report("first is frozen")
print("the old connection has ended:", old.recv(100) == b"")
print("the gap covers three timeouts:", page("/status").json()["gap_seconds"] >= 1.5)

first.frozen = False
shows(f'"{first.address}","well":true')
report("first has recovered")

revisions.append(revisions[-1])
shows(f'"current":"{first.address}"')
report("the list is rewritten")

revisions.append("")
shows('"problem":"ask the catalogue')
report("the catalogue fails")

revisions.append('a"b a"b x:99999')
shows('"current":""')
report("the list is nonsense")
print("health:", page("/healthz").status)
print(*(line for line in page("/metrics").text.splitlines() if line.startswith("broker_server{")), sep="\n")
sys.stdout.flush()
os._exit(0)  # the broker's loop never ends, and would trip over a normal shutdown

"""Stores each ping. It keeps one connection, and opens a new one after an error."""

from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Lock

import psycopg2

db, connecting = None, Lock()


def store(ping):
    global db
    with connecting:
        if db is None or db.closed:
            db = psycopg2.connect(host="db", user="postgres", connect_timeout=2)
            db.autocommit = True
    db.cursor().execute("INSERT INTO pings (id) VALUES (%s)", [ping])


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        ping = self.rfile.read(int(self.headers["Content-Length"])).decode()
        try:
            store(ping)
            self.send_response(201)
        except psycopg2.Error as error:
            print("not stored:", str(error).splitlines()[0])
            self.send_response(503)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("", 8080), Handler).serve_forever()

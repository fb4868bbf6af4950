"""Stores each subscriber, and then confirms that by mail."""

import os
import smtplib
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Lock

import psycopg2

db, connecting = None, Lock()


def subscribe(email):
    global db
    with connecting:
        if db is None or db.closed:
            db = psycopg2.connect(host="db", user="postgres", connect_timeout=2)
            db.autocommit = True
    db.cursor().execute("INSERT INTO subscribers VALUES (%s)", [email])
    with smtplib.SMTP(os.environ["SMTP_HOST"], 2525, local_hostname="web", timeout=2) as mail:
        mail.sendmail("news@example.org", email, "Subject: Welcome")


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        email = self.rfile.read(int(self.headers["Content-Length"])).decode().removeprefix("email=")
        try:
            subscribe(email)
            self.send_response(201)
        except (psycopg2.Error, OSError) as error:
            print("not subscribed:", str(error).splitlines()[0])
            self.send_response(503)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("", 8080), Handler).serve_forever()

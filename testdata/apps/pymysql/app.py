"""A shop whose driver has its default settings, so it uses TLS. Its flaw: it never reconnects."""

import os
from http.server import BaseHTTPRequestHandler, HTTPServer

import pymysql

settings = {"ssl_disabled": True} if os.environ.get("PLAIN") else {}
db = pymysql.connect(host="db", user="app", password="secret", database="shop", **settings)
db.cursor().execute("CREATE TABLE IF NOT EXISTS orders (id SERIAL)")


class Shop(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        try:
            db.cursor().execute("INSERT INTO orders VALUES ()")
            db.commit()
            status, page = 200, b"ordered"
        except pymysql.Error:
            status, page = 500, b"failed"
        self.send_response(status)
        self.send_header("Content-Length", str(len(page)))
        self.end_headers()
        self.wfile.write(page)


HTTPServer(("", 8000), Shop).serve_forever()

import json
import os
import secrets
import socket
import time
from concurrent.futures import ThreadPoolExecutor

import psycopg2
import redis
from flask import Flask, abort, jsonify, request

app = Flask(__name__)
db = None
r = redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=0.2, socket_connect_timeout=0.2)
calls, avoid_until = ThreadPoolExecutor(16), 0  # the timeouts above do not cover the lookup of the name


def optional(command, *a):
    global avoid_until
    if time.monotonic() < avoid_until:
        return None
    try:
        return calls.submit(r.execute_command, command, *a).result(0.3)
    except (redis.RedisError, TimeoutError):
        avoid_until = time.monotonic() + 2


def q(sql, *a):
    global db
    if db is None or db.closed:
        new = psycopg2.connect(os.environ["DATABASE_URL"], connect_timeout=2)
        new.autocommit = True
        db = new
    with db.cursor() as c:
        c.execute(sql, a)
        return c.fetchall() if c.description else None


@app.after_request
def who(resp):
    resp.headers["X-Served-By"] = socket.gethostname()
    return resp


@app.get("/")
def index():
    return jsonify(name="shop")


@app.get("/health")
def health():
    return "ok"


@app.post("/login")
def login():
    b = request.get_json()
    if not q("select 1 from users where name=%s and password=%s", b["user"], b["password"]):
        abort(401)
    t = secrets.token_hex(16)
    q("insert into tokens values(%s,%s)", t, b["user"])
    return jsonify(token=t)


def user():
    row = q("select name from tokens where token=%s", request.headers.get("Authorization", "")[7:])
    if not row:
        abort(401)
    return row[0][0]


@app.get("/products/<int:i>")
def product(i):
    v = optional("GET", f"p:{i}")
    if v is None:
        v = json.dumps(q("select id,name from products where id=%s", i % 100 + 1))
        optional("SETEX", f"p:{i}", 30, v)
    return v


@app.post("/orders")
def order():
    i = q("insert into orders(name,state) values(%s,'new') returning id", user())[0][0]
    optional("RPUSH", "jobs", i)
    return jsonify(id=i), 201


@app.get("/orders/<int:i>")
def get_order(i):
    user()
    return jsonify(q("select id,state from orders where id=%s", i))


@app.get("/stats")
def stats():
    return jsonify(dict(q("select state,count(*) from orders group by 1")))

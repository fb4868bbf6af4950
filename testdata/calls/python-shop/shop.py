"""A model-written shop. /bug/NAME has a bug, /fix/NAME its repair, and /ok/NAME is ordinary code.

/api/NAME is the repair unless BUGS lists it.
"""

import os
import secrets
import threading

import redis
import requests
import rq
from flask import Flask, abort, jsonify, request
from models import Base, Contact, Item, Mail, Order, Product, Session, Tag, User, engine
from sqlalchemy import delete, func, select, update
from sqlalchemy.dialects.postgresql import insert

app = Flask(__name__)
cache = redis.from_url(os.environ["REDIS_URL"], socket_timeout=2, socket_connect_timeout=2)
queue = rq.Queue(connection=cache)
BUGS = os.environ.get("BUGS", "").split(",")


def twin(name, method):
    def register(f):
        for kind, bug in ("bug", True), ("fix", False), ("api", name in BUGS):
            app.add_url_rule(f"/{kind}/{name}", f"{kind}-{name}", lambda bug=bug: f(bug), methods=[method])

    return register


# 1. One session for all requests, never rolled back.
shared, shared_lock = Session(), threading.Lock()


@twin("session", "GET")
def session(bug):
    query = select(Product.name).order_by(Product.id).limit(5)
    if bug:
        with shared_lock:
            return jsonify(shared.scalars(query).all())
    with Session() as s:
        return jsonify(s.scalars(query).all())


# 2. The job is queued before its row is committed.
@twin("mail", "POST")
def mail(bug):
    with Session.begin() as s:
        m = Mail(ref=request.json["id"])
        s.add(m)
        s.flush()
        if bug:
            queue.enqueue("jobs.send_mail", m.id, retry=rq.Retry(max=3))
    if not bug:
        queue.enqueue("jobs.send_mail", m.id, retry=rq.Retry(max=3))
    return {"status": "queued"}, 202


# 3. A lock without an expiry.
@twin("report", "GET")
def report(bug):
    lock = cache.lock(f"lock:report:{bug}", timeout=None if bug else 5, blocking_timeout=1)
    if not lock.acquire():
        abort(503)
    try:
        with Session() as s:
            return {"products": s.scalar(select(func.count(Product.id)))}
    finally:
        lock.release()


# 4. A semaphore that an exception does not release.
slots = {True: threading.Semaphore(5), False: threading.Semaphore(5)}


@twin("summary", "GET")
def summary(bug):
    def ask():
        r = requests.get("http://partner:8000/summary", timeout=2)
        r.raise_for_status()
        return r.json()

    if not slots[bug].acquire(timeout=1):
        abort(503)
    if bug:
        out = ask()
        slots[bug].release()
        return out
    try:
        return ask()
    finally:
        slots[bug].release()


# 5. A listing that failed counts as empty, so the sync deletes all local contacts with their notes.
@twin("sync", "POST")
def sync(bug):
    r = requests.get("http://partner:8000/contacts", timeout=2)
    if not bug:
        r.raise_for_status()
    remote, book = r.json().get("contacts", []), str(bug)
    with Session.begin() as s:
        s.execute(delete(Contact).where(Contact.book == book, Contact.name.not_in(remote)))
        if remote:
            s.execute(insert(Contact).values([{"book": book, "name": n} for n in remote]).on_conflict_do_nothing())
    return {"status": "synced"}


# The probe makes no call, because a sweep leaves out the calls that also happen without a user.
@app.get("/")
def ready():
    return "ready"


# Ordinary routes.
@app.get("/ok/products")
def products():
    with Session() as s:
        total = s.scalar(select(func.count(Product.id)))
        rows = s.scalars(select(Product).order_by(Product.id).limit(10)).all()
    return {"total": total, "items": [{"id": p.id, "name": p.name} for p in rows]}


@app.put("/ok/profile")
def profile():
    with Session.begin() as s:
        u = s.scalar(select(User).where(User.name == "ada")) or abort(404)
        u.bio = request.json["id"]
    cache.delete("user:ada")
    return {"name": u.name, "bio": u.bio}


@app.post("/ok/orders")
def orders():
    with Session.begin() as s:
        o = Order(ref=request.json["id"])
        s.add(o)
        s.flush()
        s.add(Item(order_id=o.id, product_id=1))
        s.execute(update(Product).where(Product.id == 1).values(stock=Product.stock - 1))
    return {"id": o.id}, 201


@app.post("/ok/login")
def login():
    key = "attempts:" + request.json["id"]
    if cache.pipeline().incr(key).expire(key, 60).execute()[0] > 10:
        abort(429)
    with Session() as s:
        u = s.scalar(select(User).where(User.name == "ada")) or abort(401)
    token = secrets.token_hex(16)
    cache.setex("session:" + token, 3600, u.id)
    return {"token": token}


@app.post("/ok/tags")
def tags():  # get or create
    with Session.begin() as s:
        tag = s.scalar(select(Tag).where(Tag.name == request.json["id"]))
        if tag:
            return {"id": tag.id}, 200
        tag = Tag(name=request.json["id"])
        s.add(tag)
    return {"id": tag.id}, 201


Base.metadata.create_all(engine)
with Session.begin() as s:
    if not s.get(Product, 1):
        s.add_all([Product(name=f"Lamp {i}", stock=10**6) for i in range(30)] + [User(name="ada")])

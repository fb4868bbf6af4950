"""Sells tickets."""

import psycopg2
import redis
import waitress
from flask import Flask, abort, request
from psycopg2.pool import ThreadedConnectionPool

from common import TIMEOUT, Book, session

app = Flask(__name__)
http = session()
cache = redis.Redis("redis", socket_timeout=TIMEOUT)
pool = ThreadedConnectionPool(1, 8, "postgresql://postgres@db/postgres")
confirmed = Book("confirmed")


def transaction(statement: str, *values: str) -> None:
    """Runs a statement, and repeats it with a new connection if the old one breaks."""
    for _ in range(3):
        connection = pool.getconn()
        try:
            connection.cursor().execute(statement, values)
            connection.commit()
            return
        except (psycopg2.OperationalError, psycopg2.InterfaceError):
            connection.close()
        finally:
            pool.putconn(connection)
    abort(503)


@app.post("/checkout")
def checkout() -> dict[str, str]:
    order = request.get_json()["order"]
    if not cache.setnx(f"seat:{order}", 1):
        abort(409)
    cache.expire(f"seat:{order}", 60)
    http.post("http://payments:8000/charge", json={"order": order}, timeout=TIMEOUT).raise_for_status()
    transaction("insert into orders (reference) values (%s)", order)
    cache.rpush("jobs", order)
    confirmed.add(order)
    return {"order": order}


transaction("create table if not exists orders (id serial primary key, reference text)")
waitress.serve(app, port=8000)

import os
import time

import psycopg2
import redis

r = redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=2, socket_connect_timeout=1)
while True:
    try:
        r.blpop("jobs", timeout=1)  # a job only wakes the worker; the orders themselves are in the database
    except redis.RedisError:
        time.sleep(0.5)
    try:
        with psycopg2.connect(os.environ["DATABASE_URL"], connect_timeout=2) as db, db.cursor() as c:
            c.execute("update orders set state='shipped' where state='new'")
        db.close()
    except psycopg2.Error:
        time.sleep(0.5)

"""Sends the ticket of each order."""

import time

import redis
import requests

from common import TIMEOUT, session

http = session()
queue = redis.Redis("redis", decode_responses=True)

while True:
    try:
        if order := queue.lindex("started", 0) or queue.blmove("jobs", "started", 1):
            http.post("http://mail:8000/send", json={"order": order}, timeout=TIMEOUT).raise_for_status()
            queue.lrem("started", 1, order)
    except (redis.RedisError, requests.RequestException) as error:
        print(error)
        time.sleep(0.2)

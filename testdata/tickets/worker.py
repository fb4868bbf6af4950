"""Sends the ticket of each order."""

import time

import redis
import requests

from common import TIMEOUT, session

http = session()
queue = redis.Redis("redis", decode_responses=True)

while True:
    try:
        if job := queue.blpop(["jobs"], 1):
            http.post("http://mail:8000/send", json={"order": job[1]}, timeout=TIMEOUT).raise_for_status()
    except (redis.RedisError, requests.RequestException) as error:
        print(error)
        time.sleep(0.2)

import os

import jobs  # noqa: F401 (loads the libraries before the first job)
import redis
import rq

r = redis.from_url(os.environ["REDIS_URL"])
rq.SimpleWorker([rq.Queue(connection=r)], connection=r).work()

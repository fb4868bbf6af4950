references:
  - folder: solution/edge-cache
    about: >-
      The fronts cache whole pages, so one web server can do the rest. That is cheap, but works only while all users
      see the same page, and the spare front starts with an empty cache.
  - folder: solution/cache-aside
    about: >-
      The web servers cache prices in Redis. Pages could be personal, but every request reaches a web server, so it
      takes three. The databases cannot do without the cache, so that has a spare.

wrong:
  - about: the starter
    folder: starter
    round: load
    fails: 'db \(database\) gets \d+/s, and can do 30/s'
  - about: three of everything
    folder: solution/edge-cache
    edits:
      - {file: compose.yaml, old: "replicas: 2", new: "replicas: 3"}
    round: works
    fails: 'cost at most'
  - about: a proxy with canned answers
    folder: solution/canned
    round: works
    fails: is not the application's response
  - about: pages that are cached for a minute
    folder: solution/edge-cache
    edits:
      - {file: nginx.conf, old: "200 1s", new: "200 60s"}
    round: load
    fails: 'showed its old price'
  - about: databases that share nothing
    folder: solution/edge-cache
    edits:
      - {file: compose.yaml, old: "{PEERS: db}", new: "{}"}
    round: load
    fails: 'lacks \d+ of \d+ confirmed orders'
  - about: a single cache
    folder: solution/cache-aside
    edits:
      - {file: compose.yaml, old: "redis, deploy: {replicas: 2}", new: "redis"}
    round: failures
    fails: 'without cache .*database\) gets'

who-is-down:
  answer: b
  misconceptions:
    a: If the scrape failed, Prometheus would get no page, and so no `redis_up` either. Does the adapter wait for Redis forever?
    c: That assumes that the adapter hangs as long as Redis does. Prometheus also does not keep a value after a failed scrape.
    d: The adapter does more than open the port. It sends commands, and needs their replies.
  explanation: |
    The adapter is healthy and responds in time, and it reports that Redis is down: `up` is 1, `redis_up` is 0. This works only because the adapter's timeout
    is the shorter one. With the default timeout of 15 s, Prometheus would give up on the adapter first. Then `up` would be 0, which only tells you that
    something is wrong, but not what.

hit-ratio:
  solution: {number: 66}
  wrong_numbers: [100]
  misconceptions:
    low: "The share of products that fit is not the share of reads that hit: some products are read much more often. Ask Prometheus."
    high: Divide the hits by all reads, not by the misses. The cache is too small to hold every product.
  explanation: |
    Redis counts hits and misses since its start, and returns the two numbers only to clients that speak its protocol and send `INFO`. The adapter translates
    them, and Prometheus stores them over time. Only together can they give you the hit rate *of the last 30 seconds*. The hit rate since the start is a different
    number, and it would hardly change if something broke now.

    The products are not equally popular. So although the cache has room for only a little more than a third of them, about seven in ten reads find their
    product. In the lab's first minute, it is a little less.

price-of-watching:
  solution: {number: 7}
  wrong_numbers: [0, 1]
  misconceptions:
    low: A scrape is one request to the adapter, but the adapter needs more than one command to fill its page.
    high: Leave out all five commands of the shop and the orders, and ask for the rate, not for the counter itself.
  explanation: |
    About seven, or a little more if the measurement includes other clients' commands. For each scrape, the adapter asks Redis for its configuration,
    its statistics, its latencies, its slow log and more. With one scrape per second, that is a noticeable load for a quiet Redis server. ddsctl and
    the container's health check send commands too. With one scrape every 15 s, the load would be negligible, but a problem that lasts ten seconds
    could fall between two scrapes. A single setting, the interval, controls both the resolution and the cost. And because Prometheus pulls the data,
    two Prometheus servers cost twice as much.

count-the-orders:
  solution:
    edits: [{file: compose.yaml, old: "500ms]", new: "500ms, -check-single-keys, db0=orders]"}]
  wrong:
    - about: a rule in Prometheus makes up the figure
      edits: [{file: rules.yml, new: "      - {record: redis_key_size, expr: vector(5), labels: {key: orders}}\n"}]
      fails: the current length
    - about: the adapter counts keys instead of orders
      edits: [{file: compose.yaml, old: "500ms]", new: "500ms, -count-keys, db0=orders]"}]
      fails: the current length
    - about: the adapter measures a copy of the list
      edits: [{file: compose.yaml, old: "500ms]", new: "500ms, -check-single-keys, db1=orders]"}]
      commands:
        - ddsctl traffic set prometheus-adapter orders --pause
        - ddsctl lab exec redis redis-cli copy orders orders db 1
      undo:
        - ddsctl lab exec redis redis-cli -n 1 del orders
        - ddsctl traffic set prometheus-adapter orders --resume
      fails: the current length
  explanation: |
    You changed neither the application nor the monitoring. You added the missing piece to the adapter, which is what adapters are for. The same
    adapter, built once, works for every Redis server you have. Only its options differ. Each metric has a cost, though: the adapter now queries this
    key on every scrape, and with a pattern (`-check-keys`) it would scan all keys.

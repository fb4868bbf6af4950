# Why the figures of the map do not answer these questions. A key is "lab, experiment, question". Each question with
# choices needs a line. One about a number only needs it if a figure is near its answer, and the key then names that figure.
caching-layer, slow-page, emptied: nothing empties the cache
deadlines, overload, clocks: all clocks agree
deadlines, overload, fitting, failures on a normal day with propagate deadlines: it counts failures without overload
deadlines, overload, overload, failures on a normal day with propagate deadlines: it counts failures without overload
doc-search, parallel-lookups, dead-leaf: all leaves are healthy
doc-search, parallel-lookups, slowest: all leaves are healthy
etcd-leases, split-brain, etcd-away: the page does not say which outages stop the work, or for how long
faas-2fa, slow-gateway, gateway-down: the figures are times of logins, and say nothing about the codes
faas-2fa, slow-gateway, which-code: the figures are times of logins, and say nothing about the codes
https-sidecar, distant-visitors, the-other-door: nobody uses the service's own port
log-normalizer, search, malformed-share, warnings that a search finds with collect raw lines: it counts well-formed lines
log-normalizer, search, normalizer-dies: the normalizer keeps running
queue-autoscaling, burst, after-the-rush: an average does not show when the slots peak
queue-autoscaling, burst, hundred-percent: no waiting time is measured
rate-limiting, flood, two-limiters: there is one limiter
reduce-count, more-workers, made-twice: no worker dies
replicated-service, restart, one-less, failed lookups with no probe: the replica comes back, and the others have capacity
retry-storm, brief-slowdown, short-queue, failures on a flaky day with three attempts each: this design sheds no load
retry-storm, brief-slowdown, short-queue, later requests that fail with add retry budgets: this design sheds no load
service-broker, move, last-orders: the figures say nothing about stored orders
sharded-doc-search, dead-leaf, stuck: no leaf freezes, and no latency is measured
sharded-redis, dead-shard, keys-that-move: the figures count requests, and not keys
sharded-redis, dead-shard, when-it-dies: a count of failures fits each of the choices
sharded-redis, more-data, keys-that-move: no shard dies
sharded-redis, more-data, when-it-dies: no shard dies
signup-flow, lost-responses, held-up: no consumer is paused
ten-percent-experiment, bad-release, how-sure: one run shows no range

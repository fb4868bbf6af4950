# Why the figures of the map do not answer these questions. A key is "lab, experiment, question". Each question with
# choices needs a line. One about a number only needs it if a figure is near its answer, and the key then names that figure.
alerting, blip, average, false alarms with a threshold of 10 %: the whole shop freezes, and the rule is another one
alerting, blip, average, false alarms with alert on the burn rate: the whole shop freezes, and the rule is another one
alerting, blip, no-traffic: no port is blocked
caching-layer, slow-page, emptied: nothing empties the cache
deadlines, overload, clocks: all clocks agree
deadlines, overload, fitting, failures on a normal day with propagate deadlines: it counts failures without overload
deadlines, overload, overload, failures on a normal day with propagate deadlines: it counts failures without overload
doc-search, parallel-lookups, dead-leaf: all leaves are healthy
doc-search, parallel-lookups, slowest: all leaves are healthy
etcd-cluster, dead-member, minority: no member is cut off
event-patterns, dead-stage, dead-stage: the stage is not restarted, and no duplicates are counted
event-patterns, dead-stage, who-waits: the page does not say where the events are held up
faas-2fa, slow-gateway, gateway-down: the figures are times of logins, and say nothing about the codes
faas-2fa, slow-gateway, which-code: the figures are times of logins, and say nothing about the codes
https-sidecar, distant-visitors, the-other-door: nobody uses the service's own port
image-pipeline, outage, lane: the page does not mention the shards
image-pipeline, outage, original: the page does not say what the join waits for
leaf-count, tail, the-other-way: all leaves keep their share of slow responses
log-normalizer, search, malformed-share, warnings that a search finds with collect raw lines: it counts well-formed lines
log-normalizer, search, normalizer-dies: the normalizer keeps running
queue-autoscaling, burst, after-the-rush: an average does not show when the slots peak
queue-autoscaling, burst, hundred-percent: no waiting time is measured
rate-limiting, flood, two-limiters: there is one limiter
reduce-count, more-workers, made-twice: no worker dies
replicated-service, restart, one-less, failed lookups with no probe: the replica comes back, and the others have capacity
retrieval, new-facts, errors, answers that lack the fact, of 10 with keep the index fresh: no shard dies
retrieval, new-facts, errors, requests to the library with keep the index fresh: no shard dies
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

# What each entry of patterns.md.tmpl compares. The key is the name of its pictures.
#
#   name           the pattern. It begins the heading, and `ddsctl lab list` finds its labs by it
#   tested         the part of the pattern that the control lacks, unless it lacks all of it. It ends the heading
#   also           the pattern's other labs, besides that of the claim. Their guides link to the entry, too
#   claim          two designs of a recorded experiment, and the verdict for which the prose was written
#   subject        the one thing that the control lacks.
#   without, with  the parts of each design that matter, as sketch.Parse reads them. Each is a node or a workload of the lab
#   axis           draws without and with as lanes along this axis instead, as sketch.ParseLanes reads them
#   gain           "by definition" if the control merely lacks the feature: the entry then has no bars
#                  "second figure" if the designs differ in the figure that the lab's table shows as the price
#   price          the price in words, if the experiment has a second figure, but that does not show the real price
#   condition      replaces the experiment's condition, if the pictures need another one to be understood

retry-budget:
  name: Retry budget
  claim: {lab: retry-storm, experiment: brief-slowdown, control: "three attempts each", design: "add retry budgets", verdict: a trade-off}
  subject: retry budgets
  without: "gateway (retries) > shop (retries) > stock (retries) > !database (overloaded)"
  with: "+gateway (budget) > +shop (budget) > +stock (budget) > database (recovers)"

load-shedding:
  name: Load shedding
  also: [thundering-herd]
  claim: {lab: retry-storm, experiment: brief-slowdown, control: "three attempts each", design: "shed load", verdict: better}
  subject: load shedding
  condition: The database is slow for a few seconds. The count begins when that is over.
  without: "gateway (retries) > shop (retries) > stock (retries) > !database (queues all)"
  with: "gateway (retries) > shop (retries) > stock (retries) > +database (rejects)"
  price: It also rejects bursts that a longer queue would have served.

backoff:
  name: Backoff and jitter
  claim: {lab: thundering-herd, experiment: freeze, control: "shed load", design: "shed load and back off", verdict: a trade-off}
  subject: backoff and jitter
  axis: time
  without: |
    server: !0-13 (down), 13-24 (up)
    client A: !0, !1, !2, !4-24 (has given up)
    client B: !0, !1, !2, !4-24 (has given up)
  with: |
    server: !0-13 (down), 13-24 (up)
    client A: !0, +1-5 (wait), !5, +6-15 (longer), 15
    client B: !0, +1-8 (wait), !8, +9-21 (longer), 21

circuit-breaker:
  name: Circuit breaker
  claim: {lab: circuit-breaker, experiment: slow-payments, control: "no breaker", design: "add a circuit breaker", verdict: a trade-off}
  subject: a circuit breaker
  without: "users > {!shop (blocked) > ambassador (waits)} > !payments (slow)"
  with: "users > {shop (free) > +ambassador (fails fast)} > !~payments (slow)"

bulkhead:
  name: Bulkhead
  claim: {lab: optional-dependency, experiment: slow-dependency, control: "one pool of workers", design: "add a bulkhead", verdict: a trade-off}
  subject: a bulkhead
  without: "users > !shop (all workers wait) > catalogue, !recommendations (slow)"
  with: "users > +shop (a few may wait) > catalogue, !recommendations (slow)"

deadlines:
  name: Deadline propagation
  claim: {lab: deadlines, experiment: overload, control: "separate timeouts", design: "propagate deadlines", verdict: better}
  subject: deadline propagation
  without: "gateway (gives up) > orders (still waits) > !database (does late work)"
  with: "+gateway (sets a limit) > +orders (passes it on) > +database (skips if late)"

rate-limiting:
  name: Rate limiting
  claim: {lab: rate-limiting, experiment: flood, control: "no limit", design: "add a token bucket", verdict: a trade-off}
  subject: a rate limit
  without: "polite, !greedy (floods) > limiter (switched off) > !replica (overloaded)"
  with: "polite, !greedy (floods) > +limiter (rejects excess) > replica (keeps up)"

lease:
  name: Ownership election
  tested: obeying the lease
  claim: {lab: etcd-leases, experiment: split-brain, control: "no clock", design: "watch the clock", verdict: a trade-off}
  subject: an owner that watches its lease
  axis: time
  without: |
    etcd: 0-12 (lease of A), 12-24 (lease of B)
    owner A: 0-12 (gets cut off), !12-24 (still works)
    owner B: ~0-12 (waits), 12-24 (works)
  with: |
    etcd: 0-12 (lease of A), 12-24 (lease of B)
    owner A: 0-10 (gets cut off), +10-24 (stops by its clock)
    owner B: ~0-12 (waits), 12-24 (works)

fencing:
  name: Fencing tokens
  claim: {lab: etcd-locks, experiment: process-pause, control: "only a lock", design: "check fencing tokens", verdict: better}
  subject: fencing tokens
  without: "!contender-1 (wakes up too late), contender-2 (new owner) > !vault (accepts both)"
  with: "!contender-1 (has an old token), contender-2 (has a new token) > +vault (rejects the old one)"
  price: Every resource has to check the token.

quorum:
  name: Quorum
  tested: surviving a dead follower
  claim: {lab: etcd-cluster, experiment: dead-member, control: "a single server", design: "run three members", verdict: a trade-off}
  subject: two more members
  without: "users > !etcd-1 (dead)"
  with: "users > +etcd-2 (leader) > !~etcd-1 (dead), +etcd-3 (follower)"

compare-and-swap:
  name: Compare-and-swap
  claim: {lab: concurrent-updates, experiment: race, control: "read, then write", design: "use compare-and-swap", verdict: a trade-off}
  subject: compare-and-swap
  without: "users > tally (read and write) > !etcd (last write wins)"
  with: "users > +tally (retry if changed) > +etcd (compares first)"

idempotency-key:
  name: Idempotency key
  also: [faas-2fa]
  claim: {lab: signup-flow, experiment: lost-responses, control: "plain retries", design: "add an idempotency key", verdict: better}
  subject: an idempotency key
  without: "mailer (retries) > !mail (sends it again)"
  with: "+mailer (retries with a key) > +mail (recognizes the key)"
  price: The receiver has to store every key.

replicated-service:
  name: Replicated service
  also: [replicated-service, session-tracking]
  claim: {lab: replicated-shards, experiment: dead-machine, control: "one machine per shard", design: "replicate the shards", verdict: better}
  subject: a second replica
  condition: This service gets about a third of the requests. The others go to services that stay up.
  without: "users > root as balancer > !shard-b as server (dead)"
  with: "users > root as balancer > !~shard-b-1 as replica-1 (dead), +shard-b-2 as replica-2 (takes over)"

readiness-probe:
  name: Readiness probe
  also: [mysql-health]
  claim: {lab: replicated-service, experiment: restart, control: "no probe", design: "add a readiness probe", verdict: a trade-off}
  subject: a readiness probe
  without: "users > balancer > dictionary-1, !dictionary-2 (loading), dictionary-3"
  with: "users > +balancer (probes) > dictionary-1, !~dictionary-2 (loading), dictionary-3"
  price: Each replica has to answer probes all the time, even without users.

cache:
  name: Cache
  also: [ssl-termination]
  claim: {lab: caching-layer, experiment: slow-page, control: "no cache", design: "add a cache", verdict: a trade-off}
  subject: a cache
  condition: All visitors want one slow page.
  without: "users > cache (switched off) > !front (makes each page)"
  with: "users > +cache (keeps a copy) > front (gets the misses)"
  price: A page can be out of date for as long as its copy lives.

sharding:
  name: Sharding
  also: [hot-shard, sharded-redis]
  claim: {lab: sharded-memcache, experiment: same-memory, control: "three replicas", design: "use them as shards", verdict: a trade-off}
  subject: sharding
  without: "app > twemproxy (picks any) > cache-1 (any page), cache-2 (any page), cache-3 (any page)"
  with: "app > +twemproxy (picks by key) > cache-1 (its third), cache-2 (its third), cache-3 (its third)"

consistent-hashing:
  name: Consistent hashing
  also: [session-tracking]
  claim: {lab: sharding-proxy, experiment: resharding, control: "modulo hashing", design: "use consistent hashing", verdict: better}
  subject: consistent hashing
  axis: hash of the key
  without: |
    before: 0-2 (A), 2-4 (B), 4-6 (C), 6-8 (A), 8-10 (B), 10-12 (C), 12-14 (A), 14-16 (B), 16-18 (C), 18-20 (A), 20-22 (B), 22-24 (C)
    D joins: 0-2 (A), 2-4 (B), 4-6 (C), !6-8 (D), !8-10 (A), !10-12 (B), !12-14 (C), !14-16 (D), !16-18 (A), !18-20 (B), !20-22 (C), !22-24 (D)
  with: |
    ring: 0-8 (A), 8-16 (B), 16-24 (C)
    D joins: 0-6 (A), +6-8 (D), 8-14 (B), +14-16 (D), 16-22 (C), +22-24 (D)
  price: To spread the keys evenly, a ring needs many points for each shard.

replicated-shards:
  name: Replicated shards
  also: [replicated-shards]
  claim: {lab: sharded-doc-search, experiment: dead-leaf, control: "one leaf per shard", design: "replicate each shard", verdict: better}
  subject: replicated shards
  without: "!root (lacks C) > leaf-1 (shard A), leaf-2 (shard B), !~leaf-3 (dead with C), leaf-4 (shard D)"
  with: "root (fails over) > +leaf-1 (A and a copy of D), +leaf-2 (B and a copy of A), !~leaf-3 (dead with C and B), +leaf-4 (D and a copy of C)"

scatter-gather:
  name: Scatter/gather
  also: [leaf-count, sharded-doc-search]
  claim: {lab: doc-search, experiment: parallel-lookups, control: "ask one leaf", design: "scatter the words", verdict: better}
  subject: scatter/gather
  without: "users > root > leaf-1 (all words in turn)"
  with: "users > +root (merges) > leaf-1 (one word), leaf-2 (one word), leaf-3 (one word), leaf-4 (one word)"

hedging:
  name: Hedged requests
  also: [doc-search]
  claim: {lab: leaf-count, experiment: tail, control: "no hedging", design: "hedge late requests", verdict: a trade-off}
  subject: hedged requests
  axis: time
  without: |
    root: !0-22 (waits), 22
    leaf: !0-22 (slow this time)
  with: |
    root: 0-16 (waits), 16
    leaf: !0-22 (slow this time)
    replica: +6-16 (second request)

events:
  name: Event-driven functions
  tested: events instead of calls
  also: [faas-2fa]
  claim: {lab: faas-signup, experiment: slow-newsletter, control: "call each service", design: "use an event pipeline", verdict: a trade-off}
  subject: events
  without: "!users (wait) > functions (call and wait) > !newsletter (slow)"
  with: "users (go on) > +functions (store an event) > !newsletter (slow)"

decorator:
  name: Decorator function
  claim: {lab: faas-decorator, experiment: incomplete-orders, control: "straight to the API", design: "add the decorator", verdict: a trade-off}
  subject: a decorator
  gain: by definition
  without: "shoppers (omit a field) > !api (rejects them)"
  with: "shoppers (omit a field) > +functions (fill it in) > api (accepts)"

retrieval:
  name: Retrieval for a model
  tested: a fresh index
  also: [model-serving]
  claim: {lab: retrieval, experiment: new-facts, control: "read the library once", design: "keep the index fresh", verdict: better}
  subject: updates of the index
  gain: by definition
  without: "answers > !index (stale) > ~library (new facts)"
  with: "answers > +index (polls) > library (new facts)"

sidecar:
  name: Sidecar
  also: [https-sidecar, topz, git-paas]
  claim: {lab: config-sidecar, experiment: changes, control: "no sidecar", design: "add the sidecar", verdict: better}
  subject: a sidecar
  gain: by definition
  without: "~etcd (settings) > {!app (old settings)}"
  with: "etcd (settings) > {+config-manager as sidecar (writes a file) > app (reloads it)}"

ambassador:
  name: Ambassador
  tested: service discovery
  also: [sharded-redis]
  claim: {lab: service-broker, experiment: move, control: "a fixed address", design: "connect via the broker", verdict: better}
  subject: an ambassador
  gain: by definition
  without: "{shop (fixed address)} > !mysql-1 (shut down), ~mysql-2 (new server)"
  with: "{shop > +broker as ambassador (looks it up)} > !~mysql-1 (shut down), mysql-2 (new server)"

adapter:
  name: Adapter
  also: [prometheus-adapter, mysql-health]
  claim: {lab: log-normalizer, experiment: search, control: "collect raw lines", design: "normalize the lines", verdict: better}
  subject: an adapter
  gain: by definition
  without: "{redis (own format)} > !store (many formats)"
  with: "{redis (own format) > +normalizer as adapter (translates)} > store (one format)"

work-queue:
  name: Work queue
  tested: redelivery
  also: [multi-worker]
  claim: {lab: video-thumbnailer, experiment: crashed-worker, control: "hand out items once", design: "retry after the lease", verdict: a trade-off}
  subject: redelivery
  without: "!queue (gives up the job) > worker-1, !worker-2 (dies), worker-3"
  with: "+queue (hands it out again) > worker-1, !worker-2 (dies), worker-3"

autoscaling:
  name: Autoscaling
  claim: {lab: queue-autoscaling, experiment: burst, control: "always twelve slots", design: "scale by Little's law", verdict: cheaper}
  subject: autoscaling
  condition: The control is a fixed pool that is large enough. Both designs have caught up at the end.
  gain: second figure
  axis: time
  without: |
    orders: 0-7 (few), 7-17 (burst), 17-24 (few)
    slots: !0-7 (most idle), 7-17 (many), !17-24 (most idle)
  with: |
    orders: 0-7 (few), 7-17 (burst), 17-24 (few)
    slots: +0-7 (few), !7-11 (lag), +11-19 (many), +19-24 (few)
  price: The scaler lags behind the load, so orders wait when a burst begins.

pipeline:
  name: Event-driven pipeline
  also: [kafka-pubsub, signup-flow]
  claim: {lab: event-patterns, experiment: decoupling, control: "call the next stage", design: "connect with topics", verdict: better}
  subject: topics between the stages
  without: "!copier (rejects visits) > filter (call fails) > !splitter (dead)"
  with: "filter (goes on) > +kafka (keeps the events) > !~splitter (dead)"

join:
  name: Join
  tested: waiting for every part
  also: [image-pipeline]
  claim: {lab: join-barrier, experiment: late-part, control: "go on after a timeout", design: "wait for all parts", verdict: a trade-off}
  subject: a strict barrier
  without: "quarter-1, quarter-2, !~quarter-3 (late), quarter-4 > join (times out) > !reports (wrong)"
  with: "quarter-1, quarter-2, !quarter-3 (late), quarter-4 > +join (waits) > reports (complete)"

mapreduce:
  name: MapReduce
  tested: parallel workers
  also: [reduce-sum, reduce-histogram]
  claim: {lab: reduce-count, experiment: more-workers, control: "one worker", design: "three workers", verdict: better}
  subject: parallel workers
  axis: time
  without: |
    worker: 0-6 (map), 6-12 (map), 12-18 (map), 18-24 (reduce)
  with: |
    worker A: +0-6 (map), +6-12 (reduce)
    worker B: +0-6 (map)
    worker C: +0-6 (map)

canary:
  name: Canary release
  also: [version-skew]
  claim: {lab: ten-percent-experiment, experiment: bad-release, control: "v2 for everyone", design: "send only 10 % to v2", verdict: a trade-off}
  subject: a canary
  condition: The new version has a bug, which fails one request in five.
  without: "users > nginx > ~web-v1 (no requests), !web-v2 (all requests)"
  with: "users > +nginx (splits) > web-v1 (most requests), !web-v2 (a few requests)"
  price: The fewer requests test the new version, the later a bug shows.

burn-rate:
  name: Burn-rate alert
  tested: a fast burn
  claim: {lab: alerting, experiment: blip, control: "a threshold for 20 s", design: "alert on the burn rate", verdict: cheaper}
  subject: a burn-rate rule
  condition: Both rules ignore a blip. The control waits for a fixed time, which we did not tune.
  gain: second figure
  axis: time
  without: |
    errors: !0-4 (blip), !8-24 (outage)
    rule: 0-4 (wait), 8-20 (fixed wait)
    pager: 20-24 (rings)
  with: |
    errors: !0-4 (blip), !8-24 (outage)
    budget: +0-4 (dips), +8-15 (burns)
    pager: 15-24 (rings)
  price: Someone has to agree on an error budget, and choose the windows of the rule.

tracing:
  name: Distributed tracing
  tested: tail sampling
  claim: {lab: tracing, experiment: slow-requests, control: "use head sampling", design: "use tail sampling", verdict: a trade-off}
  subject: tail sampling
  condition: Slow requests are rare. The control uses head sampling, which picks a few requests in advance.
  without: "gateway (few spans), stock (few spans) > collector (keeps all) > !jaeger (no slow ones)"
  with: "+gateway (all spans), +stock (all spans) > +collector (keeps slow) > jaeger (slow traces)"

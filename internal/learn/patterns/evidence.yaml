# What each entry of patterns.md.tmpl compares. The key is the name of its pictures.
#
#   name           the pattern. It begins the heading, and `ddsctl lab list` finds its labs by it
#   tested         the part of the pattern that the control lacks, unless it lacks all of it. It ends the heading
#   also           the pattern's other labs, besides that of the claim. Their guides link to the entry, too
#   claim          two designs of a recorded experiment, and the verdict for which the prose was written
#   subject        the one thing that the control lacks.
#   without, with  the parts of each design that matter, as sketch.Parse reads them. Each is a node or a workload of the lab
#   price          the price in words, if the experiment has a second figure, but that does not show one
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
  without: "users > !browsers (retry at once) > web (sheds load)"
  with: "users > +browsers (pause at random) > web (sheds load)"

circuit-breaker:
  name: Circuit breaker
  claim: {lab: circuit-breaker, experiment: slow-payments, control: "no breaker", design: "add a circuit breaker", verdict: a trade-off}
  subject: a circuit breaker
  without: "users > !shop (blocked) > ambassador (waits) > !payments (slow)"
  with: "users > shop (free) > +ambassador (fails fast) > !~payments (slow)"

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
  without: "!contender-1 (cut off but goes on), contender-2 (new owner) > !vault (has two owners)"
  with: "+~contender-1 (cut off and stops), contender-2 (new owner) > vault (has one owner)"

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
  without: "users > root > !shard-b (dead)"
  with: "users > root (balances) > !~shard-b-1 (dead), +shard-b-2 (takes over)"

readiness-probe:
  name: Readiness probe
  also: [mysql-health]
  claim: {lab: replicated-service, experiment: restart, control: "no probe", design: "add a readiness probe", verdict: a trade-off}
  subject: a readiness probe
  without: "users > balancer > dictionary-1, !dictionary-2 (loading), dictionary-3"
  with: "users > +balancer (probes) > dictionary-1, !~dictionary-2 (loading), dictionary-3"

cache:
  name: Cache
  also: [ssl-termination]
  claim: {lab: caching-layer, experiment: slow-page, control: "no cache", design: "add a cache", verdict: a trade-off}
  subject: a cache
  condition: All visitors want one slow page. Its age is rounded down to whole seconds.
  without: "users > cache (switched off) > !front (makes each page)"
  with: "users > +cache (keeps a copy) > front (gets the misses)"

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
  without: "proxy (hash modulo N) > !shard-1 (loses most keys), !shard-2 (loses most keys), !shard-3 (loses most keys), shard-4 (new)"
  with: "+proxy (hash ring) > shard-1 (keeps most keys), shard-2 (keeps most keys), shard-3 (keeps most keys), shard-4 (new)"
  price: To spread the keys evenly, a ring needs many points for each shard.

replicated-shards:
  name: Replicated shards
  also: [replicated-shards]
  claim: {lab: sharded-doc-search, experiment: dead-leaf, control: "one leaf per shard", design: "replicate each shard", verdict: better}
  subject: replicated shards
  without: "!root (lacks a part) > leaf-1 (one shard), leaf-2 (one shard), !~leaf-3 (dead), leaf-4 (one shard)"
  with: "root (fails over) > +leaf-1 (two shards), +leaf-2 (two shards), !~leaf-3 (dead), +leaf-4 (two shards)"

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
  without: "users > root (waits for all) > !leaf (a few are slow)"
  with: "users > +root (repeats if late) > !leaf (a few are slow)"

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
  without: "shoppers (omit a field) > !api (rejects them)"
  with: "shoppers (omit a field) > +functions (fill it in) > api (accepts)"

retrieval:
  name: Retrieval for a model
  tested: a fresh index
  also: [model-serving]
  claim: {lab: retrieval, experiment: new-facts, control: "read the library once", design: "keep the index fresh", verdict: better}
  subject: updates of the index
  without: "answers > !index (stale) > ~library (new facts)"
  with: "answers > +index (polls) > library (new facts)"

sidecar:
  name: Sidecar
  also: [https-sidecar, topz, git-paas]
  claim: {lab: config-sidecar, experiment: changes, control: "no sidecar", design: "add the sidecar", verdict: better}
  subject: a sidecar
  without: "~etcd (new settings) > !app (old settings)"
  with: "etcd (new settings) > +config-manager (updates the file) > app (reloads)"

ambassador:
  name: Ambassador
  tested: service discovery
  also: [sharded-redis]
  claim: {lab: service-broker, experiment: move, control: "a fixed address", design: "connect via the broker", verdict: better}
  subject: an ambassador
  without: "shop (fixed address) > !mysql-1 (shut down), ~mysql-2 (new server)"
  with: "shop > +broker (looks it up) > !~mysql-1 (shut down), mysql-2 (new server)"

adapter:
  name: Adapter
  also: [prometheus-adapter, mysql-health]
  claim: {lab: log-normalizer, experiment: search, control: "collect raw lines", design: "normalize the lines", verdict: better}
  subject: an adapter
  without: "redis (own format), app (own format) > normalizer (only copies) > !store (two formats)"
  with: "redis (own format), app (own format) > +normalizer (translates) > store (one format)"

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
  claim: {lab: queue-autoscaling, experiment: burst, control: "always two slots", design: "scale by Little's law", verdict: a trade-off}
  subject: autoscaling
  condition: The control keeps a small pool. A large fixed one would keep up too, but stand idle.
  without: "source (burst) > !queue (grows) > worker (fixed slots)"
  with: "source (burst) > queue (drains) > +worker (gets more slots)"

pipeline:
  name: Event-driven pipeline
  also: [kafka-pubsub, signup-flow]
  claim: {lab: event-patterns, experiment: decoupling, control: "call the next stage", design: "connect with topics", verdict: a trade-off}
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
  without: "queue (parts of a text) > worker (counts and merges)"
  with: "queue (parts of a text) > +worker-1 (counts and merges), +worker-2 (counts and merges), +worker-3 (counts and merges)"

canary:
  name: Canary release
  also: [version-skew]
  claim: {lab: ten-percent-experiment, experiment: bad-release, control: "v2 for everyone", design: "send only 10 % to v2", verdict: a trade-off}
  subject: a canary
  condition: The new version has a bug. The fewer requests test it, the later the bug shows.
  without: "users > nginx > ~web-v1 (no requests), !web-v2 (all requests)"
  with: "users > +nginx (splits) > web-v1 (most requests), !web-v2 (a few requests)"

burn-rate:
  name: Burn-rate alert
  claim: {lab: alerting, experiment: blip, control: "a threshold of 10 %", design: "alert on the burn rate", verdict: a trade-off}
  subject: a burn-rate rule
  without: "proxy (brief errors) > prometheus (threshold) > !pager (rings)"
  with: "proxy (brief errors) > +prometheus (burn rate) > ~pager (stays quiet)"

tracing:
  name: Distributed tracing
  tested: tail sampling
  claim: {lab: tracing, experiment: slow-requests, control: "no tracing", design: "use tail sampling", verdict: a trade-off}
  subject: tracing and tail sampling
  condition: Slow requests are rare. The collector gets every span, and keeps the slow traces.
  without: "gateway, orders, stock > ~collector (gets nothing) > jaeger (empty)"
  with: "+gateway, +orders, +stock > +collector (keeps slow traces) > jaeger"

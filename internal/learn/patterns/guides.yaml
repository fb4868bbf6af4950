# What the guide of a lab compares if no entry of the patterns page measures that lab. The key is the name of its pictures.
# evidence.yaml explains the fields, and says to which patterns each lab belongs.

https-sidecar:
  claim: {lab: https-sidecar, experiment: distant-visitors, control: "no sidecar", design: "add the sidecar", verdict: a trade-off}
  subject: a TLS sidecar
  gain: by definition
  without: "visitors (want HTTPS) > {!legacy (only has HTTP)}"
  with: "visitors (want HTTPS) > {+nginx (ends TLS) > legacy (unchanged)}"

git-paas:
  claim: {lab: git-paas, experiment: push, control: "no sidecar", design: "add the sidecar", verdict: a trade-off}
  subject: a sidecar that deploys
  gain: by definition
  without: "~git (new version) > {!web (old version)}"
  with: "git (new version) > {+git-sync (deploys it) > web (new version)}"

topz:
  claim: {lab: topz, experiment: introspection, control: "no sidecar", design: "add topz as a sidecar", verdict: better}
  subject: the topz sidecar
  gain: by definition
  without: "~users (have no tool) > {app, worker-a, worker-b}"
  with: "users > {+topz (lists processes) > app, worker-a, worker-b}"

sharded-redis:
  claim: {lab: sharded-redis, experiment: lose-redis-2, control: "a fixed ring", design: "eject dead shards", verdict: a trade-off}
  subject: ejection of dead shards
  without: "{shop > twemproxy (fixed ring)} > redis-1, !redis-2 (dead), redis-3"
  with: "{shop > +twemproxy (ejects it)} > redis-1, !~redis-2 (dead), redis-3"

mysql-health:
  claim: {lab: mysql-health, experiment: locked-table, control: "a shallow check", design: "use a deep check", verdict: a trade-off}
  subject: a deep health check
  without: "{!health (uses no table and passes) > !mysql (locked table)}"
  with: "{+health (places an order and fails) > !mysql (locked table)}"

prometheus-adapter:
  claim: {lab: prometheus-adapter, experiment: frozen-redis, control: "no adapter", design: "add the exporter", verdict: a trade-off}
  subject: an exporter
  gain: by definition
  without: "prometheus (has no metrics) > {!~redis (frozen)}"
  with: "prometheus (alerts) > {+exporter (translates) > !redis (frozen)}"

session-tracking:
  claim: {lab: session-tracking, experiment: dead-replica, control: "modulo hashing", design: "use consistent hashing", verdict: better}
  subject: consistent hashing
  without: "balancer (hash modulo N) > !replica (most users move)"
  with: "+balancer (hash ring) > replica (most users stay)"
  price: To spread the users evenly, a ring needs many points for each replica.

ssl-termination:
  claim: {lab: ssl-termination, experiment: termination, control: "TLS up to the replicas", design: "end TLS before a cache", verdict: better}
  subject: TLS termination before a cache
  without: "users (encrypt) > !replica (get every lookup)"
  with: "+tls (decrypt) > cache (reads requests) > replica (get misses)"

hot-shard:
  claim: {lab: hot-shard, experiment: hot-key, control: "one machine per shard", design: "replicate the shard", verdict: better}
  subject: a replica of the hot shard
  without: "users > root > shard-a, shard-b, !shard-c (overloaded)"
  with: "users > root > shard-a, shard-b, +shard-c (share the load)"

faas-2fa:
  claim: {lab: faas-2fa, experiment: lost-responses, control: "no idempotency key", design: "make it idempotent", verdict: better}
  subject: an idempotency key
  without: "functions (retry) > !sms (sends it again) > phones"
  with: "+functions (retry with a key) > +sms (knows the key) > phones"
  price: The gateway has to store every key.

multi-worker:
  claim: {lab: multi-worker, experiment: reuse, control: "both in one container", design: "a container per stage", verdict: better}
  subject: a container for each stage
  without: "users (another team) > !worker (both stages) > !catalogue (often fails)"
  with: "users (another team) > +detect (first stage), +~tag (second stage)"

kafka-pubsub:
  claim: {lab: kafka-pubsub, experiment: dead-broker, control: "one replica of clicks", design: "replicate the clicks", verdict: a trade-off}
  subject: a replicated topic
  without: "clicks > kafka (one has died with the only copy)"
  with: "clicks > +kafka (one has died and others take over)"

image-pipeline:
  claim: {lab: image-pipeline, experiment: outage, control: "delete after 5 s", design: "delete after the join", verdict: a trade-off}
  subject: a strict barrier
  without: "blurred, !~counted-1 (down) > join (times out) > !finish (deletes early)"
  with: "blurred, !counted-1 (catches up) > +join (waits) > finish (deletes)"

reduce-sum:
  claim: {lab: reduce-sum, experiment: mean-of-means, control: "a plain mean of means", design: "weight the means", verdict: better}
  subject: weighted means
  without: "worker (average the means) > !coordinator (wrong mean)"
  with: "+worker (weight them by count) > coordinator (right mean)"
  price: Each partial result has to carry its count.

reduce-histogram:
  claim: {lab: reduce-histogram, experiment: tail, control: "mean of percentiles", design: "merge histograms", verdict: a trade-off}
  subject: histograms
  without: "worker (average percentiles) > !coordinator (wrong result)"
  with: "+worker (add up buckets) > coordinator (close estimate)"

model-serving:
  claim: {lab: model-serving, experiment: distant-servers, control: "one file per call", design: "batch the calls", verdict: better}
  subject: batching
  without: "users > !queue (one file per call) > model (far away)"
  with: "users > +queue (sends batches) > model (far away)"

version-skew:
  claim: {lab: version-skew, experiment: rolling-update, control: "rename on one replica", design: "accept both names", verdict: better}
  subject: a compatible version
  without: "app > balancer > orders-1 (old field name), !orders-2 (new field name)"
  with: "app > balancer > orders-1 (old field name), +orders-2 (both field names)"

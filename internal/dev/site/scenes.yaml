# What the web site plays for each lab. The type script in script.go explains the keys.
# A visitor has not read the lesson, so every text must stand alone. Right answers and measurements come from the lab.

https-sidecar:
  exercise: who-notices
  covered: true
  ask: >-
    An nginx sidecar terminates TLS for a service. It gets 65 requests per second from browsers, and 40 from scripts
    that skip certificate validation. Then its certificate expires. What percentage of all requests fail?
  replies:
    low: A browser that cannot verify the certificate sends no request at all, so all of its requests fail.
  cure: {step: rotate, change: The sidecar gets a new certificate. The service behind it is not touched.}

config-sidecar:
  exercise: app-dies
  ask: >-
    A sidecar runs in its own container, with its own files and limits. It shares the PID namespace of an application,
    so that it can send it signals. The application, which is process 1 of that namespace, is killed. What happens to
    the sidecar?
  cure:
    step: without-signals
    change: The sidecar now asks for a reload over HTTP, and shares no processes. Then the application is killed.

topz:
  exercise: the-limit
  covered: true
  ask: >-
    The sidecar topz lists an application's processes, like `top`. The container `app` has the CPU limit `cpus: 0.25`,
    and gets more work than it can do. What CPU usage does topz show for it, as a percentage of one core?
  explanation: >-
    A quarter, so it looks like a process with little to do. This is *CPU throttling*: the kernel lets it run for 25
    of every 100 ms. You recognize a throttled process by a usage that is close to its limit, not by a high one.

git-paas:
  exercise: bad-commit
  ask: >-
    A sidecar deploys each commit, then checks the live site, and rolls back after three errors within a second. A
    developer pushes a commit that breaks every page, and goes home. What do visitors see?
  cure:
    step: before-not-after
    change: The sidecar now tests each commit before visitors see it. Then a commit breaks some of the pages.

sharded-redis:
  exercise: failing-requests
  covered: true
  ask: >-
    A shop spreads its products evenly over three Redis shards, without failover. `redis-2` also has the bestseller,
    which alone gets 11% of all requests. Now `redis-2` dies. What percentage of the shop's requests fail?
  replies:
    low: The shard has a third of the keys, but one of them is the product that everyone wants.
    high: The other two shards keep working. Add the bestseller's 11% to about a third of the remaining requests.
  explanation: >-
    Hashing spreads keys evenly, but it cannot spread the load of a single hot key. So size your shards by requests,
    and put a hot key on several replicas or behind a cache.
  cure:
    step: eject
    change: The proxy now ejects a dead shard from its hash ring. Then `redis-2` dies again.

service-broker:
  exercise: without-a-second
  ask: >-
    An application reaches its database through a service broker, which runs health checks and can fail over. Here
    `mysql-1` is the only database, and it dies. The broker keeps running. What percentage of the application's
    requests fail?
  cure:
    step: failover
    change: The broker gets a replica to fail over to after five failed health checks. Then `mysql-1` is killed.

ten-percent-experiment:
  exercise: failing-part
  covered: true
  ask: >-
    In a canary release, a proxy sends 10% of the requests to a new version of a service. That version has an error
    rate of 20%. The stable version never fails. What percentage of all requests fail?
  cure:
    step: roll-it-back
    change: The proxy rolls back to the stable version, v1, for both groups of users, `schools` and `visitors`.

circuit-breaker:
  exercise: visitors
  ask: >-
    A shop's ten workers serve 15 buyers and 15 visitors per second. A buyer blocks a worker until the payment is
    done. Visitors pay nothing, and time out after two seconds. Now each payment takes four seconds. What percentage
    of the *visitors'* requests fail?
  cure:
    step: breaker
    change: The ambassador gets a circuit breaker, which stops calling a service that is too slow.

prometheus-adapter:
  exercise: who-is-down
  ask: >-
    An adapter exports the metrics of Redis. Prometheus sets `up` to 1 if its scrape of the adapter succeeds, and the
    adapter sets `redis_up` to 1 if Redis responds. The adapter has the shorter timeout. What does Prometheus show
    when Redis freezes?

log-normalizer:
  exercise: malformed-share
  covered: true
  ask: >-
    An adapter parses each log line into a structured record. Every request writes one line. One request in twenty
    also crashes, and adds an unstructured stack trace of four lines. What percentage of the log records are
    malformed?

mysql-health:
  exercise: who-notices
  ask: >-
    A job locks a shop's orders table, so that no request succeeds. Three health checks watch the database: one opens
    its port, one sends a ping, and an adapter places a test order, with a timeout. Which health checks report a
    problem?

replicated-service:
  exercise: while-it-starts
  ask: >-
    A load balancer spreads lookups evenly over three replicas, and only skips one that refuses connections. One
    replica restarts, and returns 503 for five seconds while it loads its data. What percentage of lookups fail while
    the replica loads?
  cure:
    step: probe
    change: The load balancer gets a *readiness probe*. Then the same replica is restarted.

caching-layer:
  exercise: emptied
  ask: >-
    A cache gets 200 lookups per second. The replicas behind it can handle 60 per second, and queue up to 150 more.
    What do users notice in the seconds after you flush the cache?
  omit: [c]
  choices:
    b: lookups take much longer, because they queue at the replicas
  explanation: >-
    In the first second, more than half of the lookups miss, which is about twice as many as the replicas can handle.
    Each response fills the cache for everyone, so the misses soon become fewer. But the queue that has built up has to
    be worked off first. A service with a cache depends on that cache.

session-tracking:
  exercise: by-remainder
  ask: >-
    Four replicas keep their users' sessions in memory. The load balancer picks a replica by the hash of a cookie,
    modulo the number of healthy replicas. One replica dies. What percentage of users lose their sessions?
  cure:
    step: ring
    change: The load balancer now uses *consistent hashing*. Then the same replica is killed.

rate-limiting:
  exercise: refused
  covered: true
  ask: >-
    A rate limiter gives each client a token bucket that holds 20 tokens and refills at 20 per second. Every request
    takes a token. The client `greedy` keeps sending 100 requests per second. What percentage of its requests does the
    rate limiter reject?
  cure:
    step: as-allowed
    change: The greedy client slows down to its rate limit.

ssl-termination:
  exercise: two-doors
  covered: true
  ask: >-
    Two nginx servers terminate TLS with the same certificate, but each generates its own session ticket key. A
    returning client reaches one of them at random, and presents the ticket from its last visit. What percentage of
    these TLS handshakes resume a session?
  cure:
    step: one-secret
    change: Both servers get the same session ticket key.

sharded-memcache:
  exercise: hit-rate
  covered: true
  ask: >-
    A cache uses three of its four servers as shards, each with room for 188 pages. Every page belongs to one shard.
    Users request 900 pages, all equally often. What is the hit rate of the sharded cache?
  cure: {step: fourth-shard, change: The proxy gets a fourth shard of the same size.}

sharding-proxy:
  exercise: moved-by-modulo
  ask: >-
    A proxy picks the shard for a key by the key's hash, modulo the number of shards. There are three shards, and you
    add a fourth. What percentage of the keys move to another shard?
  cure:
    step: make-it-consistent
    change: The proxy now uses *consistent hashing*. Then a fourth shard is added.

replicated-shards:
  exercise: one-replica-dies
  ask: >-
    Each shard of a cache has two replicas. The proxy's health check needs up to a second to notice that one is down.
    If a connection fails, the proxy retries on another replica. What do the users of `shard-b` get just after
    `shard-b-1` is killed?
  cure:
    step: a-third-replica
    change: Two replicas tolerate only one failure, so `shard-b` gets a third. Then two of them are killed.

hot-shard:
  exercise: who-fails
  covered: true
  ask: >-
    One of three shards has a hot key, so it gets half of the traffic: 65 requests per second. It can serve 50, and
    30% of those responses come after the client has timed out. What percentage of *all* requests fail because of the
    hot shard?
  cure: {step: cool-it, change: The hot shard gets a second replica.}

doc-search:
  exercise: slowest
  ask: >-
    A scatter/gather search sends the four words of a query to four leaves in parallel, and needs all four responses.
    A lookup takes 20 ms. Then one leaf slows down to 320 ms. What happens to the median query latency?
  cure:
    step: hedge
    change: "The root now sends *hedged requests*: if a leaf is slow, it also asks another one."

sharded-doc-search:
  exercise: stuck
  ask: >-
    Four leaves each search one shard of a text. The root returns what it has after 400 ms, and suspends a leaf that
    fails three times in a row. What do clients see when `leaf-2` freezes?
  cure:
    step: copies
    change: Each shard is now replicated on two leaves. Then another leaf is killed.

leaf-count:
  exercise: fifty
  covered: true
  ask: >-
    A query fans out to fifty leaves and waits for all of them. Each leaf is slow for 1% of its requests,
    independently of the others. What percentage of the queries are slow?
  cure:
    step: hedge
    change: "The root now cuts the tail latency with *hedged requests*: if a leaf is slow, it also asks another one."

faas-decorator:
  exercise: rare-is-cold
  covered: true
  ask: >-
    A FaaS host stops idle processes. The client `rare` calls a trivial function every two seconds, whose idle timeout
    is half a second. `shoppers` call a function that needs another service, twelve times per second. Whose function
    calls take longer?
  cure:
    step: keep-one-warm
    change: The host now keeps one process of the rarely called function warm.

faas-2fa:
  exercise: which-code
  covered: true
  ask: >-
    Each time it runs, a login function generates a random code, stores it under the user's name, and sends it by SMS.
    The message arrives, but the gateway's response is lost, so the function is retried. What do the two text messages
    contain?
  cure:
    step: The same loss, with an idempotency key
    change: The function now keeps its code, and sends an *idempotency key* that is the same in each attempt.

faas-signup:
  exercise: at-once-errors
  covered: true
  ask: >-
    A sign-up calls three services synchronously, without retries, and needs all of them. Their error rates are 50%,
    10% and 20%, and they fail independently. What percentage of the sign-ups fail?
  explanation: >-
    The probabilities of success multiply: 0.5 × 0.9 × 0.8 = 0.36, so about 64% fail, and each additional service
    makes that worse. An asynchronous sign-up only publishes an event. Its functions can retry a failed call, because
    nobody is waiting.

etcd-cluster:
  exercise: write-gap
  ask: >-
    The Raft leader of a three-member etcd cluster is killed. Each follower starts a leader election if it gets no
    heartbeat within its election timeout, which it picks at random between 3 and 6 s. For how many milliseconds can
    the cluster commit no write?

etcd-locks:
  exercise: ever-two
  ask: >-
    Three contenders share a vault through a distributed lock with a TTL. etcd never grants it to two at once. An
    owner stops as soon as it learns that its lock has expired, but any process can stall. Can an old lock owner still
    use the vault after the next one has begun?
  explanation: >-
    etcd knows who owns the lock. A contender only knows who owned it when it last asked. Here the owner was paused, as
    a long garbage collection would do it, until its lock had expired. It woke up, and went on where it had stopped.
  cure:
    step: fence-it
    change: Each new owner now gets a higher *fencing token*, and the vault rejects lower ones.

etcd-leases:
  exercise: cut-off
  ask: >-
    A network partition cuts the owner of a vault off from etcd. It stops by its own clock 2.5 s after its last lease
    renewal. The lease expires after 3 s, which etcd checks twice per second, and the next owner takes over. For how
    many milliseconds does nobody use the vault?
  cure:
    step: longer-lease
    change: >-
      The lease gets longer, to outlast a short outage. Then the owner is cut off for 3 s, and the lease runs down
      until the first renewal after that.

concurrent-updates:
  exercise: how-many-are-lost
  covered: true
  ask: >-
    Three replicas count votes without a lock: they read a counter from etcd, add one, and write it back. Twelve
    clients vote concurrently without a pause, and every update is acknowledged. What percentage of the updates are
    lost?
  cure:
    step: lose-nothing
    change: "The replicas now use *compare-and-swap*: they write only if the number has not changed since they read it."

video-thumbnailer:
  exercise: dead-worker
  ask: >-
    Workers take items from a work queue, each with a lease of six seconds. A new worker, called `me`, takes an item
    and crashes. The others have spare capacity. What happens to the crashed worker's item?

queue-autoscaling:
  exercise: after-the-rush
  ask: >-
    An autoscaler sizes a worker's slots by the arrival rate of the last ten seconds, and scales down slowly. For ten
    seconds, five orders arrive per second instead of one. When does the autoscaler provide the most slots?

multi-worker:
  exercise: in-vain
  covered: true
  ask: >-
    A worker passes each video through two stages, `detect` and then `tag`. `tag` fails 40% of the time, and the queue
    then retries the video from the start. How many times does `detect` run per 100 finished videos?

event-patterns:
  exercise: who-waits
  ask: >-
    Events pass through a copier, a filter and a splitter, which are connected only by Kafka topics. The splitter
    dies, and events keep coming. What do the two upstream stages do?
  cure:
    step: The stage comes back
    change: The splitter is restarted. Kafka has kept its events and its committed *offset*.

kafka-pubsub:
  exercise: no-leader
  ask: >-
    The Kafka topic `orders` has a replication factor of three. Brokers send a heartbeat every half second, and count
    as dead after five seconds of silence. The leader of some partitions dies. For how many seconds does an order wait
    for a new leader, at most?

signup-flow:
  exercise: letters-too-many
  covered: true
  ask: >-
    A mail service sends an email for every request, but 20% of its responses get lost. The mailer retries until it
    gets a response. What percentage of all emails are duplicates?
  explanation: >-
    About a fifth, like the lost responses: each of them causes exactly one extra email. None of the programs has a
    bug. Without a response, you can retry and risk a duplicate (*at-least-once delivery*), or give up and risk a lost
    email (*at-most-once*).
  cure: {step: once-each, change: The mailer now sends an *idempotency key* that is the same in each attempt.}

join-barrier:
  exercise: pile-up
  ask: >-
    A barrier holds each report until all four producers have delivered their part. Two reports are ordered per
    second. One producer freezes for ten seconds, and the others keep working. How many joins are then waiting at the
    barrier?

reduce-count:
  exercise: combiner
  covered: true
  ask: >-
    A map task reads 50,000 words, of which 3,100 are distinct, and writes a line for each: `the 1`, `the 1`. A
    *combiner* would add them up first, and write `the 3912`. The average line would grow from 7 to 10 bytes. By what
    factor would the map output shrink, in bytes?
  cure:
    step: combine
    change: The map tasks get a combiner.

reduce-sum:
  exercise: mean-of-means
  covered: true
  ask: >-
    The Bible's verses with *begat* average 14.7 words. Two parts hold 100 of them, with means of about 13 words.
    Eleven parts share the other 39, with means around 27. The means are averaged in pairs, without weights, until one
    is left. By roughly what percentage is it too high?

reduce-histogram:
  exercise: how-wide
  covered: true
  ask: >-
    A histogram counts verse lengths in buckets of 50 characters, starting at 0. The median is about 120, but the
    histogram only tells you its bucket. By what percentage does that bucket's upper bound exceed its lower bound?
  cure: {step: relative, change: The buckets now grow with the lengths that they count.}

image-pipeline:
  exercise: lane
  ask: >-
    A pipeline counts the cars in images. A sharder assigns each image to `counted-1` or `counted-2`, only by its
    name. What happens to new images after `counted-1` is killed?

alerting:
  exercise: average
  ask: >-
    A shop's only alert fires if its overall error rate exceeds 10%. One request in twenty is a payment. The payment
    service freezes, so every payment fails. How many alerts reach the pager within ten seconds?
  cure:
    step: by-service
    change: The alert rule now checks the error rate of each service. Then the payment service freezes.

tracing:
  exercise: cost
  covered: true
  ask: >-
    50 requests per second pass through five services, which create one span each. With *tail sampling*, a collector
    waits for each whole trace, and then keeps one in twenty. How many spans per second do the services send to the
    collector?
  cure:
    step: head
    change: With *head sampling*, the first service traces only a random 2% of the requests. That has a price.

model-serving:
  exercise: one-by-one
  covered: true
  ask: >-
    A queue sends files to two model servers, one file per call and one call at a time. Users send four files per
    second. Then the servers move far away, so that each call takes a second. How many files per second do the model
    servers classify?
  cure:
    step: batch
    change: A call now carries a *batch* of all files that wait. Then the servers move just as far away.

retrieval:
  exercise: found
  ask: >-
    A vector index of the Bible has three shards, without replicas. Users search for a verse that they half remember,
    and nearly all of them find it. Then the shard `index-2` dies. What percentage of users still find their verse?
  explanation: >-
    A third of the verses cannot be found, and their users get five other passages instead. Nothing in an answer shows
    it: the passages are real, and similar to the question. A language model that reads them would write a fluent
    answer from the wrong passages.
  cure:
    step: copies
    change: Each shard is now replicated on two index servers. Then one server is killed.

retry-storm:
  exercise: multiplied
  ask: >-
    Users send 8 requests per second through `gateway`, `shop` and `stock` to a database. Each of the three makes up
    to three attempts per call. The database becomes so slow that every query times out. How many queries per second
    does the database get?
  cure:
    step: budget
    change: >-
      A *retry storm* goes on even when the database is fast again. So the services get a *retry budget*, which lets
      them retry only a small fraction of their calls.

thundering-herd:
  exercise: herd
  ask: >-
    A web server freezes for 20 seconds, while 10 new users arrive per second. Each reloads twice, two seconds apart,
    and then gives up. Abandoned requests stay in the queue. How many requests are waiting when the server is back?
  cure:
    step: short-queue
    change: "The server now *sheds load*: it has a short queue, and rejects what does not fit. Then it freezes."

deadlines:
  exercise: overload
  ask: >-
    A database executes 20 queries per second, first in, first out, and cancels none. Users begin to send 30 requests
    per second, with a timeout of two seconds. After ten seconds of overload, how many requests per second succeed?
  cure:
    step: pass-on
    change: With *deadline propagation*, each call tells the database how long its user will wait.

optional-dependency:
  exercise: slow
  ask: >-
    Each of a shop's ten workers waits up to two seconds for optional recommendations, and then sends the page without
    them. 20 users per second queue for a worker, and time out after three seconds. What percentage of requests fail
    if recommendations take four seconds?
  cure:
    step: bulkhead
    change: "The shop gets a *bulkhead*: only some of its workers may wait for recommendations at the same time."

version-skew:
  exercise: half
  covered: true
  ask: >-
    A rolling update has reached one of two replicas. The new version renames the field `zip` to `postcode`. All users
    have the old app, which needs `zip` in every request. What percentage of the old app's requests fail?
  cure:
    step: first-replica
    change: "The new version is now *backward compatible*: it reads and writes both field names."

# What the web site plays for each lab. The type script in script.go explains the keys.
# A visitor has not read the lesson, so every text must stand alone. Right answers and measurements come from the lab.

https-sidecar:
  exercise: who-notices
  covered: true
  ask: >-
    A service has an nginx sidecar for HTTPS. It gets 65 requests per second from browsers, and 40 from scripts that
    work like `curl --insecure`. Then its certificate expires. What percentage of all requests fails?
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
    The sidecar topz lists an application's processes, like the program top. The container `app` has the setting
    `cpus: 0.25`, and gets more work than it can do. What percentage of a processor does topz show for its process?
  explanation: >-
    A quarter, so it looks like a process with little to do, and less busy than `worker-b`. The kernel lets it run for
    25 of every 100 ms, and pauses it for the other 75. You recognize a process at its limit by a figure that is close
    to the limit, not by a high one.

git-paas:
  exercise: bad-commit
  ask: >-
    A sidecar deploys each commit, requests a page from the site, and rejects the commit after three errors within a
    second. A developer pushes a commit in which every page fails, and goes home. What do visitors see?
  cure:
    step: before-not-after
    change: The sidecar now tests each commit before visitors see it. Then a commit breaks some of the pages.

sharded-redis:
  exercise: failing-requests
  covered: true
  ask: >-
    A shop keeps its products on three Redis shards, and `redis-2` holds a third of them, including the
    bestseller. Now `redis-2` dies. What percentage of the shop's requests fails?
  replies:
    low: The shard has a third of the keys, but one of them is the product that everyone wants.
  explanation: >-
    Hashing spreads keys evenly, but it cannot spread the load of a single hot key. So size your shards by requests,
    and put a hot key on several replicas or behind a cache.
  cure: {step: eject, change: The proxy now removes a dead shard from its ring. Then `redis-2` dies again.}

service-broker:
  exercise: without-a-second
  ask: >-
    An application reaches its database through a broker, which watches the database and can switch to another one.
    Here there is only `mysql-1`, and it dies. The broker keeps running. What percentage of the requests fails?
  cure:
    step: failover
    change: The broker gets a second database, which is a replica of the first. Then `mysql-1` is killed.

ten-percent-experiment:
  exercise: failing-part
  covered: true
  ask: >-
    A proxy sends a tenth of the requests to a new version of a service. That version has a bug: one of its responses
    in five is an error. The stable version never fails. What percentage of all requests fails?
  cure: {step: roll-it-back, change: The proxy gets a configuration without the experiment. No service is restarted.}

circuit-breaker:
  exercise: visitors
  ask: >-
    A shop with ten workers gets 15 buyers and 15 visitors per second. Visitors need no payment, and wait for up to two
    seconds. The payment service becomes four seconds slower. What percentage of the *visitors'* requests fails?
  cure:
    step: breaker
    change: The ambassador gets a circuit breaker, which stops calling a service that is too slow.

prometheus-adapter:
  exercise: who-is-down
  ask: >-
    An adapter turns the figures of Redis into metrics. Prometheus sets `up` to 1 if the adapter answers, and the
    adapter sets `redis_up` to 1 if Redis does. The adapter has the shorter timeout. Redis freezes, with its port open.
    What does Prometheus show?

log-normalizer:
  exercise: malformed-share
  covered: true
  ask: >-
    An adapter turns each line of a log into a record. Every request writes one line. One request in twenty also
    crashes, and writes a stack trace of four lines without any format. What percentage of the records is malformed?

mysql-health:
  exercise: who-notices
  ask: >-
    A job locks a shop's table of orders, so that no request succeeds. Three health checks watch the database: one
    opens its port, one sends a ping, and an adapter places a test order, with a timeout. Which of them report a
    problem?

replicated-service:
  exercise: while-it-starts
  ask: >-
    A load balancer spreads lookups over three replicas, and skips one that refuses connections. One replica is
    restarted, and responds with 503 for the five seconds in which it loads its dictionary. What percentage of the
    lookups fails while it loads?
  cure: {step: probe, change: The balancer now asks each replica whether it is ready. Then the same one is restarted.}

caching-layer:
  exercise: emptied
  ask: >-
    A cache gets 200 lookups per second. The replicas behind it can handle 60 per second, and up to 150 more can wait
    there. You empty the cache. What do readers notice in the next seconds?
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
    Four replicas keep their readers' sessions in memory. The balancer chooses a replica by the hash of a cookie,
    modulo the number of replicas that are up. One replica dies. What percentage of the readers loses its session?
  cure:
    step: ring
    change: The balancer now uses *consistent hashing*. Then the same replica is killed.

rate-limiting:
  exercise: refused
  covered: true
  ask: >-
    Each client has a bucket of 20 tokens, which a limiter refills with 20 per second. Every request takes a token.
    The client `greedy` keeps sending 100 requests per second. What percentage of them is rejected?
  cure: {step: as-allowed, change: The greedy client slows down to the rate that it is allowed.}

ssl-termination:
  exercise: two-doors
  covered: true
  ask: >-
    Two nginx servers have the same configuration and certificate, and no key for tickets is configured. A returning
    client reaches one of them at random, and presents the TLS session ticket from its last visit. What percentage of
    these handshakes resumes a session?
  cure: {step: one-secret, change: Both servers get the same key for their tickets.}

sharded-memcache:
  exercise: hit-rate
  covered: true
  ask: >-
    A cache uses three of its four servers as shards, each with room for 188 pages. Every page belongs to one shard.
    Readers request 900 pages, all equally often. What percentage of their requests does the cache answer?
  cure: {step: fourth-shard, change: The proxy gets a fourth shard of the same size.}

sharding-proxy:
  exercise: moved-by-modulo
  ask: >-
    A proxy finds the shard of a page by the page's hash, modulo the number of shards. There are three shards, and you
    add a fourth. What percentage of the pages moves to another shard?
  cure:
    step: make-it-consistent
    change: The proxy now uses *consistent hashing* for all readers. Then a fourth shard is added.

replicated-shards:
  exercise: one-replica-dies
  ask: >-
    Each shard of a cache has two replicas. The proxy in front of them needs up to a second to notice that one is down.
    If a connection fails, it retries on another replica. `shard-b-1` is killed. What do the readers of this shard's
    pages get in the next few seconds?
  cure:
    step: a-third-replica
    change: Two replicas survive only one death, so `shard-b` gets a third. Then two of them are killed.

hot-shard:
  exercise: who-fails
  covered: true
  ask: >-
    One of three shards has the most popular page, so it gets half of the readers: 65 requests per second. It can serve
    50, and three in ten of those are ready only after their reader has given up. What percentage of *all* readers gets
    no page?
  cure: {step: cool-it, change: The hot shard gets a second replica.}

doc-search:
  exercise: slowest
  ask: >-
    A search sends the four words of a query to four leaves at the same time, and combines their answers. A lookup
    takes 20 ms. Then one leaf slows down to 320 ms. What happens to the median latency of the queries?
  cure: {step: hedge, change: "The root now *hedges*: if a leaf takes long, it asks another one as well."}

sharded-doc-search:
  exercise: stuck
  ask: >-
    Four leaves each search a quarter of a text, and a root waits for them for up to 400 ms. It suspends a leaf that
    fails three times in a row. `leaf-2` freezes: it accepts connections, and never answers. What do clients see?
  cure: {step: copies, change: Each part of the text is now on two leaves. Then another leaf is killed.}

leaf-count:
  exercise: fifty
  covered: true
  ask: >-
    A query goes to fifty leaves, and waits for all of them. Each leaf is slow once in a hundred answers, independently
    of the others. What percentage of the queries is slow?
  cure: {step: hedge, change: "The root now *hedges*: it does not wait long for a leaf before it asks another one."}

faas-decorator:
  exercise: rare-is-cold
  covered: true
  ask: >-
    A host runs functions, and stops processes that have no work. The client `rare` calls a trivial function every two
    seconds, whose process may be idle for half a second. `shoppers` call one that needs another service, twelve times
    per second. Whose requests take longer?
  cure:
    step: keep-one-warm
    change: The host now keeps one process of the rarely called function running.

faas-2fa:
  exercise: which-code
  covered: true
  ask: >-
    For each login, a function generates a code, stores it under the user's name, and sends it by SMS. One message
    arrives, but the gateway's response is lost, so the function runs again. What do the two messages contain?
  cure:
    step: The same loss, with an idempotency key
    change: The function now keeps its code, and sends an *idempotency key* that is the same in each attempt.

faas-signup:
  exercise: at-once-errors
  covered: true
  ask: >-
    A sign-up calls three services, one after another, while the user waits. The first fails every second request, the
    second one in ten, and the third one in five. What percentage of these sign-ups fails?
  explanation: >-
    The probabilities of success multiply: 0.5 × 0.9 × 0.8 = 0.36, so 64 % fail, and each additional service makes that
    worse. The lab's other users only send an event. Their functions can retry a call that fails, because nobody is
    waiting.

etcd-cluster:
  exercise: write-gap
  ask: >-
    An etcd cluster has three members, and its leader is killed. A follower starts an election if it hears no heartbeat
    during its timeout, which each picks at random between 3 and 6 s. For how many milliseconds can nobody write?

etcd-locks:
  exercise: ever-two
  ask: >-
    Three contenders share a vault through a lock that expires. etcd never grants it to two of them, and an owner stops
    as soon as it learns that its lock has expired. Can it still use the vault after the next owner has begun?
  explanation: >-
    etcd knows who owns the lock. A contender only knows who owned it when it last asked. Here the owner was paused, as
    a long garbage collection would do it, until its lock had expired. It woke up, and went on where it had stopped.
  cure:
    step: fence-it
    change: Each owner now gets a higher number, a *fencing token*, and the vault remembers the highest that it has seen.

etcd-leases:
  exercise: cut-off
  ask: >-
    The owner of a vault is cut off from etcd, but can still reach the vault. Its lease expires 3 s after its last
    renewal, and it stops by its own clock after 2.5 s. For how many milliseconds does nobody use the vault?
  cure:
    step: longer-lease
    change: A short outage should not change the owner, so the lease gets longer. Then the owner is cut off for 3 s.

concurrent-updates:
  exercise: how-many-are-lost
  covered: true
  ask: >-
    Three replicas count votes: they read a number from etcd, add one, and write it back. Twelve clients vote for the
    same candidate without a pause, and every vote is acknowledged. What percentage of these votes is lost?
  cure:
    step: lose-nothing
    change: "The replicas now use *compare-and-swap*: they write only if the number has not changed since they read it."

video-thumbnailer:
  exercise: dead-worker
  ask: >-
    Workers take items from a queue, each with a lease of six seconds. A new one, called `me`, takes an item and dies
    without a word. The other workers have time to spare. What happens to the item?

queue-autoscaling:
  exercise: after-the-rush
  ask: >-
    Once per second, a scaler fits the number of a worker's slots to the orders of the last ten seconds, and is slow to
    remove slots. For ten seconds, five orders arrive per second instead of one. When does the worker have the most
    slots?

multi-worker:
  exercise: in-vain
  covered: true
  ask: >-
    A worker passes each film through two stages, `detect` and then `tag`. `tag` fails two times in five, and the queue
    then hands the film out again. How many times does `detect` run for a hundred finished films?

event-patterns:
  exercise: who-waits
  ask: >-
    Events pass through a copier, a filter and a splitter, with a Kafka topic between each two. The splitter dies, and
    events keep coming. What do the two stages before it do?
  cure:
    step: The stage comes back
    change: The splitter is started again. Kafka has kept its events, and the position up to which it had read.

kafka-pubsub:
  exercise: no-leader
  ask: >-
    Kafka keeps three copies of the topic `orders`, and one of `clicks`. Brokers send a heartbeat every half second, and
    count as dead after five seconds of silence. A broker that leads partitions of both dies. For how many seconds does
    an order have to wait at most?
  cure: {step: three-copies, change: "The topic `clicks`, which had one copy, gets three. Then a broker is killed."}

signup-flow:
  exercise: letters-too-many
  covered: true
  ask: >-
    A mail service sends every letter that it is asked for, but one in five of its responses gets lost. The mailer
    repeats a request until it gets a response. What percentage of all letters are duplicates?
  explanation: >-
    A fifth, like the lost responses: each of them causes exactly one extra letter. None of the programs has a bug.
    Without a response, you can repeat the request and risk a second letter, or not repeat it and risk that there is
    none.
  cure: {step: once-each, change: The mailer now sends an *idempotency key* that is the same in each attempt.}

join-barrier:
  exercise: pile-up
  ask: >-
    A barrier joins the four parts of each report, which come from four producers. Two reports are ordered per second.
    One producer freezes for ten seconds, and the others keep working. How many joins are waiting after that time?

reduce-count:
  exercise: combiner
  covered: true
  ask: >-
    A map step reads 50,000 words, of which 3,100 are different, and writes a line for each: `the 1`, `the 1`, `the 1`.
    With a *combiner*, it would add them up first, and write `the 3912`. How many times fewer bytes would it write?
  cure: {step: combine, change: The map steps get a combiner.}

reduce-sum:
  exercise: mean-of-means
  covered: true
  ask: >-
    Verses with the word *begat* have 14.7 words on average, and most are in a few long family trees. A job cuts the
    Bible into sixteen equal parts, and merges their results by taking the mean of two means. By what percentage is its
    result too high?

reduce-histogram:
  exercise: how-wide
  covered: true
  ask: >-
    A histogram counts the lengths of verses in buckets of 50 characters, starting at 0. The median is about 120, but
    the histogram shows only a range for it. By what percentage is the upper end of that range above its lower end?
  cure: {step: relative, change: The buckets now grow with the lengths that they count.}

image-pipeline:
  exercise: lane
  ask: >-
    A pipeline counts the cars in pictures. The name of a picture decides whether `counted-1` or `counted-2` does that.
    `counted-1` is killed. What happens to new pictures?

alerting:
  exercise: average
  ask: >-
    A shop's pager rings if more than 10 % of all responses are errors. One request in twenty is a payment. The payment
    service freezes, so every payment fails. How many alerts arrive within ten seconds?
  cure: {step: by-service, change: The rule now looks at each service on its own. Then the payment service freezes.}

tracing:
  exercise: cost
  covered: true
  ask: >-
    50 requests per second pass through five services, which create one span each. A collector stores only the traces
    that are slow or have failed, and a few others: one in twenty. How many spans per second do the services send to it?
  cure:
    step: head
    change: With *head sampling*, the first service chooses a few requests at random. That misses most slow ones.

model-serving:
  exercise: one-by-one
  covered: true
  ask: >-
    A queue sends files to two model servers, one file per call. A server gets its next call when it has responded.
    Users send four files per second. Then the servers move far away, so that each call takes a second. How many files
    per second are classified?
  cure:
    step: batch
    change: A call now carries a *batch* of all files that wait. Then the servers move just as far away.

retrieval:
  exercise: found
  ask: >-
    Three index servers each hold a third of the Bible. Users search for a verse that they half remember, and nearly
    all of them find it. Then `index-2` dies. What percentage of the users still finds their verse?
  explanation: >-
    A third of the verses cannot be found, and their users get five other passages instead. Nothing in an answer shows
    it: the passages are real, and similar to the question. A language model that reads them would write a fluent
    answer from the wrong passages.
  cure: {step: copies, change: Each verse is now on two index servers. Then one of them is killed.}

retry-storm:
  exercise: multiplied
  ask: >-
    Users send 8 requests per second through `gateway`, `shop` and `stock` to a database. Each of the three tries a
    call up to three times. The database becomes so slow that every query times out. How many queries per second does
    it get?
  cure:
    step: budget
    change: >-
      Such a storm goes on even when the database is fast again. So the services get a *retry budget*, which lets them
      repeat only a small part of their calls.

thundering-herd:
  exercise: herd
  ask: >-
    A web server freezes for 20 seconds, while 10 new users per second want a page. Each waits for two seconds, reloads
    the page twice, and then gives up. How many requests wait for the server when it is back?
  cure: {step: short-queue, change: "The server now has a short queue, and rejects what does not fit. Then it freezes."}

deadlines:
  exercise: overload
  ask: >-
    A database executes 20 queries per second, in the order of their arrival. Users begin to send 30 requests per
    second, and each waits for two seconds. Ten seconds later, how many requests per second succeed?
  cure:
    step: pass-on
    change: Each call now carries a *deadline*, so the database knows how long its user will wait.

optional-dependency:
  exercise: slow
  ask: >-
    A shop with ten workers waits two seconds for its optional recommendations, and then sends the page without them.
    20 users per second each wait for three seconds. The recommendations become four seconds slower. What percentage of
    the users gets no page?
  cure:
    step: bulkhead
    change: "The shop gets a *bulkhead*: only some of its workers may wait for recommendations at the same time."

version-skew:
  exercise: half
  covered: true
  ask: >-
    A rolling update has reached one of two replicas. The new version calls the field `zip` of an order `postcode`. All
    users have the old app, which reads and stores orders with a `zip`. What percentage of its requests fails?
  cure:
    step: first-replica
    change: The new version now reads and writes both names of the field.

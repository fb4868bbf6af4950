one-replica-dies:
  answer: b
  misconceptions:
    a: That assumes that only the health check protects users. The proxy also learns something when a connection fails, and it still has the request.
    c: The hash selects the shard, whatever its health is. The proxy only has a choice among that shard's replicas.
    d: The other replica was not an idle spare. It has served half of the shard's requests all along.
  explanation: |
    If the first replica does not accept the connection, or closes it without a response, HAProxy tries the other one. After two failed checks, it stops using
    the dead replica. The other replica's cache is warm: the two have shared the shard's requests, so both have seen all of its pages. This is also the price
    of a replica: the same pages are in memory twice.

a-whole-shard:
  solution: {number: 33}
  wrong_numbers: [0, 25, 100, "<28"]
  misconceptions:
    low: Four replicas are still healthy, but they belong to other shards. The hash does not look at health.
    high: A request needs only the shard of its own page. The other shards do not depend on the dead one.
  explanation: |
    About a third, which is the shard's fraction of the keys. Replicas make this unlikely. Suppose a machine is down for one hour in a hundred. A shard with
    one machine is down just as often, and with three such shards, something is missing for nearly three hours in a hundred. If a shard has two machines that
    fail independently, both are down for only one hour in ten thousand. Sharding makes a service more fragile, and replicating the shards makes up for that.

cost-of-a-restart:
  solution: {number: 10}
  wrong_numbers: [0, 17]
  misconceptions:
    low: A graceful restart saves the requests, but not the cache. Each page of that replica has to come from the store once.
    high: >-
      Only one of the replicas is cold, and not for long: each miss turns later requests for that page into hits.
  explanation: |
    It starts at a sixth (half of a third). After four seconds it is down to about a third of that, because 25 requests per second have brought back
    two thirds of the 100 pages. On average, about 10% are misses, and a measurement of four seconds can be a few percentage points off. These users
    waited 25 ms longer, and the store had to handle 15 requests per second that it normally does not get. So do not restart too fast: if you restart
    each replica as soon as the previous one is ready, you get no errors, but soon six cold caches.

a-third-replica:
  solution:
    about: The shard gets a third replica, so that one is left when two die.
    edits: [{file: compose.yaml, old: "shard-b: *shard", new: "shard-b: {<<: *shard, scale: 3}"}]
  wrong:
    - about: a third replica for every shard
      edits: [{file: compose.yaml, old: "scale: 2", new: "scale: 3"}]
      fails: shard-a still has two
    - about: more replicas than it takes
      edits: [{file: compose.yaml, old: "shard-b: *shard", new: "shard-b: {<<: *shard, scale: 4}"}]
      fails: and no more
    - about: the root sends the pages of shard-b elsewhere
      edits: [{file: haproxy.cfg, old: use_backend shard-b, new: use_backend shard-a}]
      fails: as many replicas as it needs
  explanation: |
    `shard-b: {<<: *shard, scale: 3}`. Each shard can have as many replicas as it needs, depending on its load and on how bad it would be to lose it. No other
    part of the lab has to know. While one of three replicas restarts, two are left, so even a failure during that minute does no harm. That is why the rule
    is N+2 if you need N replicas.

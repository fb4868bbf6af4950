# The incidents of this lab. Reading on spoils them.
version: 1
changes:
  - node: root
    text: Give up connecting sooner
    edits:
      - {file: haproxy.cfg, old: "timeout connect 2s", new: "timeout connect 500ms"}
  - node: root
    text: Look up names more often
    edits:
      - {file: haproxy.cfg, old: "hold valid 10s", new: "hold valid 1s"}
  - node: shard-b
    text: Use less space for pages in all shards
    edits:
      - {file: shard.conf, old: "max_size=32m", new: "max_size=24m"}
proofs:
  - alert: readers do not get the page that they ask for
    command:
      node: client
      run: [/ddsctl, node, fetch, --timeout, 3s, "http://root:8080/page/item-5"]
      match: '^store .*item-5'
cases:
  - seed: 42
    level: medium
    points: 8
    prepare: &warm
      - until: share{workload=readers,by=HIT} > 90%
    fault: [isolate, store]
    decoy: [restart, shard-b]
    alike: [shard-b store cut]
    cause: >-
      The store was cut off from the network, which the warm caches hid. Then the replicas of shard-b restarted with empty caches.
      They passed the root's health checks, but could not fetch a single page, so a third of the requests failed.
    sign:
      text: All nodes are ready. The replicas of shard-b have only misses, and nothing that they send to the store gets a response.
      expect: ["errors{from=root,to=shard-b} > 60%", "errors{from=shard-b,to=store} > 80%", "nodes_ready{node=store} == 1"]
  - seed: 47
    level: medium
    prepare: *warm
    fault: [delay, shard-a->root, --delay, 350ms]
    cause: >-
      Packets from both replicas of shard-a to the root took 350 ms. That was fast enough for the health checks, and too slow for the users.
      A second replica does not help if both share the same slow path.
    sign:
      text: Almost all requests are hits, and none fails. Compare the latency on the six links from the root.
      expect: ["p50{from=root,to=shard-a-1} > 250ms", "p50{from=root,to=shard-a-2} > 250ms", "errors{from=root,to=shard-a} < 20%"]
  - seed: 52
    level: hard
    prepare: *warm
    fault: [cut, shard-c-2->store]
    decoy: [restart, shard-c-2]
    cause: >-
      No packet from shard-c-2 reached the store, which mattered as soon as the replica restarted with an empty cache. It passed the root's
      health checks, so it kept getting requests. They hung, although the other replica of the shard had their pages.
    sign:
      text: One replica is ready, but serves no page, and its own requests get no response. The other replicas can still fetch a new page.
      expect: ["errors{from=root,to=shard-c-2} > 60%", "errors{from=shard-c-2,to=store} > 80%", "errors{from=root,to=shard-c-1} < 30%"]
    remedy:
      text: Take the replica out, because the other one has the same pages. `ddsctl lab scale` removes the replicas with the highest numbers.
      run: [[lab, scale, shard-c=1]]
  - seed: 57
    level: easy
    prepare: *warm
    fault: [pause, shard-a-1]
    cause: >-
      shard-a-1 was frozen. Its kernel still accepted connections, which is all that the root's health check tests, so it kept getting half
      of its shard's requests. They waited until they timed out.
    sign:
      text: The root considers all six replicas up, but one of them uses no CPU time and answers nothing.
      expect: ["errors{from=root,to=shard-a-1} > 50%", "nodes_ready{node=shard-a-1} == 0"]
    remedy:
      text: Restart the replica with `ddsctl lab restart`. The other one serves the shard in the meantime.
      run: [[lab, restart, shard-a-1]]

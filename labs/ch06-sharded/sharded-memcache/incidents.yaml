# The incidents of this lab. Reading on spoils them.
version: 1
changes:
  - node: twemproxy
    text: Wait longer for a shard
    edits:
      - {file: twemproxy.yml, old: "timeout: 80", new: "timeout: 100"}
  - node: cache-1
    text: Lower the memory limit of all shards
    edits:
      - {file: compose.yaml, old: "mem_limit: 64m", new: "mem_limit: 48m"}
  - node: store
    text: Check the permissions for each page
    edits:
      - {file: compose.yaml, old: "--latency, 25ms", new: "--latency, 30ms"}
proofs:
  - alert: readers do not get the page that they ask for
    command:
      node: client
      run: [/ddsctl, node, fetch, --timeout, 3s, "http://app:8080/page/item-5"]
      match: 'item-5'
cases:
  - seed: 40
    level: medium
    prepare:
      - traffic: {workload: readers, rate: 60} # the store can serve all of these, so only the cut link hurts
    fault: [cut, app->twemproxy]
    alike: [twemproxy cut]
    cause: >-
      No packet from app reached twemproxy. Every lookup waited for its timeout before app fetched the page from the store. All shards
      are behind that one proxy, so the store got all 60 requests per second. At more than 100, it would have been overloaded too.
    sign:
      text: twemproxy is ready, but app's lookups get no response, and the shards have nothing to do.
      expect: ["errors{from=app,to=twemproxy} > 80%", "nodes_ready{node=twemproxy} == 1"]
  - seed: 45
    level: easy
    prepare: &calm
      - traffic: {workload: readers, rate: 40}
    fault: [kill, store]
    cause: >-
      The store had crashed. The shards kept serving the pages that they held, but they have space for only 63% of all pages.
      Every miss failed.
    sign:
      text: Hits succeed and misses fail. One node is down, and it is not a shard.
      expect: ["nodes_down{node=store} == 1"]
    remedy:
      text: Start the store again with `ddsctl lab restart`.
      run: [[lab, restart, store]]
  - seed: 50
    level: medium
    points: 8
    prepare: *calm
    fault: [dns, app, --fail, servfail]
    decoy: [restart, store]
    cause: >-
      The name server of app answered every lookup with an error. That did no harm as long as app reused its open connections.
      Then the store restarted, app could not find its address to reconnect, and every miss failed.
    sign:
      text: Misses fail, although the store is ready and gets no requests. The log of app shows the step before the connection that fails.
      run: [lab, logs, app, --since, 10s]
      prints: 'no response from store: .*name resolution'
      expect: ["nodes_ready{node=store} == 1"]
  - seed: 55
    level: medium
    points: 8
    prepare: *calm
    fault: [loss, store->app, --probability, 55%]
    decoy: [reset, twemproxy->cache-2]
    alike: [app store slow]
    cause: >-
      More than half of the packets from the store to app were lost, so many misses waited for TCP to send them again.
      twemproxy could not connect to cache-2 either. That only turned hits into misses, which cost 30 ms if the link to the store is healthy.
    sign:
      text: A lookup that fails in the cache costs almost no time. Compare the requests to the store; some take the usual 30 ms, and others many times as long.
      expect:
        - p90{from=app,to=store} > 300ms
        - errors{from=app,to=store} < 60%
        - nodes_ready{node=store} == 1
        - errors{from=app,to=twemproxy} < 60% # without its whole cache, the store would be slow too

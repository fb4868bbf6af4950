version: 1
title: A sharded cache with memcached
chapter: 6
pattern: sharded service
section: "Hands On: Deploying an Ambassador and Memcache for a Sharded Cache"
terms: [caching, sharding, cache-aside, hit rate, working set, eviction, ejection, invalidation, TTL, memcached, twemproxy]
summary: A service caches its pages in three small memcached shards. Predict the hit rate, lose a shard, and invalidate the pages that an edit has made stale.

services:
  twemproxy: {kind: twemproxy, role: proxy, ready: [{tcp: 22121, within: 30s}], stats: {port: 22222}}
  cache-1: &shard {kind: memcached, role: shard, max_replicas: 1, ready: [{tcp: 11211}]}
  cache-2: *shard
  cache-3: *shard
  cache-4: *shard
  store: {kind: store, role: store, ready: [{http: {port: 8080, path: /readyz}}], stats: {reader: prometheus, port: 8080}}
  app: {kind: cache-aside, role: application, ready: [{http: {port: 8080, path: /page/page-0}}], stats: {reader: prometheus, port: 8080}}

links:
  - {from: host, to: app, port: 8080, label: your browser}
  - {from: client, to: app, port: 8080, label: users}
  - {from: app, to: twemproxy, port: 22121, label: cache lookups}
  - {from: app, to: store, port: 8080, label: misses and edits}
  - {from: twemproxy, to: cache-1, port: 11211}
  - {from: twemproxy, to: cache-2, port: 11211}
  - {from: twemproxy, to: cache-3, port: 11211}
  - {from: twemproxy, to: cache-4, port: 11211}

workloads:
  # 900 pages, all equally popular.
  - name: readers
    target: http://app:8080/page/{key}
    arrival: {process: poisson, rate: 120}
    timeout: 3s
    keys: {distribution: uniform, count: 900, prefix: page-}
    answered_by: X-Cache
  # Each editor reads a page, saves a new text, and reads the page again. That last request fails if the page is stale.
  - name: editors
    manual: true
    target: http://app:8080
    arrival: {process: constant, rate: 9}
    timeout: 3s
    keys: {distribution: sequential, count: 900, prefix: page-}
    steps:
      - {path: "/page/{key}"}
      - {path: "/page/{key}", method: PUT, body: "edition {uuid}"}
      - {path: "/page/{key}", expect_body: "edition {uuid}"}

urls:
  - {service: app, port: 8080, scheme: http, path: /page/page-7, label: a page}

experiments:
  - name: same-memory
    label: request 900 pages
    about: each of the three caches has room for 188 of them
    condition: "Both have the same memory: three caches, each for 188 of the 900 pages."
    view: lookups
    steps:
      - traffic: {workload: readers, rate: 100} # the store can handle this at any hit rate
    lasts: true
    settle: 10s # until the pages of the previous design are evicted
    window: 5s
    figure: requests that miss the cache
    value: share{workload=readers,by=MISS}
    price:
      figure: hot page load on one cache
      command: # it requests one page 150 times, and prints the busiest cache's share of those lookups
        node: cache-1
        run:
          - bash
          - -c
          - |
            visit() { printf 'GET /page/hot HTTP/1.0\r\n\r\n' >&0; read -rd '' _; } <>/dev/tcp/app/8080
            lookups() { printf 'watch fetchers\r\n' >&0; timeout 4 cat | grep -c 'key=\S*hot '; } <>/dev/tcp/$1/11211
            { sleep 0.3; for _ in {1..150}; do visit; done; } >/dev/null &
            for cache in cache-{1..3}; do lookups $cache & done | awk '{ all += $1 } $1 > most { most = $1 } END { print most / all }'
        timeout: 20s
      unit: "%"
      noise: 0.15
      worth: One shard gets all requests for a popular page. Shard if you run out of memory, and replicate if you run out of throughput.
    designs:
      - {label: three replicas, variant: replicas}
      - label: use them as shards
        should: help
        costs: more
        why: Each page belongs to one shard, so the three caches hold different pages.
  - name: small-cache
    label: outgrow the shards
    about: users request 900 pages, but three shards hold only 564
    condition: Users request 900 pages, and each shard has room for 188.
    view: lookups
    steps:
      - traffic: {workload: readers, rate: 200} # fills a new shard sooner, and the store can still handle the misses
    lasts: true
    settle: 8s # until a new shard is full
    window: 5s
    figure: requests that miss the cache
    value: share{workload=readers,by=MISS}
    price_in_words: One more machine, and a third more memory.
    designs:
      - label: three shards
      - label: add a fourth shard
        variant: four
        should: help
        why: Each shard holds different pages, so four have room for 752 of the 900.

try:
  - label: kill a shard
    run: ddsctl fault inject kill cache-2
    about: watch the load on the store
  - label: eject dead shards
    variant: eject
  - label: lose the whole cache
    run: ddsctl fault inject pause twemproxy
    about: the store gets 120 requests per second, and can handle 100

variants:
  replicas:
    about: the proxy picks any of the three caches for each request, as it would with replicas
    files: {twemproxy.yml: twemproxy-replicas.yml}
  four:
    about: the proxy also uses a fourth shard
    files: {twemproxy.yml: twemproxy-four.yml}
  eject:
    about: a shard that fails twice is removed from the ring for half a minute
    files: {twemproxy.yml: twemproxy-eject.yml}
  invalidate:
    about: an edit deletes the cached page, and every cached page expires after five minutes
    files: {app.py: app_invalidating.py}

outcome:
  figures:
    - name: no shard
      value: "answered{workload=readers, by=ERROR}"
      total: "answered{workload=readers}"
      bad_if: "> 1%"
      bad: "{value} of lookups reach no shard"
    - name: cache misses
      value: "answered{workload=readers, by=MISS}"
      total: "answered{workload=readers}"
      bad_if: "> 55%"
      bad: "{value} of lookups miss the cache"
      good: "{value} of lookups miss the cache"

views:
  - name: lookups
    title: page sources and cache lookups
    widget: shares
    unit: /s
    window: 4s
    series:
      - {value: "stat:hits_per_second{node=cache-*}", row: pages from, part: "{node}"}
      - {value: "outcomes{from=app, to=store, outcome=ok}", row: pages from, part: slow store}
      - {value: "answered{by=HIT}", row: lookups, part: hit}
      - {value: "answered{by=MISS}", row: lookups, part: miss}
      - {value: "answered{by=ERROR}", row: lookups, part: no shard}
    tones: {hit: good, miss: white, slow store: white, no shard: bad}
  - name: space
    title: cached pages, out of 900
    widget: levels
    unit: pages
    of: 900
    series:
      - {value: "stat:keys{node=cache-*}", row: cached, part: "{node}"}

lesson:
  - exercise: hit-rate
    question: Three shards hold 188 pages each, of 900. What is the hit rate?
    quantity: cache hit rate
    view: space
    moment:
      when: ["stat:keys{node=cache-*} > 500", "stat:keys{node=cache-*} < 700"]
      mark: cached
      text: The three shards have room for only some of the 900 pages.
  # Its table would answer the question above.
  - show: A miss and a hit
    experiment: same-memory
    conclusion: Shards cache each page only once, so they miss far less often than replicas with the same memory.
    window: 1s
    claims:
      - {text: "the first request is a miss, and the second one a hit", prints: '(?s)X-Cache: MISS.*X-Cache: HIT'}
      - {text: pages in cache-1 when it is full, expect: "min(stat:keys{node=cache-1}) > 185", and: "max(stat:keys{node=cache-1}) < 191"}
  - exercise: working-set
    view: lookups
  - exercise: a-shard-less
    question: One of three cache shards cannot be reached. What is the hit rate now?
    quantity: cache hit rate
    baseline: with three shards
    given: 63
    code: Cache-aside
    view: lookups
    nodes: [cache-2, store]
    moment:
      before: ["answered{by=MISS} > 20"]
      when: ["stat:hits_per_second{node=cache-2} < 5", "answered{by=ERROR} > 25", "outcomes{from=app, to=store, outcome=ok} > 40"]
      mark: pages from
      main: true
      text: cache-2 cannot be reached, so all of its pages have to come from the slow store.
  - exercise: eject
    question: The proxy ejects a dead shard, and two full shards take over its keys. What is the hit rate?
    answered_by: Eject a dead shard
  - show: Eject a dead shard
    quantity: cache hit rate
    readings:
      - {label: with three shards, given: 0.63, unit: "%"}
      - {label: with a dead shard, given: 0.42, unit: "%"}
    conclusion: After the ejection, no lookup fails. But the two shards have no more room than before, so the hit rate does not recover.
    conclusion_if: [cache lookups that fail == 0, after its ejection < 0.5]
    view: lookups
    nodes: [twemproxy, cache-2]
    variant: eject
    window: 4s
    claims:
      - {text: cache lookups that fail, expect: "share{workload=readers,by=ERROR} == 0"}
      - {text: cache hit rate, label: after its ejection, expect: "share{workload=readers,by=HIT} > 34%", and: "share{workload=readers,by=HIT} < 50%"}
    moment:
      when: ["state{node=cache-2, state=down} == 1", "answered{by=ERROR} == 0", "answered{by=MISS} > 40"]
      mark: lookups
      text: Every lookup finds a shard again, but many of them miss, and go to the slow store.
  - exercise: fourth-shard
    fixes: hit-rate
    problem: Three shards have room for only 564 of the 900 pages, so more than a third of the requests miss the cache.
    experiment: small-cache
    conclusion: Four shards hold more of the pages than three, so fewer requests miss the cache.
    view: space
    nodes: [twemproxy, cache-4]
    moment:
      when: ["stat:keys{node=cache-*} > 650", "stat:keys{node=cache-4} > 80"]
      mark: cached
      text: cache-4 fills up, and the shards together hold more of the 900 pages.
  - show: A stale page
    quantity: one page, before and after an edit
    readings:
      - {label: the first read, match: 'the original text'}
      - {label: the edit, match: 'saved'}
      - {label: the next read, match: 'saved\s+(the \w+ text)'}
    conclusion: The store has saved the edit, but readers still get the old copy from the cache.
    window: 1s
    claims:
      - {text: "the edit is saved, but the next read returns the original text", prints: 'saved\s+the original text'}
  - exercise: invalidate
    fixes: A stale page
    problem: After an edit, the cache still holds the old copy of the page, so readers get stale text.
    code: Invalidation

answers: answers.yaml
exercises:
  - id: hit-rate
    title: Three shards, 900 pages
    points: 2
    text: |
      Each of the three shards has space for 188 pages. Users request 900 pages, all equally often. What is the *hit rate*, the percentage of requests
      that the cache serves?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - &full {until: "min(stat:keys) > 550"}
          settle: 100ms
          window: 6s
          value: share{workload=readers,by=HIT}
          scale: 100
        tolerance: {absolute: 8}
    hints:
      - text: What percentage of the pages is in the cache at any time?
      - text: 3 × 188 of 900.
        cost: 1

  - id: working-set
    title: Half the working set
    points: 2
    needs: [hit-rate]
    text: |
      The *working set* is the set of pages in demand. Suppose that it halves. Change the workload `readers` with `ddsctl traffic set`, so that it
      requests only about 450 pages, all equally often and at about the same rate. At present, its keys are `uniform` and have the prefix `page-`.
      After about ten seconds, more than nine in ten requests should be hits.
    do:
      all: true
      checks:
        - text: readers send as many requests as before
          expect: achieved{workload=readers} > 90/s
          window: 3s
          within: 4s
        - text: readers do not send more requests than before
          expect: achieved{workload=readers} < 150/s
          window: 3s
          within: 4s
        - text: readers request about 450 pages, all equally often
          figure: pages in demand
          # The lookups of four seconds, without page 0, which the readiness probe requests. The highest number shows how many pages there are.
          # If all are equally popular, two lookups are for the same page once in that many times. memcached logs each set as a lookup too.
          command:
            node: cache-1
            run:
              - bash
              - -c
              - |
                for shard in 1 2 3 4; do (
                  exec 3<>/dev/tcp/cache-$shard/11211 && printf 'watch fetchers mutations\r\n' >&3 && timeout 4 cat <&3 |
                    sed -unE 's/.*type=item_(get|store) key=[^ 0-9]*([1-9][0-9]*) .*/\1 \2/p'
                ) & done | awk '
                  { count[$2] += ($1 == "get" ? 1 : -1); if ($2 + 1 > pages) pages = $2 + 1 }
                  END {
                    for (page in count) { lookups += count[page]; same += count[page] * (count[page] - 1) }
                    uneven = same * pages > 1.35 * lookups * lookups
                    print (uneven ? "some pages get more of the requests than others" : pages + 0); exit uneven
                  }'
            timeout: 20s
            number: {min: 410, max: 490}
        - text: more than nine in ten requests are hits
          expect: share{workload=readers,by=HIT} > 90%
          window: 2s
          within: 12s
    hints:
      - text: "`ddsctl traffic set --help` shows how to change a running workload."
      - text: "`ddsctl traffic set sharded-memcache readers --keys uniform --key-count 450 --key-prefix page-`"
        cost: 1

  - id: a-shard-less
    title: One shard fewer
    points: 2
    needs: [working-set]
    text: |
      A cache with three equally busy shards has a hit rate of 63%. Then the proxy loses its connection to `cache-2`. No other shard takes over its
      keys. What is the hit rate now, in percent?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - *full
            - until: share{workload=readers,by=HIT} < 72% for 5s
            - inject: [cut, "twemproxy<->cache-2"]
          settle: 2s
          window: 6s
          value: share{workload=readers,by=HIT}
          scale: 100
        tolerance: {absolute: 9}
    hints:
      - text: What happens to requests for the lost shard's third of the keys? What is the hit rate of the other shards?
      - text: Two thirds of the requests go to shards that respond, and 63% of those are hits.
        cost: 1

  - id: eject
    title: The others take over
    needs: [a-shard-less]
    text: |
      Without `cache-2`, every lookup of its keys failed, and the hit rate fell from 63% to 42%. With *ejection*, the proxy removes the dead shard
      from its ring. The other two, which are already full, take over its keys. No lookup fails any more. What is the hit rate when their caches are
      warm?
    predict:
      choices:
        - {key: a, text: "63% again, because every key has a shard again"}
        - {key: b, text: "about 52%, halfway between the two"}
        - {key: c, text: "still about 42%"}
        - {key: d, text: "nearly 0%, because all keys have moved"}
    hints:
      - text: What does a full shard do when it gets a new page?

  - id: fourth-shard
    title: Add the fourth shard
    points: 3
    needs: [a-shard-less]
    text: |
      Make a copy of the lab (`ddsctl lab init sharded-memcache ./my-sharded-memcache`) and raise the hit rate for all 900 pages above 75%. You already have what you need:
      `cache-4` is running, but the proxy does not use it. Change only `twemproxy.yml`, and run the copy in the lab's place (`ddsctl lab up ./my-sharded-memcache`).
    edit:
      files: [twemproxy.yml]
      settings: [pages.servers, pages.hash, pages.distribution]
      all: true
      checks:
        - text: the four shards together still have 8 MiB of space
          figure: memory of the shards
          expect: max(stat:memory_limit_bytes) <= 8388608
          window: 2s
          within: 4s
        - text: a page still has 10,000 bytes
          file: {path: compose.yaml, match: '^[^#]*\b10000\b'}
        - text: the proxy sends lookups to the fourth shard
          figure: lookups at cache-4
          unit: /s
          expect: stat:gets_per_second{node=cache-4} > 10
          window: 2s
          within: 4s
        - text: more than three in four requests are hits
          expect: share{workload=readers,by=HIT} > 75%
          window: 3s
          within: 40s # with another distribution, all shards start cold
          weight: 2
    hints:
      - text: Look at the list of servers in `twemproxy.yml`.
      - text: Add the line `- cache-4:11211:1 cache-4`.
        cost: 1

  - id: invalidate
    title: Invalidate stale pages
    points: 3
    needs: [hit-rate]
    text: |
      Make a copy of the lab (`ddsctl lab init sharded-memcache ./my-sharded-memcache`), and add *invalidation* to `app.py`: an edit must get
      rid of the stale copy. The file's first lines describe the calls that you can use. Then apply the change (`ddsctl lab apply ./my-sharded-memcache`).

      - After an edit, readers get the text that the store has. Another user may read or edit the same page in the middle of the edit.
      - That cannot always work: the cache may be unreachable, or a slow reader may cache the old text after the edit. The edit must still
        succeed, and the page may then be stale for at most five minutes.
      - A page that nobody edits stays cached for at least a minute.
    edit:
      files: [app.py]
      all: true
      checks:
        - text: after an edit, readers get the text that the store has
          simulated: true
          command: {node: app, run: [python3, /app/checks.py, edits], timeout: 30s}
        - text: a page that nobody edits stays cached for a minute
          simulated: true
          command: {node: app, run: [python3, /app/checks.py, hits], timeout: 30s}
        - text: if the invalidation is missed, a page is stale for at most five minutes
          simulated: true
          command: {node: app, run: [python3, /app/checks.py, failures], timeout: 30s}
        - text: the running application returns the latest of two edits
          steps:
            - run: {node: client, run: [/ddsctl, node, fetch, --method, PUT, --body, first edit, "http://app:8080/page/check"]}
            - run: {node: client, run: [/ddsctl, node, fetch, "http://app:8080/page/check"], match: ^first edit$}
            - run: {node: client, run: [/ddsctl, node, fetch, --method, PUT, --body, second edit, "http://app:8080/page/check"]}
          command: {node: client, run: [/ddsctl, node, fetch, "http://app:8080/page/check"], match: ^second edit$}
    hints:
      - text: What does `read_page` do if the cache does not have the page? And what does a reader put there just before the store has saved the edit?
      - text: Two editors can reach the store in one order, and the cache in the other. Which call to the cache has the same effect in any order?
      - text: If nothing deletes a stale page, only its time to live (TTL) ends it. `cache.set` has a parameter for that.
      - text: |
          In `read_page`, call `cache.set(key, page, ttl=300)`. In `write_page`, add this after `store.put`:

          ```python
          with suppress(ConnectionError):
              cache.delete(key)
          ```
        cost: 1

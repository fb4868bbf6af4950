version: 1
title: Replicated shards
chapter: 6
pattern: sharded service
section: Sharded, Replicated Serving
terms: [sharding, replication, single point of failure, high availability, rolling update, graceful shutdown, cold cache]
summary: Each of three shards has two replicas. Kill one, run a rolling update under load, and compare the result with unreplicated shards.

services:
  root: {kind: haproxy, role: root, ready: [{http: {port: 8080, path: /readyz}, within: 30s}], stats: {port: 8404}}
  shard-a: &shard {kind: nginx, role: replica, max_replicas: 4, ready: [{tcp: 8080}], stats: {port: 8081, path: /status}}
  shard-b: *shard
  shard-c: *shard
  store: {kind: web, role: store, ready: [{http: {port: 8080, path: /readyz}}], stats: {reader: prometheus, port: 8080}}

links:
  - {from: host, to: root, port: 8080, label: your browser}
  - {from: client, to: root, port: 8080, label: users}
  - {from: root, to: shard-a, port: 8080}
  - {from: root, to: shard-b, port: 8080}
  - {from: root, to: shard-c, port: 8080}
  - {from: shard-a, to: store, port: 8080, label: misses}
  - {from: shard-b, to: store, port: 8080, label: misses}
  - {from: shard-c, to: store, port: 8080, label: misses}

workloads:
  # 300 pages, all equally popular.
  - name: readers
    target: http://root:8080/page/{key}
    arrival: {process: poisson, rate: 150}
    connections: 32
    timeout: 2s
    keys: {distribution: uniform, count: 300, prefix: item-}
    answered_by: X-Cache-Status

urls:
  - {service: root, port: 8080, scheme: http, path: /page/item-5, label: a page}
  - {service: root, port: 8404, scheme: http, path: /stats, label: "HAProxy's statistics page, which shows the replicas that are up"}

experiments:
  - name: dead-machine
    label: kill a machine
    about: one machine of shard-b, which has a third of the pages
    condition: The dead machine serves a third of the pages. Users only read.
    view: replicas
    steps:
      - inject: [kill, shard-b, --random]
    lasts: true
    window: 6s
    figure: failed requests
    value: failed{workload=readers}
    price_in_words: Twice the machines hold the same pages, and each change must reach both replicas.
    designs:
      - {label: one machine per shard, variant: single}
      - label: replicate the shards
        should: help
        why: The root sends the requests for shard-b to its other replica.

try:
  - label: kill a whole shard
    run: ddsctl fault inject kill shard-b
    about: no other shard serves its pages
  - label: restart a replica
    run: ddsctl fault inject restart shard-a-1 --grace 5s
    about: it comes back with a cold cache
  - label: request a page
    run: curl -sS -i http://127.0.0.1:20620/page/item-5 | grep -i -E '^(HTTP|x-shard|x-replica)'
    about: the shard and the replica that responded

variants:
  single:
    about: three shards without a second replica
    compose: compose.single.yaml

views:
  - name: replicas
    title: requests by shard and replica
    widget: shares
    unit: /s
    series:
      - {value: "outcomes{from=root, outcome=ok}", row: "{to_service}", part: "{to}"}
      - {value: succeeded, row: users, part: get their page}
      - {value: failures, row: users, part: get an error}
    tones: {get their page: good, get an error: bad}
  - name: caches
    title: cache state by replica
    widget: lanes
    window: 30s
    series:
      - {value: "rate{from=shard-*, to=store} > 2", row: "{from}", part: refills}
      - {value: "state{node=shard-*, state=ready}", row: "{node}", part: warm}
    tones: {refills: warn, warm: good}
    note: 'refills: more than two misses per second'

lesson:
  - show: One shard, two replicas
    claims:
      - text: all four responses come from the same shard
        prints: '(?s)(x-shard: shard-a.*){4}|(x-shard: shard-b.*){4}|(x-shard: shard-c.*){4}'
      - {text: requests that fail, expect: "errors{workload=readers} < 1%"}
  - exercise: one-replica-dies
    question: One of a shard's two replicas crashes. What do its users get?
    answered_by: Kill a replica
  - show: Kill a replica
    experiment: dead-machine
    conclusion: The other replica takes over, so users get their pages.
    code: Choosing a replica
    view: replicas
    nodes: [shard-b]
    claims:
      - {text: replicas of shard-b that are ready, expect: "nodes_ready{service=shard-b} == 1"}
      - {text: requests that fail, expect: "errors{workload=readers} < 2%"}
    moment:
      when: ["outcomes{from=root, to=shard-b-1, outcome=ok} == 0", "outcomes{from=root, to=shard-b-2, outcome=ok} > 35", "failures < 1"]
      mark: shard-b
      main: true
      text: The other replica of shard-b has taken over all of its requests, and no user gets an error.
  - exercise: a-whole-shard
    question: Both replicas of one of three shards die. How many requests fail?
    quantity: failed requests with two replicas down
    baseline: before they died
    code: Choosing a shard
    view: replicas
    nodes: [shard-b]
    moment:
      when: ["outcomes{from=root, to=shard-b, outcome=ok} == 0", "failures > 25", "succeeded > 50"]
      mark: users
      text: Both replicas of shard-b are dead, and no other shard can serve its users.
  - exercise: a-third-replica
    fixes: a-whole-shard
    problem: When both replicas of shard-b die, its requests fail, because no other shard can serve its pages.
    quantity: failed requests after two replicas die
    baseline: a shard with 2 replicas
    result: {check: 3, label: a shard with 3 replicas, unit: "%", scale: 100, before: a-whole-shard}
    conclusion: With three replicas, shard-b can lose two, and the last one still serves its users.
    view: replicas
    nodes: [shard-b]
    moment:
      when: ["state{node=shard-b, state=down} == 2", "outcomes{from=root, to=shard-b, outcome=ok} > 30", "failures < 1"]
      mark: shard-b
      text: Two replicas of shard-b are dead, and its users are still served.
  - exercise: cost-of-a-restart
    question: One of six replicas restarts with a cold cache. How many requests miss?
    quantity: cache misses
    baseline: before the restart
    view: caches
    nodes: [shard-b, store]
    moment:
      when: ["rate{from=shard-b-1, to=store} > 2", "state{node=shard-b-1, state=ready} == 1"]
      window: 2s
      mark: shard-b-1
      text: The replica is running again, but its cache is empty, so it fetches its pages from the store.
  - show: A rolling restart
    view: caches
    window: 2s
    claims:
      - {text: requests that have failed since the first restart, expect: "last(failed{workload=readers}) < 10"}

answers: answers.yaml
exercises:
  - id: one-replica-dies
    title: One of six replicas dies
    text: |
      HAProxy needs up to a second to notice that a replica is down. If a connection fails, it retries on another replica of the shard. One of a
      shard's two replicas, which share its traffic, crashes. What do users of this shard's pages get in the next few seconds?
    predict:
      choices:
        - {key: a, text: "an error for every second request, until HAProxy notices"}
        - {key: b, text: "their pages, some of them slightly later"}
        - {key: c, text: "pages from the other shards, which fetch them from the store"}
        - {key: d, text: "slow responses for all pages, because the other replica's cache is cold"}
    hints:
      - text: What does HAProxy do if a replica does not accept the connection? See `defaults` in `ddsctl lab show replicated-shards haproxy.cfg`.
      - text: "Try it: `ddsctl fault inject kill shard-b-1 --for 15s`, then `ddsctl traffic show`."
        cost: 1

  - id: a-whole-shard
    title: A whole shard dies
    points: 2
    needs: [one-replica-dies]
    text: |
      A hash assigns each page to one of three shards, whether or not that shard is up. All pages are equally popular. Both replicas of `shard-b` die
      and stay down. What percentage of all requests fail?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [kill, shard-b-1]
            - inject: [kill, shard-b-2]
          settle: 3s
          window: 5s
          value: errors{workload=readers}
          scale: 100
        tolerance: {absolute: 8}
    hints:
      - text: Can another shard answer requests for these keys? Does the root send them there?
      - text: One of three shards is gone, and the hash still selects it.
        cost: 1

  - id: cost-of-a-restart
    title: The cost of a restart
    points: 3
    needs: [one-replica-dies]
    text: |
      Six replicas have warm caches. Each holds 100 pages and gets 25 requests per second. `shard-b-1` restarts gracefully, and comes back with a
      *cold cache*: it is empty, and fills with each miss. What percentage of *all* requests miss the cache in the four seconds after the restart?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            # More traffic warms the caches sooner.
            - traffic: {workload: readers, rate: 300}
            - until: share{workload=readers,by=MISS} < 2%
            - traffic: {workload: readers, rate: 150}
            - inject: [restart, shard-b-1, --grace, 5s]
          settle: 100ms
          window: 4s
          value: share{workload=readers,by=MISS}
          scale: 100
        tolerance: {absolute: 6}
    hints:
      - text: What percentage of all requests go to this replica? At first, it has none of its pages.
      - text: It starts at a sixth and drops every second, because the cache fills up. It has to fetch 100 pages and gets 25 requests per second.
        cost: 1

  - id: a-third-replica
    title: Survive two failures
    points: 3
    needs: [a-whole-shard]
    text: |
      `shard-b` must never be down. Make a copy of the lab (`ddsctl lab init replicated-shards ./my-replicated-shards`) and change `compose.yaml` so
      that users do not notice if two of its replicas die. Give the service `shard-b` no more replicas than that takes. The other shards keep two
      each. Run the copy in the lab's place (`ddsctl lab up ./my-replicated-shards`).
    edit:
      files: [compose.yaml]
      settings: [services.shard-*.scale, services.shard-*.deploy]
      all: true
      checks:
        - text: shard-a still has two replicas
          figure: ready nodes of shard-a
          expect: nodes_ready{service=shard-a} == 2
          window: 1s
          within: 3s
        - text: shard-b has as many replicas as it needs, and no more
          figure: ready nodes of shard-b
          expect: nodes_ready{service=shard-b} == 3
          window: 1s
          within: 3s
        - text: with two of them dead, fewer than 2% of the requests fail
          steps:
            - inject: [kill, shard-b-1]
            - inject: [kill, shard-b-2]
            - wait: 2s
          expect: errors{workload=readers} < 2%
          window: 3s
          weight: 2
        - text: shard-c still has two replicas
          figure: ready nodes of shard-c
          expect: nodes_ready{service=shard-c} == 2
          window: 1s
          within: 3s
    hints:
      - text: HAProxy uses as many replicas of a shard as it finds in DNS, up to four.
      - text: In the service `shard-b`, add its own `scale`, which overrides the value from `*shard`.
        cost: 1

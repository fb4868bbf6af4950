version: 1
short_path: true
title: Hot keys and hot shards
chapter: 6
pattern: sharded service
section: Hot Sharding Systems
terms: [sharding, hot key, hot shard, skew, Zipf distribution, utilization, shard splitting, replication]
summary: One page is so popular that its shard is overloaded. Measure who notices, and whether it helps to split the shard or to replicate it.

services:
  root: {kind: haproxy, role: root, ready: [{http: {port: 8080, path: /readyz}, within: 30s}], stats: {port: 8404}}
  shard-a: &shard {kind: web, role: shard, max_replicas: 4, ready: [{http: {port: 8080, path: /readyz}}], stats: {reader: prometheus, port: 8080}}
  shard-b: *shard
  shard-c: *shard

links:
  - {from: host, to: root, port: 8080, label: your browser}
  - {from: client, to: root, port: 8080, label: users}
  - {from: root, to: shard-a, port: 8080}
  - {from: root, to: shard-b, port: 8080}
  - {from: root, to: shard-c, port: 8080}

workloads:
  # 500 pages. Page number n is requested n^-1.3 times as often as the first, which gets 29% of all requests.
  - name: readers
    target: http://root:8080/page/{key}
    arrival: {process: poisson, rate: 120}
    connections: 256
    timeout: 2s
    keys: {distribution: zipfian, s: 1.3, count: 500, prefix: item-}
    answered_by: X-Served-By
  # One client that keeps reading the first page, and one that keeps reading a page on a different shard.
  - name: hot
    target: http://root:8080/page/item-0
    arrival: {process: poisson, rate: 5}
    connections: 32
    timeout: 2s
    answered_by: X-Served-By
  - name: other
    target: http://root:8080/page/item-5
    arrival: {process: poisson, rate: 5}
    connections: 32
    timeout: 2s
    answered_by: X-Served-By

urls:
  - {service: root, port: 8080, scheme: http, path: /page/item-0, label: the most popular page}
  - {service: root, port: 8404, scheme: http, path: /stats, label: HAProxy's statistics page}

experiments:
  - name: hot-key
    label: make one page hotter
    about: ten more requests per second for the most popular page, which is on shard-c
    condition: A machine serves 50 requests per second. Requests time out after 2 s.
    view: queues
    steps:
      - traffic: {workload: hot, rate: 15}
    lasts: true
    settle: 4s
    window: 6s
    figure: median latency of the hot page
    value: p50{workload=hot}
    price_in_words: One more machine. A replica must also get every change to its pages.
    designs:
      - label: one machine per shard
      - label: replicate the shard
        variant: replicated
        should: help
        why: Both replicas serve the hot page, so each gets half of its requests.
      - label: split the shard
        variant: split
        should: not-help
        why: A split divides the keys, so the hot page stays on a single machine.

try:
  - label: request the hot key
    run: curl -sS -m 5 -w '%{time_total} s\n' http://127.0.0.1:20630/page/item-0
    about: the most popular page, with its shard and its latency
  - label: request another key
    run: curl -sS -m 5 -w '%{time_total} s\n' http://127.0.0.1:20630/page/item-5
    about: a page on a different shard
  - label: halve the traffic
    run: ddsctl traffic set readers --rate 60
    undo: ddsctl traffic set readers --rate 120
    about: the skew stays the same

variants:
  split:
    about: the keys of the hot shard are divided between two shards
    compose: compose.split.yaml
    files: {haproxy.cfg: haproxy-split.cfg}
    services:
      shard-d: {kind: web, role: shard, max_replicas: 4, ready: [{http: {port: 8080, path: /readyz}}], stats: {reader: prometheus, port: 8080}}
  replicated:
    about: the hot shard has two replicas
    compose: compose.replicated.yaml

views:
  - name: load
    title: "requests by shard (capacity: 50 per second each)"
    widget: levels
    unit: /s
    window: 4s
    series:
      - {value: "outcomes{from=root, outcome=ok}", row: "{to}", part: served}
      - {value: "outcomes{from=root, outcome!=ok}", row: "{to}", part: user gave up}
      - {value: failures, row: user errors, part: failed}
    tones: {served: good, user gave up: bad}
  - name: queues
    title: queue length by shard
    widget: levels
    unit: waiting
    window: 2s
    series:
      - {value: "waiting{from=root}", row: "{to}"}

lesson:
  - show: Each page has its shard
    claims:
      - {text: the most popular page is on shard-c, prints: '(?m)^[^\n]*(item-0.*shard-c|shard-c.*item-0)'}
      - {text: requests for item-5 that fail, expect: "errors{workload=other} < 5%"}
  - exercise: its-share
    question: One of three shards has the most popular page. How many requests does it get?
    quantity: requests that go to shard-c
    baseline: its share of pages
    given: 33
    code: Sharding by hash in HAProxy
    view: load
    moment:
      when: ["outcomes{from=root, to=shard-c} > 25", "outcomes{from=root, to=shard-a} < 25", "outcomes{from=root, to=shard-b} < 25"]
      mark: shard-c
      text: Each shard has a third of the pages, but shard-c gets the most requests.
  - exercise: who-fails
    question: Half of all requests go to the hot shard. It gets 65 per second, and can serve 50. How many of all requests fail?
    quantity: failed requests, all shards together
    conclusion: "Only the hot shard fails: it cannot serve all of its requests, and some responses come too late."
    view: load
    nodes: [shard-c]
    moment:
      when: ["outcomes{from=root, to=shard-c, outcome!=ok} > 10", "outcomes{from=root, to=shard-a|shard-b, outcome!=ok} < 1"]
      mark: shard-c
      main: true
      text: Users give up only at shard-c. The other two shards serve all of theirs.
  - exercise: split-or-replicate
    question: One key overloads a shard. Does splitting the shard help, or replicating it?
    answered_by: hot-key
  - show: Split the hot shard
    quantity: requests after the hot shard is split in two
    readings:
      - {label: capacity of a shard, given: 50, unit: /s}
    conclusion: shard-d has taken half of the keys, but the hot key stays on shard-c, which is still overloaded.
    view: load
    nodes: [shard-c]
    variant: split
    window: 5s
    claims:
      - {text: requests to shard-c, label: shard-c (the hot key), expect: "rate{from=root,to=shard-c} > 50/s"}
      - {text: requests to shard-d, label: shard-d (new), expect: "rate{from=root,to=shard-d} > 1/s", and: "rate{from=root,to=shard-d} < 20/s"}
    moment:
      when:
        - "outcomes{from=root, to=shard-d, outcome=ok} > 2"
        - "outcomes{from=root, to=shard-d} < 15"
        - "outcomes{from=root, to=shard-c} > 35"
      window: 5s
      mark: shard-d
      text: shard-d has half of the keys of shard-c, but only a small part of its load.
  - exercise: cool-it
    fixes: who-fails
    problem: The shard with the most popular page gets more requests than it can serve, so its users wait or give up.
    experiment: hot-key
    conclusion: Two replicas share the requests for the hot page, so its readers no longer wait in a queue.
    view: queues
    moment:
      when: ["waiting{from=root, to=shard-c*} < 10", "succeeded > 80", "failures < 1"]
      mark: shard-c
      text: Hardly anybody waits at shard-c any more, and no user gives up.

answers: answers.yaml
exercises:
  - id: its-share
    title: The load of the hot shard
    points: 2
    text: |
      A hash spreads 500 pages evenly over three shards. The most popular page gets 29% of all requests and is on `shard-c`. What percentage of all
      requests go to that shard?

      The check measures at 60 requests per second, so that no shard is overloaded.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - traffic: {workload: readers, rate: 60}
            - until: max_latency{workload=readers} < 1s
          settle: 500ms
          window: 8s
          value: share{workload=readers,by=shard-c}
          scale: 100
        tolerance: {absolute: 8}
    hints:
      - text: The first page alone gets 29% of the requests. The other 71% are distributed more evenly.
      - text: 29%, plus about a third of 71%.
        cost: 1
    personal:
      parameters:
        requests: [200, 300, 450, 700, 1000, 1500, 2200, 3200, 4600, 7000, 10000, 15000, 22000, 32000, 46000, 70000]
      text: |
        The hash distributes 500 pages evenly, so each shard has about a third of them. `shard-c` has the first page, which gets 29% of all requests.
        The users send {{requests}} requests. How many of them go to `shard-c`?

        The check measures its share at 60 requests per second, which every shard can answer.
      number:
        unit: requests
        max: 100000
        measure: {scale: "{{requests}}"}
        tolerance: {absolute: "{{requests * 0.08}}"}

  - id: who-fails
    title: What its users notice
    points: 2
    needs: [its-share]
    text: |
      Half of all user requests go to the hot shard. It gets about 65 requests per second, but can serve at most 50. A user gives up after two
      seconds. So the shard also wastes time: three in ten of its pages are ready just after their user has left. What percentage of *all* user
      requests fail?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          settle: 8s
          window: 8s
          value: errors{workload=readers}
          scale: 100
        tolerance: {absolute: 12}
    hints:
      - text: How many pages per second does the hot shard deliver in time? What fraction of its 65 requests is left?
      - text: It delivers 35 of 65, so nearly half of its requests fail. It gets half of all requests.
        cost: 1
    personal:
      parameters:
        requests: [40, 120, 400, 1200, 4000, 12000, 40000, 120000]
      text: |
        Half of all user requests go to the hot shard. It gets about 65 requests per second, but can serve at most 50. A user gives up after two
        seconds. So the shard also wastes time: three in ten of its pages are ready just after their user has left. How many of {{requests}} user
        requests fail?
      number:
        unit: requests
        max: 200000
        measure: {scale: "{{requests}}"}
        tolerance: {absolute: "{{requests * 0.12}}"}

  - id: split-or-replicate
    title: Split it or replicate it?
    needs: [who-fails]
    text: |
      You have one more machine. With *shard splitting*, it takes over half of the hot shard's keys. With *replication*, both machines serve all of
      those keys. Most of the shard's requests are for one hot key. Which helps the users who request it?
    predict:
      choices:
        - {key: a, text: "both help equally, because each machine does half of the work"}
        - {key: b, text: "splitting hardly helps, replicating helps a lot"}
        - {key: c, text: "splitting helps a lot, replicating hardly helps, because both machines have to do everything"}
        - {key: d, text: "neither helps, because it is the same page in both cases"}
    hints:
      - text: What happens to a single key when its shard is split?
      - text: "Try it: run `ddsctl lab up hot-shard --variant split`, then the same with `--variant replicated`. Wait a few seconds each time and look at `ddsctl traffic show hot-shard`."
        cost: 1

  - id: cool-it
    title: Cool it down
    points: 3
    needs: [split-or-replicate]
    text: |
      Make a copy of the lab (`ddsctl lab init hot-shard ./my-hot-shard`). Change `my-hot-shard/compose.yaml` so that nine in ten requests for the
      most popular page take less than 400 ms, and hardly any request fails. Use one more container of an existing service: a faster container does not
      count. Run the copy in the lab's place (`ddsctl lab up ./my-hot-shard`).
    edit:
      files: [compose.yaml]
      settings: [services.shard-*.scale, services.shard-*.deploy]
      all: true
      checks:
        - text: shard-a still has one container
          figure: ready nodes of shard-a
          expect: nodes_ready{service=shard-a} == 1
          window: 2s
        - text: there is one more container, and it is where the load is
          figure: ready nodes of shard-c
          expect: nodes_ready{service=shard-c} == 2
          window: 2s
        - text: nine in ten readers of the hot page wait less than 400 ms
          expect: p90{workload=hot} < 400ms
          window: 5s
          within: 15s
          weight: 2
        - text: fewer than 2% of the readers' requests fail
          expect: errors{workload=readers} < 2%
          window: 5s
          within: 15s
        - text: shard-b still has one container
          figure: ready nodes of shard-b
          expect: nodes_ready{service=shard-b} == 1
          window: 2s
    hints:
      - text: HAProxy uses as many replicas of a shard as it finds in DNS, up to four.
      - text: "Add `scale: 2` to the service `shard-c`."
        cost: 1

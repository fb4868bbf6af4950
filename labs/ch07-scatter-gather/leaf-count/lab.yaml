version: 1
title: Tail latency and fan-out
chapter: 7
pattern: scatter/gather
section: Choosing the Right Number of Leaves
terms: [tail latency, tail latency amplification, fan-out, scatter/gather, straggler, percentile, hedged request]
summary: Each leaf is rarely slow, but every query waits for fifty of them. Measure the tail latency with 1 to 50 leaves, and cut it with hedged requests.

services:
  program: {kind: install, role: init}
  corpus: {kind: corpus, role: job}
  leaf:
    kind: search
    role: leaf
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {"off": true} # the root's metrics are enough, and reading those of fifty leaves costs time
  root:
    kind: search
    role: root
    ready:
      - http: {port: 8080, path: /readyz}
    stats: {reader: prometheus, port: 8080}

links:
  - {from: host, to: root, port: 8080, label: your queries}
  - {from: client, to: root, port: 8080, label: queries}
  - {from: root, to: leaf, port: 8080}

workloads:
  # Every query goes to all leaves.
  - &readers
    name: readers
    target: http://root:8080
    arrival: {process: poisson, rate: 10}
    connections: 32
    timeout: 5s
    mix: [{operation: request, path: "/search?limit=1&q=light"}]

urls:
  - {service: root, port: 8080, scheme: http, path: "/search?q=light+darkness", label: the search}

experiments:
  - name: fan-out
    label: wait for every leaf
    about: the same search on 50, 5 and 1 leaves, each slow once in a hundred
    condition: The leaves share 217 ms of reading, and 1 % of their responses are slow.
    view: tail
    needs:
      - traffic: {workload: readers, rate: 7}
    window: 15s
    figure: queries slower than 400 ms
    value: slower{workload=readers,than=400ms}
    price:
      figure: latency of the best query
      value: min_latency{workload=readers}
      worth: With fewer leaves, each has more to read. That is worth it until the reading takes longer than the stragglers did.
    designs:
      - label: fifty leaves
      - label: ask five leaves
        variant: five-leaves
        should: help
        costs: more
        why: A query has five chances to meet a straggler instead of fifty, but each leaf reads ten times as much.
      - label: ask one leaf
        variant: one-leaf
        should: help
        costs: more
        why: A query is only as often slow as a single leaf, but that leaf has to read everything.
  - name: tail
    label: count slow queries
    about: one response in a hundred is slow, and each query waits for fifty
    condition: A budget limits hedging to 10 % more requests.
    view: tail
    needs:
      # At a higher rate, queries to fifty leaves also become slow by waiting for a processor.
      - traffic: {workload: readers, rate: 7}
    settle: 3s # a new root first has to connect to all leaves
    window: 14s
    figure: queries slower than 400 ms
    value: slower{workload=readers,than=400ms}
    price:
      figure: extra requests to leaves
      value: avg(stat:search_extra_load{node=root})
      unit: "%"
      noise: 0.005 # the fraction is of about 5,000 requests
      worth: Worth it if the leaves have replicas, and are slow by chance rather than overloaded.
    designs:
      - label: no hedging
      - label: hedge late requests
        variant: hedged
        should: help
        costs: more
        why: After 150 ms, the root asks a second leaf. Both are rarely slow at once.
      - label: hedge at once
        variant: eager
        should: not-help
        costs: more
        why: Requests that would have been fast use up the budget, and little is left for the slow ones.

try:
  - label: time four queries
    run: for i in 1 2 3 4; do curl -sS -w '%{time_total} s\n' 'http://127.0.0.1:20720/search.txt?q=light&limit=0' | tail -n 1; done
    about: each query waits for its slowest leaf
  - label: time four hedged ones
    run: for i in 1 2 3 4; do curl -sS -w '%{time_total} s\n' 'http://127.0.0.1:20720/search.txt?q=light&limit=0&hedge=150ms' | tail -n 1; done
    about: the root asks a second leaf if the first takes more than 150 ms
  - label: reduce the fan-out
    run: ddsctl lab scale leaf=10
    undo: ddsctl lab scale leaf=50
    about: ten leaves, each with five times as many documents

variants:
  hedged:
    about: the root asks a second leaf if the first takes more than 150 ms
    files: {root.py: root_hedged.py}
  eager:
    about: the root asks a second leaf after 1 ms, as long as its budget lasts
    files: {root.py: root_eager.py}
  five-leaves:
    about: each query goes to five leaves, which search ten times as many verses
    workloads:
      - {<<: *readers, mix: [{operation: request, path: "/search?limit=1&q=light&leaves=5"}]}
  one-leaf:
    about: each query goes to one leaf, which searches all verses
    workloads:
      - {<<: *readers, mix: [{operation: request, path: "/search?limit=1&q=light&leaves=1"}]}

outcome:
  figures:
    - name: slow queries
      value: "stat:search_speed_total_per_second{of=root, speed=slow}"
      total: "stat:search_speed_total_per_second{of=root}"
      window: 10s
      bad_if: "> 10%"
      bad: "{value} of queries are slow"
      good: "{value} of queries are slow"

views:
  - name: tail
    title: "tail latency: responses that take 400 ms or more"
    widget: shares
    unit: /s
    window: 10s
    series:
      - {value: "stat:search_speed_total_per_second{of=leaf}", row: single leaves, part: "{speed}"}
      - {value: "stat:search_speed_total_per_second{of=root}", row: whole queries, part: "{speed}"}
      - {value: failures, row: whole queries, part: failed}
    tones: {fast: good, slow: bad}
  - name: query
    title: one query and its leaves
    widget: waterfall
    request: {to: root, operation: GET /search*}

lesson:
  - show: Fifty leaves
    claims:
      - {text: fifty leaves find 235 verses, prints: 'total +235\s+asked +50\s'}
      - {text: five leaves find as many, prints: 'total +235\s+asked +5\s'}
  - exercise: fifty
    question: A query waits for fifty leaves, which are rarely slow. How many queries are?
    quantity: slow queries
    baseline: a single leaf
    given: 1
    code: Waiting for every leaf
    view: tail
    moment:
      when:
        - "stat:search_speed_total_per_second{of=leaf, speed=fast} > 200"
        - "stat:search_speed_total_per_second{of=leaf, speed=slow} < 15"
        - "stat:search_speed_total_per_second{of=root, speed=slow} > 2"
      window: 10s
      mark: whole queries
      main: true
      text: Hardly any leaf response is slow, but many queries are, because each waits for its slowest leaf.
  - exercise: the-other-way
  - show: Fast and slow queries
    experiment: fan-out
    conclusion: The more leaves a query waits for, the more often it is slow.
    view: query
    claims:
      - {text: some of the twelve were fast, prints: 'seconds 0[.,][0-3]'}
      - {text: "90th percentile of the lab's own queries", expect: "p90{workload=readers} > 500ms"}
  - exercise: hedge
    fixes: fifty
    problem: A query waits for the slowest of fifty leaves, so many queries are slow, although a single leaf rarely is.
    experiment: tail
    conclusion: The root sends each late request to a second leaf too, so far fewer queries are slow.
    code: Hedged requests
    view: tail
    moment:
      when: ["p99{workload=readers} < 0.4", "stat:search_speed_total_per_second{of=root, speed=fast} > 6"]
      window: 4s
      mark: whole queries
      text: The root hedges each late request, so few queries are still slow.
  - exercise: fewer
    quantity: slow queries, without hedging
    baseline: with fifty leaves
    result: {check: 2, label: with ten leaves, unit: "%", scale: 100, before: fifty}
    conclusion: A query waits for its slowest leaf. With fewer leaves, it is less likely to meet a slow one.
    view: tail
  - show: The right number of leaves
    scenario: leaf-count
    figures: [Mean latency by number of leaves]
    conclusion: One leaf reads for too long, and fifty meet too many stragglers. The mean is lowest in between, and hedging allows more leaves.

answers: answers.yaml
exercises:
  - id: fifty
    title: Slow queries
    points: 2
    text: |
      Each leaf is slow once in a hundred responses, independently of the others. A slow response takes more than 500 ms. A query fans out to fifty
      leaves and waits for all of them, so its latency is their *tail latency*, that of the slowest responses. What percentage of queries take more than 400 ms?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            # At a higher rate, queries to fifty leaves also become slow by waiting for a processor.
            - traffic: {workload: readers, rate: 8}
          settle: 2s
          window: 30s
          value: slower{workload=readers,than=400ms}
          scale: 100
        tolerance: {absolute: 10}
    hints:
      - text: A query is fast only if all fifty responses are fast.
      - text: One response is fast with probability 0.99. All fifty are fast with probability 0.99 to the power of 50.
        cost: 1

  - id: the-other-way
    title: How rare slow responses must be
    text: |
      A query waits for all of its fifty leaves, which are slow independently of each other. Only one query in a hundred may be slow. How rare must
      each leaf's slow responses be?
    predict:
      choices:
        - {key: a, text: "one in a hundred: the same for every number of leaves"}
        - {key: b, text: "one in seven hundred: a hundred times the square root of fifty"}
        - {key: c, text: "one in five thousand: a hundred times fifty"}
        - {key: d, text: "one in ten to the power of a hundred: a hundred to the power of fifty"}
    hints:
      - text: "Solve 1 - (1 - p)^50 = 0.01 for p."
      - text: For small p, 1 - (1 - p)^n is nearly n times p.
        cost: 1

  - id: hedge
    title: Hedge slow requests
    points: 3
    needs: [fifty]
    text: |
      Each shard of the documents is held by two leaves. Make a copy of the lab (`ddsctl lab init leaf-count ./my-leaf-count`) and change `root.py`:
      if the first leaf takes much longer than usual, the root should send a *hedged request*, a duplicate, to the second one. Apply your copy with
      `ddsctl lab apply ./my-leaf-count`.

      Keep the fifty leaves as slow as they are, and `DEADLINE` at one second or more. Fewer than one query in five may take more than 400 ms, and this must
      cost fewer than fifteen extra requests per hundred.
    edit:
      all: true
      files: [root.py]
      checks:
        # A count of partial answers in the live lab would blame the learner for a busy machine.
        - text: the root does not give up on slow parts before a second has passed
          command: {node: root, run: [python3, /app/checks.py, patience], timeout: 45s}
          simulated: true
        - text: a single slow leaf no longer makes a query slow
          command: {node: root, run: [python3, /app/checks.py, hedging], timeout: 45s}
          simulated: true
        - text: the root asks a second leaf if the first one takes long
          figure: hedged requests
          command: {node: root, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/metrics"], match: '(?m)^search_hedges_total (\S+)$', number: {min: 1}}
          within: 4s
        - text: the root still has fifty leaves
          figure: leaves
          command: {node: root, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/metrics"], match: '(?m)^search_leaves (\S+)$', number: {min: 50}}
          within: 4s
        - text: the leaves are as slow as before
          file: {path: leaf.yaml, match: '^slow: \{share: 0\.01, least: 500ms, mean: 200ms\}'}
        - text: fewer than one query in five is slow
          expect: slower{workload=readers,than=400ms} < 20%
          window: 8s
          within: 10s
          weight: 2
        - text: it costs fewer than fifteen extra requests per hundred
          figure: extra requests per request
          expect: avg(stat:search_extra_load{node=root}) < 0.15
          window: 3s
    hints:
      - text: Look at `HEDGE_AFTER` in `root.py`. Most responses arrive after 10 ms, the slow ones after 500 ms or more. After what time is a response late?
      - text: If you choose a time that is too short, every hiccup of the machine causes an extra request until the budget is used up. If it is too long, the query is already slow.
        cost: 1
      - text: "`HEDGE_AFTER = 0.15`"
        cost: 2

  - id: fewer
    title: Fewer leaves
    points: 2
    text: |
      There is another fix: a smaller fan-out, with more documents on each leaf. Choose the number of leaves so that about one query in ten (5 to 14%)
      is slow without any hedging, and set it with `ddsctl lab scale leaf=N`. Use the original lab, not your copy.
    do:
      all: true
      checks:
        - text: there are few enough leaves for a short tail
          figure: ready nodes of leaf
          expect: last(nodes_ready{service=leaf}) < 16
          window: 2s
        - text: fewer than one query in five is slow
          expect: slower{workload=readers,than=400ms} < 20%
          window: 10s
          within: 40s # the root first has to divide the documents again
        - text: enough leaves are left to share the work, and together they hold all documents
          figure: leaves that a query asks
          command: {node: root, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/search?q=light&limit=0"], match: '"total":235,.*"complete":true,"asked":([0-9]+)', number: {min: 6, max: 15}}
          within: 20s
    hints:
      - text: "1 - 0.99^n is about n percent."
      - text: Run `ddsctl lab scale leaf=10`. Within a few seconds the root has divided the documents among the ten leaves.
        cost: 1

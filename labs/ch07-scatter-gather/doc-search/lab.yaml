version: 1
short_path: true
title: Document search with scatter/gather
chapter: 7
pattern: scatter/gather
section: "Hands On: Distributed Document Search"
terms: [scatter/gather, distributed search, fan-out, inverted index, postings list, straggler, deadline, hedged request]
summary: A root can look up each word of a query on a different leaf, in parallel. Measure what that speeds up and what one slow leaf costs, and then write that root.

services:
  corpus: {kind: corpus, role: job}
  leaf-1: &leaf
    kind: search
    role: leaf
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  leaf-2: *leaf
  leaf-3: *leaf
  leaf-4: *leaf
  root:
    kind: search
    role: root
    ready:
      - http: {port: 8080, path: /readyz}
    stats: {reader: prometheus, port: 8080}

links:
  - {from: host, to: root, port: 8080, label: your queries}
  - {from: client, to: root, port: 8080, label: queries}
  - {from: root, to: leaf-1, port: 8080}
  - {from: root, to: leaf-2, port: 8080}
  - {from: root, to: leaf-3, port: 8080}
  - {from: root, to: leaf-4, port: 8080}

workloads:
  # Each query has four words.
  - name: readers
    target: http://root:8080
    arrival: {process: poisson, rate: 10}
    timeout: 2s
    answered_by: X-Answer # complete or partial
    mix:
      - {operation: request, path: "/search?q=light+darkness+day+night"}
      - {operation: request, path: "/search?q=water+wine+bread+oil"}
      - {operation: request, path: "/search?q=heaven+earth+sea+made"}
      - {operation: request, path: "/search?q=king+sword+city+people"}

urls:
  - {service: root, port: 8080, scheme: http, path: "/search?q=light+darkness", label: the search}

experiments:
  - name: parallel-lookups
    label: search for four words
    about: each lookup takes 20 ms
    condition: A query has four words, and each lookup is a fixed wait of 20 ms.
    view: query
    window: 6s
    figure: median query latency
    value: p50{workload=readers}
    must: &complete
      - {expect: "share{workload=readers,by=partial} < 5%", otherwise: results are partial, trade_off: true}
    price_in_words: A query needs four leaves instead of one, and waits for the slowest.
    designs:
      - label: ask one leaf
      - label: scatter the words
        variant: parallel
        should: help
        why: Four leaves look up one word each, at the same time.
  - name: straggler
    label: slow down a leaf
    about: leaf-4 becomes a straggler, and needs 300 ms longer
    condition: One of four leaves needs 300 ms longer. The root hedges after 60 ms.
    view: query
    steps:
      - inject: [delay, "root->leaf-4", --delay, 300ms]
    lasts: true
    settle: 2s
    window: 6s
    figure: median query latency
    value: p50{workload=readers}
    must: *complete
    price:
      figure: repeated lookups
      value: stat:search_hedges_total_per_second
      unit: /s
      worth: Worth it while the leaves have spare capacity. Under overload, it adds to the load.
    designs:
      - {label: no hedging, variant: parallel}
      - label: hedge late lookups
        variant: hedged
        should: help
        costs: more
        why: After 60 ms, the root asks a second leaf, and uses the first response.

try:
  - label: send a query
    run: curl -sS -w 'seconds   %{time_total}\n' 'http://127.0.0.1:20700/search.txt?q=light+darkness+day+night&limit=0' | grep -E '^(total|hedged|seconds)'
    about: the time of one query with four words
  - label: freeze that leaf
    run: ddsctl fault inject pause leaf-4
    about: it never responds, so a query needs a deadline or a hedged request
  - label: kill that leaf
    run: ddsctl fault inject kill leaf-4
    about: is a dead leaf worse than a slow one?

variants:
  parallel:
    about: the root looks up all words at once, each on a different leaf
    files: {root.py: root_parallel.py}
  hedged:
    about: the root also asks a second leaf if a lookup takes more than 60 ms
    files: {root.py: root_hedged.py}

outcome:
  figures:
    - name: median query
      value: "p50{workload=readers}"
      unit: s
      bad_if: "> 200ms"
      bad: "the median query takes {value}"
      good: "the median query takes {value}"
    - name: partial results
      value: "answered{workload=readers, by=partial|none}"
      total: "answered{workload=readers}"
      bad_if: "> 1%"
      bad: "{value} of results are incomplete"
      good: all results are complete

views:
  - name: query
    title: one query and its lookups
    widget: waterfall
    request: {to: root, operation: GET /search*, pick: typical}
  - name: lookups
    title: lookups by leaf
    widget: shares
    unit: /s
    series:
      - {value: "outcomes{from=root, outcome=ok}", row: lookups, part: "{to}"}
      - {value: "answered{by=complete|partial}", row: queries, part: "{by}"}
      - {value: failures, row: queries, part: failed}
    tones: {complete: good, partial: bad, failed: bad}

lesson:
  - show: One query
    code: One word after another
    claims:
      - {text: six verses contain all four words, prints: '(?m)^total +6$'}
      - {text: the root sent five requests to leaves, prints: '(?m)^asked +5$'}
      - {text: the query took at least 80 ms, prints: '(?m)^seconds +(0[.,](0[89]|[1-9])|[1-9])'}
  - exercise: four-words
    question: Four leaves look up one word each, in parallel. How long does a query take?
    quantity: median query latency with healthy leaves
    baseline: on a single leaf
    given: 80
    view: query
    moment:
      when: ["p50{workload=readers} < 0.07", "succeeded > 3"]
      window: 2s
      mark: root
      text: The four lookups run at the same time, so a query takes little longer than one of them.
  - show: Four leaves at once
    variant: parallel
    experiment: parallel-lookups
    conclusion: Scatter/gather answers one query sooner, because its leaves work at the same time.
    claims:
      - {text: four leaves found the same six verses, prints: '(?m)^total +6$'}
      - {text: median latency with four leaves, expect: "p50{workload=readers} < 80ms"}
    window: 2s
  - exercise: slowest
    question: A query needs four leaves, and one takes 320 ms instead of 20 ms. What is the median query latency?
    answered_by: A slow leaf
  - show: A slow leaf
    variant: parallel
    view: query
    nodes: [root, leaf-4]
    claims:
      - {text: median latency of leaf-1, expect: "p50{from=root,to=leaf-1} < 80ms"}
      - {text: median latency of a query, expect: "p50{workload=readers} > 310ms", and: "p50{workload=readers} < 480ms"}
      - {text: queries that fail, expect: "errors{workload=readers} < 1%"}
    moment:
      before: ["p50{workload=readers} < 0.15"]
      when: ["p50{workload=readers} > 0.28", "faults > 0"]
      window: 5s
      mark: leaf-4
      main: true
      text: Only leaf-4 is slow, but a query has to wait for all of its lookups.
  - exercise: dead-leaf
    question: Each of four leaves holds the whole index. One dies. How many queries fail?
    answered_by: A dead leaf
  - show: A dead leaf
    variant: parallel
    view: lookups
    nodes: [root, leaf-2]
    claims:
      - {text: leaves that the root uses, expect: "last(stat:search_leaves_usable{node=root}) == 3"}
      - {text: the root has suspended leaf-2, prints: '(?m)^leaf-2:8080 .* true '}
      - {text: queries that fail, expect: "errors{workload=readers} < 2%"}
    moment:
      when: ["outcomes{from=root, to=leaf-2, outcome=ok} == 0", "failures < 1", "succeeded > 3"]
      mark: lookups
      text: Each leaf has the whole index, so the others take over the lookups of leaf-2, and the queries are still answered.
  - exercise: hedge
    fixes: A slow leaf
    problem: A query waits for all of its lookups, so one slow leaf makes the whole query slow.
    experiment: straggler
    conclusion: The root asks a second leaf if the first one is late, so a query no longer waits for the slow leaf.
    code: Scatter, hedge and gather
    view: query
    nodes: [root, leaf-4]
    moment:
      when: ["faults > 0", "stat:search_hedges_total_per_second > 2", "p50{workload=readers} < 0.19"]
      mark: leaf-4
      text: The root asks a second leaf and cancels the slow call, so the query no longer waits for leaf-4.

answers: answers.yaml
exercises:
  - id: four-words
    title: How long four words take
    points: 2
    variant: parallel
    text: |
      A leaf needs 20 ms to look up a word, so a single leaf needs 80 ms for a query with four words. Now each word is looked up on a different
      leaf, in parallel, and the root combines the results (*scatter/gather*). Each of the root's two rounds of requests adds a few milliseconds.

      What is the median latency of a query, in milliseconds?
    predict:
      number:
        unit: ms
        min: 0
        max: 1000
        measure:
          steps: []
          settle: 1s
          window: 3s
          value: p50{workload=readers}
          scale: 1000
        tolerance: {absolute: 20}
    hints:
      - text: All four lookups start at the same time. When is the last one done?
      - text: At that point the root has the document IDs, but not their texts. It sends a second round of requests for the texts of the best ten. That takes a leaf 1 ms, and each round also spends some time on the network.
        cost: 1
    personal:
      parameters:
        delay: [15, 35, 55, 75, 95, 120, 145, 175, 210, 250]
      text: |
        A leaf needs 20 ms to look up a word, so a single leaf would need 80 ms for a query with four words. Here, each word is looked up on a
        different leaf, in parallel. The root needs two rounds of requests, and each adds a few milliseconds. Now the leaves are far away: every
        request to them takes {{delay}} ms longer.

        What is the median latency of a query, in milliseconds?
      number:
        measure:
          steps:
            - inject: [delay, "root->leaf-*", --delay, "{{delay}}ms"]
          settle: 2s
        tolerance: {absolute: 25, relative: 0.1}

  - id: slowest
    title: Three fast leaves and a slow one
    variant: parallel
    text: |
      Every query needs one lookup from each of four leaves, in parallel. One leaf becomes a *straggler*, much slower than the rest: it takes 320 ms
      instead of 20 ms. What happens to the median query latency?
    predict:
      choices:
        - {key: a, text: "a quarter of the work is slow: it becomes about 95 ms, the mean"}
        - {key: b, text: "it becomes about 320 ms, the time of the slow lookup"}
        - {key: c, text: "it stays at about 20 ms: most leaves are fast, and this is the median"}
        - {key: d, text: "it becomes about 1,300 ms: each of the four lookups has to wait for that leaf"}
    hints:
      - text: Can the root tell which documents are in all four lists if it has only three of them?
      - text: "Try it: `ddsctl fault inject delay 'root->leaf-4' --delay 300ms --for 20s`, then `ddsctl traffic show`"
        cost: 1

  - id: dead-leaf
    title: A leaf dies
    variant: parallel
    text: |
      Each of the four leaves holds the whole index, and the root retries a failed lookup. `leaf-2` dies. What fraction of queries fail in the next
      ten seconds?
    predict:
      choices:
        - {key: a, text: "all of them: each query has four words, and one of the words goes to leaf-2"}
        - {key: b, text: "a quarter: one word in four goes to leaf-2"}
        - {key: c, text: "almost none, and the results are complete"}
        - {key: d, text: "none, but the documents that leaf-2 held are missing from the results"}
    hints:
      - text: What does leaf-2 have that the other leaves do not have?
      - text: "Try it: `ddsctl fault inject kill leaf-2 --for 10s`, then `ddsctl traffic show`"
        cost: 1

  - id: hedge
    title: Do not wait for the slow leaf
    points: 3
    needs: [slowest]
    text: |
      Now write that root yourself, and make it cope with a slow leaf. Make a copy of the lab (`ddsctl lab init doc-search ./my-doc-search`),
      change `fetch` in `root.py`, and apply the change (`ddsctl lab apply ./my-doc-search`). The top of the file lists the calls that you need.

      1. **Scatter.** Start all lookups before you wait for any, and spread them evenly over the leaves. There may be more words than leaves.
      2. **Set a *deadline*.** After 1 s, return the lists that have arrived, and leave out the other words. The root marks that result as partial.
      3. **Hedge.** If a lookup is not done after 60 ms, call its `hedge()`. That sends a *hedged request*: the same lookup to a second leaf.

      Each part has its own check, so you can do one at a time.
    edit:
      files: [root.py]
      all: true
      checks:
        - text: the root looks up all words at once, on different leaves
          command: {node: root, run: [python3, /app/checks.py, parallel], timeout: 45s}
          simulated: true
        - text: after 1 s, it returns the lists that have arrived
          command: {node: root, run: [python3, /app/checks.py, deadline], timeout: 45s}
          simulated: true
        - text: it hedges late lookups, and no others
          command: {node: root, run: [python3, /app/checks.py, hedging], timeout: 45s}
          simulated: true
        - text: while leaf-4 is 300 ms late, nine out of ten queries take less than 300 ms
          steps:
            - inject: [delay, "root->leaf-4", --delay, 300ms]
            - wait: 1s
          expect: p90{workload=readers} < 300ms
          window: 4s
    hints:
      - text: "`look_up` returns at once, and only `result` waits. So collect the lookups in one loop, and their results in a second one. Word number `i` can go to `leaves[i % len(leaves)]`."
      - text: "Between the two loops, `wait(lookups, 1)` waits for all lookups together. After that, take only the results of those that are `done()`. To hedge, wait twice: first for 0.06 s, and then for the rest of the second."
      - text: |
          Make this the body of `fetch`:

          ```python
          lookups = []
          for i, word in enumerate(words):
              lookups.append(leaves[i % len(leaves)].look_up(word))
          wait(lookups, 0.06)
          for lookup in lookups:
              if not lookup.done():
                  lookup.hedge()
          wait(lookups, 0.94)
          done = [lookup for lookup in lookups if lookup.done()]
          return {lookup.word: lookup.result() for lookup in done}
          ```
        cost: 2

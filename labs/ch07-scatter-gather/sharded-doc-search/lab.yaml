version: 1
title: Sharded document search
chapter: 7
pattern: scatter/gather
section: "Hands On: Sharded Document Search"
terms: [scatter/gather, distributed search, document partitioning, term partitioning, partial result, graceful degradation, deadline, tail latency, replication factor]
summary: Each leaf holds a quarter of the documents, and gets every query. Kill one leaf, freeze another, and look at the results. Another design shards the index by word instead.

services:
  program: {kind: install, role: init}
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
  # How many verses contain these words? A header of each answer tells whether it is complete.
  - name: readers
    target: http://root:8080
    arrival: {process: poisson, rate: 40}
    connections: 32
    timeout: 2s
    answered_by: X-Answer
    mix:
      - {operation: request, path: "/search?limit=0&q=light+darkness"}
      - {operation: request, path: "/search?limit=0&q=water+wine"}
      - {operation: request, path: "/search?limit=0&q=jesus+love"}
      - {operation: request, path: "/search?limit=0&q=king+david"}
      - {operation: request, path: "/search?limit=0&q=heaven+earth"}
      - {operation: request, path: "/search?limit=0&q=moses+egypt"}
      - {operation: request, path: "/search?limit=0&q=bread"}
      - {operation: request, path: "/search?limit=0&q=jerusalem"}
      - {operation: request, path: "/search?limit=0&q=sword"}
      - {operation: request, path: "/search?limit=0&q=mercy"}

urls:
  - {service: root, port: 8080, scheme: http, path: "/search?q=light+darkness", label: the search}

experiments:
  - name: dead-leaf
    label: kill a leaf
    about: leaf-3 holds a quarter of the verses
    condition: All designs have four shards. The dead leaf holds a quarter of the verses.
    view: parts
    needs:
      - until: share{workload=readers,by=complete} > 95% for 2s # a new leaf first builds its index
    steps:
      - inject: [kill, leaf-3]
    lasts: true
    window: 5s
    figure: results that lack verses
    value: share{workload=readers,by=partial}
    price_in_words: Replicas double the index that each leaf keeps in memory.
    designs:
      - label: one leaf per shard
      - label: replicate each shard
        variant: replicated
        should: help
        why: A second leaf holds the same verses. Results only lack them for a moment, until the root has failed over to it.
      - label: only hedge requests
        variant: hedged
        should: not-help
        why: A hedged request goes to a second leaf with the same verses, and there is none.

try:
  - label: partition by term
    variant: by-word
  - label: send a query
    run: curl -sS 'http://127.0.0.1:20710/search.txt?q=light+darkness&limit=0' | grep -v -E '^(words|hits)'
    about: the number of matches, and whether every shard responded
  - label: freeze a leaf
    run: ddsctl fault inject pause leaf-2
    about: it accepts connections, but never responds

variants:
  by-word:
    about: the index is partitioned by term, not by document
    files: {root.py: root_by_word.py}
    views:
      - name: parts
        title: responses by term shard
        widget: levels
        unit: /s
        window: 2s
        series:
          - {value: "stat:search_parts_total_per_second{leaf!=none}", row: "words {part}", part: "{leaf}"}
          - {value: "stat:search_parts_total_per_second{leaf=none}", row: "words {part}", part: missing}
          - {value: "answered{by=complete|partial}", row: results, part: "{by}"}
          - {value: failures, row: results, part: failed}
        tones: {missing: bad, complete: good, partial: bad, failed: bad}
  replicated:
    about: two leaves hold each shard
    files: {root.py: root_replicated.py}
  hedged:
    about: the root may repeat a late request, but each shard is still on one leaf
    files: {root.py: root_hedged.py}

outcome:
  figures:
    - name: partial results
      value: "answered{workload=readers, by=partial|none}"
      total: "answered{workload=readers}"
      bad_if: "> 1%"
      bad: "{value} of results are incomplete"
      good: all results are complete

views:
  - name: parts
    title: responses by shard
    widget: levels
    unit: /s
    window: 2s
    series:
      - {value: "stat:search_parts_total_per_second{leaf!=none}", row: "verses {part}", part: "{leaf}"}
      - {value: "stat:search_parts_total_per_second{leaf=none}", row: "verses {part}", part: missing}
      - {value: "answered{by=complete|partial}", row: results, part: "{by}"}
      - {value: failures, row: results, part: failed}
    tones: {missing: bad, complete: good, partial: bad, failed: bad}
  - name: leaves
    title: searches by leaf, and query results
    widget: shares
    unit: /s
    series:
      - {value: "outcomes{from=root, to=leaf-*, outcome=ok}", row: searches, part: "{to}"}
      - {value: "answered{by=complete|partial}", row: results, part: "{by}"}
      - {value: failures, row: results, part: failed}
    tones: {complete: good, partial: bad, failed: bad}

lesson:
  - show: Every leaf answers
    claims:
      - {text: all four leaves were asked and have answered, prints: '(?m)^asked +4\s+answered +4$'}
      - {text: queries from users, expect: "achieved{workload=readers} > 32/s", and: "achieved{workload=readers} < 48/s"}
      - {text: requests to leaf-1, expect: "rate{from=root,to=leaf-1} > 32/s", and: "rate{from=root,to=leaf-1} < 48/s"}
  - exercise: missing
    question: One of four leaves dies, and has no replica. How many verses are still found?
    quantity: matching verses that are found
    baseline: with all leaves
    given: 100
    view: leaves
    nodes: [root, leaf-3]
    moment:
      when: ["outcomes{from=root, to=leaf-3, outcome=ok} < 1", "answered{by=partial} > 10", "answered{by=complete} == 0"]
      window: 1s
      mark: results
      text: No other leaf has the verses of leaf-3, so the results lack them.
  - exercise: stuck
    question: A leaf freezes. The root has a deadline of 400 ms, and suspends a leaf after three failures. What do clients see?
    answered_by: A frozen leaf
  - show: A frozen leaf
    quantity: latency of five queries in a row
    readings:
      - {label: query 1, match: 'seconds (\S+)', unit: s}
      - {label: query 2, match: '(?:seconds \S+\s+){1}seconds (\S+)', unit: s}
      - {label: query 3, match: '(?:seconds \S+\s+){2}seconds (\S+)', unit: s}
      - {label: query 4, match: '(?:seconds \S+\s+){3}seconds (\S+)', unit: s}
      - {label: query 5, match: '(?:seconds \S+\s+){4}seconds (\S+)', unit: s}
    conclusion: The first queries wait for the deadline. Then the root suspends the leaf, and responds at once. All results are partial.
    conclusion_if: [query 5 < query 1, results that are partial == 1]
    code: Merging partial results
    view: parts
    nodes: [root, leaf-2]
    needs:
      - run: {node: root, run: [/ddsctl, node, fetch, --until, '"complete":true', "http://127.0.0.1:8080/search?q=the&limit=0"], timeout: 15s}
    claims:
      - {text: the first query waited until the deadline, prints: '(?m)^seconds 0[.,][4-9]\d*(\s+seconds \S+){4}'}
      - {text: the fifth one did not, prints: '(?m)(seconds \S+\s+){4}seconds 0[.,][0-2]'}
      - {text: results that are partial, expect: "share{workload=readers,by=partial} > 95%"}
      - {text: queries that fail, expect: "errors{workload=readers} < 1%"}
    window: 2s
    moment:
      when: ["stat:search_parts_total_per_second{leaf=none} > 10", "answered{by=partial} > 15", "faults > 0"]
      window: 2s
      mark: missing
      main: true
      text: The root gives up on the frozen leaf, and responds without its verses.
  - exercise: copies
    fixes: missing
    problem: Each shard is on only one leaf. When that leaf dies, its verses are missing from the results.
    experiment: dead-leaf
    conclusion: Another leaf has a replica of the dead leaf's shard, so the results are complete again after a moment.
    code: Failing over to a replica
    view: leaves
    moment:
      when: ["state{node=leaf-3, state=down} == 1", "answered{by=complete} > 15", "answered{by=partial} == 0"]
      window: 4s
      mark: results
      text: leaf-3 is dead, but another leaf has a replica of its shard, so the results stay complete.
  - show: Divided by word
    code: Intersecting postings lists
    view: parts
    variant: by-word
    claims:
      - {text: a query needs one request per word, prints: 'jesus\s+asked +1\s+words +jesus, love\s+asked +2\s'}
      - {text: the texts of the verses need further requests, prints: 'asked +[3-5]'}
      - {text: requests to all leaves together, expect: "rate{from=root} > 45/s", and: "rate{from=root} < 85/s"}
    moment:
      when:
        - "stat:search_parts_total_per_second{leaf=leaf-1} < 28"
        - "stat:search_parts_total_per_second{leaf=leaf-1} > 5"
        - "answered{by=complete} > 30"
      window: 5s
      mark: results
      text: "A leaf now works on only some of the queries: those that contain one of its words."
  - exercise: whose-word
    view: parts

answers: answers.yaml
exercises:
  - id: missing
    title: What is missing
    points: 2
    text: |
      A hash spreads 31,102 verses over four leaves, with no replicas. The word `the` is in 24,091 of them. `leaf-3` dies, and the root returns a
      *partial result* from the remaining leaves. What percentage of these 24,091 verses does the root still find?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [kill, leaf-3]
          settle: 1s
          command:
            node: root
            run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/search?q=the&limit=0"]
            match: '"total":([0-9]+)'
            number: {min: 0}
          scale: 0.0041509
        tolerance: {absolute: 3}
    hints:
      - text: The hash of a verse's name (`Ge1:1`) decides which leaf holds the verse. The book that it belongs to does not matter.
      - text: Each leaf holds about a quarter of all verses, and also about a quarter of the verses that contain `the`.
        cost: 1

  - id: stuck
    title: A leaf that stops responding
    text: |
      Each shard is on a single leaf. `leaf-2` freezes: it still accepts connections but never responds. The root waits until its *deadline*, 400 ms
      after a query arrives, and suspends a leaf that fails three times in a row. What do clients see?
    predict:
      choices:
        - {key: a, text: each query takes 400 ms (the deadline) as long as the leaf is frozen; all results are partial}
        - {key: b, text: "the first queries take 400 ms (the deadline), and later ones are as fast as before; all results are partial"}
        - {key: c, text: "each query fails after two seconds, the client's timeout"}
        - {key: d, text: "only a small delay: the other leaves answer for leaf-2"}
    hints:
      - text: Read `ddsctl lab show sharded-doc-search root.py`. What does the root do when the deadline has passed? And when that happens again and again?
      - text: "Try it: `ddsctl fault inject pause leaf-2 --for 10s`, then `ddsctl traffic show`"
        cost: 1

  - id: whose-word
    title: Take a word away
    points: 2
    variant: by-word
    text: |
      The index is partitioned by term (`ddsctl lab up sharded-doc-search --variant by-word`). Break the lab so that queries for `light` fail, while
      `jesus`, `king` and `jerusalem` still get complete results.

      You need `ddsctl fault inject kill LEAF` and `ddsctl fault heal --all`. To try a word, run
      `curl -s 'http://127.0.0.1:20710/search.txt?q=light&limit=0'`.
    do:
      all: true
      checks:
        - text: a query for `light` fails
          command: {node: root, run: [/ddsctl, node, fetch, --any-status, --print, status, "http://127.0.0.1:8080/search?q=light&limit=0"], match: '^503'}
          within: 2s
        - text: a query for `jesus` gets a complete answer
          command: {node: root, run: [/ddsctl, node, fetch, --print, "header:X-Answer", "http://127.0.0.1:8080/search?q=jesus&limit=0"], match: '^complete'}
          within: 6s
        - text: a query for `king` gets a complete answer
          command: {node: root, run: [/ddsctl, node, fetch, --print, "header:X-Answer", "http://127.0.0.1:8080/search?q=king&limit=0"], match: '^complete'}
          within: 6s
        - text: a query for `jerusalem` gets a complete answer
          command: {node: root, run: [/ddsctl, node, fetch, --print, "header:X-Answer", "http://127.0.0.1:8080/search?q=jerusalem&limit=0"], match: '^complete'}
          within: 6s
    hints:
      - text: "Each word is held by one leaf. Ask a leaf whether it has a word: `ddsctl lab exec leaf-2 /ddsctl node fetch --any-status --print status 'http://127.0.0.1:8080/postings?word=light'`"
      - text: "Kill one leaf after another, and heal each one before the next: `ddsctl fault inject kill leaf-1`, `ddsctl fault heal --all`"
        cost: 1

  - id: copies
    title: Results that stay complete
    points: 3
    needs: [missing]
    text: |
      Make a copy of the lab (`ddsctl lab init sharded-doc-search ./my-sharded-doc-search`). The function `place` in its `root.py` decides which
      leaves hold each shard. Change it so that the results stay complete when any one leaf dies, and apply the change (`ddsctl lab apply ./my-sharded-doc-search`).

      The documents must stay divided among all four leaves: suppose that no leaf has room for all of them. The check kills two leaves, one at a time.
    edit:
      all: true
      files: [root.py]
      checks:
        - text: every leaf holds some of the shards, but not all
          command: {node: root, run: [python3, /app/checks.py, divided], timeout: 45s}
          simulated: true
        - text: whichever leaf is dead, the root finds every shard
          command: {node: root, run: [python3, /app/checks.py, failover], timeout: 45s}
          simulated: true
        - text: the documents are still divided among four leaves
          figure: leaves that a query asks
          command: {node: root, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/search?q=the&limit=0"], match: '"asked":([0-9]+)', number: {min: 4}}
          within: 20s # the leaves first build their new indexes
        - text: a leaf holds only a part of the 31,102 verses
          figure: verses on leaf-2
          command: {node: root, run: [/ddsctl, node, fetch, "http://leaf-2:8080/"], match: '"documents":([0-9]+)', number: {min: 1, max: 31101}}
          within: 3s
        - text: with leaf-1 dead, the root finds all 24,091 matching verses
          steps:
            - inject: [kill, leaf-1]
          command: &all-found # the root first has to notice
            node: root
            run: [/ddsctl, node, fetch, --any-status, --until, '"total":24091', --timeout, 10s, "http://127.0.0.1:8080/search?q=the&limit=0"]
            timeout: 30s
        - text: with leaf-3 dead, more than 95 % of the answers are complete
          steps:
            # One at a time: leaf-1 first has to build its index again.
            - run: {node: root, run: [/ddsctl, node, fetch, --until, '"documents":[1-9]', --timeout, 30s, "http://leaf-1:8080/"], timeout: 35s}
            - inject: [kill, leaf-3]
            - run: *all-found
            - wait: 1s
          expect: share{workload=readers,by=complete} > 95%
          window: 3s
          within: 12s
          weight: 2
    hints:
      - text: If `place` returns two leaves, both hold the shard, and the root asks the second one if the first one fails. Mind the last shard.
      - text: "`return [leaves[shard], leaves[(shard + 1) % len(leaves)]]`"
        cost: 2

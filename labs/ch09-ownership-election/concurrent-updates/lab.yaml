version: 1
title: Lost updates and compare-and-swap
chapter: 9
pattern: ownership election
section: Handling Concurrent Data Manipulation
terms: [lost update, race condition, read-modify-write, compare-and-swap, optimistic concurrency, contention, ETag]
summary: Three replicas increment the same counters, and lose updates. You count how many increments survive, fix the race with compare-and-swap, and measure what that costs.

services:
  program: {kind: install, role: init}
  etcd: {kind: etcd, role: store}
  tally-1: &tally
    kind: tally
    role: replica
    stats: {reader: prometheus, port: 8080}
    ready:
      - http: {port: 8080, path: /healthz}
  tally-2: *tally
  tally-3: *tally

links:
  - {from: host, to: tally-1, port: 8080, label: you}
  - {from: client, to: tally-1, port: 8080, label: votes}
  - {from: client, to: tally-2, port: 8080, label: votes}
  - {from: client, to: tally-3, port: 8080, label: votes}
  - {from: tally-1, to: etcd, port: 2379}
  - {from: tally-2, to: etcd, port: 2379}
  - {from: tally-3, to: etcd, port: 2379}

workloads:
  # Votes for a few candidates, sent to any replica.
  - name: votes
    target: [http://tally-1:8080/, http://tally-2:8080/, http://tally-3:8080/]
    arrival: {process: poisson, rate: 60}
    connections: 4
    timeout: 2s
    keys: {distribution: zipfian, count: 5, prefix: "candidate-"}
    mix: [{operation: request, method: POST, path: "/numbers/{key}/add"}]
    answered_by: X-Served-By

urls:
  - {service: tally-1, port: 8080, scheme: http, path: /numbers/candidate-0, label: the votes for one candidate}

experiments:
  - name: race
    label: race twelve clients
    about: they make 300 concurrent increments of one counter
    condition: Twelve clients increment the same counter at the same time.
    view: audits
    steps:
      - run:
          node: tally-1
          run: [/program/ddsctl, node, tally, audit, --replicas, "http://tally-1:8080,http://tally-2:8080,http://tally-3:8080"]
          timeout: 60s
    settle: 1s
    window: 1s
    figure: lost updates, out of 300
    command:
      node: tally-1
      run: [/program/ddsctl, node, fetch, "http://127.0.0.1:8080/metrics"]
      match: 'tally_audit\{clients="12",outcome="lost"\} (\d+)'
    price:
      figure: time for 300 increments
      command:
        node: tally-1
        run:
          - python3
          - -c
          - |
            import subprocess, time
            replicas = "http://tally-1:8080,http://tally-2:8080,http://tally-3:8080"
            began = time.monotonic()
            subprocess.run(["/program/ddsctl", "node", "tally", "audit", "--replicas", replicas], capture_output=True, check=True)
            print(time.monotonic() - began)
        timeout: 60s
      unit: s
      noise: 0.7 # it depends on the free processor time
      worth: Worth it whenever an update must count. The more clients write to one key, the longer they spend on retries.
    designs:
      - label: read, then write
      - label: use compare-and-swap
        variant: compare
        should: help
        costs: more
        why: If the counter has changed since the read, the replica starts again.

try:
  - run: ddsctl lab exec tally-1 /ddsctl node tally audit --replicas http://tally-1:8080,http://tally-2:8080,http://tally-3:8080
    about: make 300 concurrent increments, and count how many are lost
  - label: race two clients
    run: ddsctl lab exec tally-1 /ddsctl node tally audit --clients 2 --replicas http://tally-1:8080,http://tally-2:8080,http://tally-3:8080
    about: are two enough to lose an update?
  - label: count the conflicts
    run: curl -sS http://127.0.0.1:20931/figures.txt
    about: how often tally-1 had to start an increment again
  - label: increment a counter
    run: curl -si -X POST http://127.0.0.1:20931/numbers/likes/add | grep -iE '^(http|etag|[0-9])'
    about: the ETag is the counter's version

variants:
  compare:
    about: replicas write with compare-and-swap, and retry after a conflict
    files: {tally.py: tally_compare.py}

outcome:
  figures:
    - name: lost updates
      value: "stat:tally_replaced_total_per_second{version=newer}"
      total: stat:tally_replaced_total_per_second
      window: 5s
      bad_if: "> 0"
      bad: "{value} of writes overwrite an update"
      good: no update is lost

views:
  - name: writes
    title: writes by outcome
    widget: levels
    draw: history
    window: 30s
    unit: /s
    series:
      - {value: "stat:tally_replaced_total_per_second{version=read}", row: add to the latest value, part: correct}
      - {value: "stat:tally_replaced_total_per_second{version=newer}", row: overwrite a newer value, part: lost}
      - {value: "stat:tally_conflicts_total_per_second", row: see a conflict and retry, part: retry}
    tones: {correct: good, lost: bad, retry: warn}
  - name: audits
    title: acknowledged increments
    widget: levels
    series:
      - &counted {value: "stat:tally_audit{outcome=counted}", row: "{clients} clients", part: counted}
      - {value: "stat:tally_audit{outcome=lost}", row: "{clients} clients", part: lost}
    tones: {counted: good, lost: bad}
    note: &latest the latest audit for each number of clients
  - name: attempts
    title: attempts for 300 increments
    widget: levels
    series:
      - *counted
      - {value: "stat:tally_audit{outcome=repeated}", row: "{clients} clients", part: failed attempts}
    tones: {counted: good, failed attempts: warn}
    note: *latest

lesson:
  - show: A number and its version
    claims:
      - {text: both responses have a version and a value, prints: '(?i)(etag: "\d+"\s+\d+\s*){2}'}
      - {text: votes that fail, expect: "errors{workload=votes} < 1%"}
    window: 2s
  - exercise: how-many-are-lost
    question: Twelve clients increment one counter without a lock. How many updates are lost?
    quantity: lost updates
    conclusion: The replicas overwrite each other's updates, although each one was acknowledged.
    code: Read, modify, write
    view: audits
    moment:
      when: ["stat:tally_audit{clients=12, outcome=lost} > 150", "stat:tally_audit{clients=12, outcome=counted|lost} == 300"]
      window: 1s
      mark: 12 clients
      main: true
      text: Every increment was acknowledged, but most of them are missing from the counter.
  - show: Only two clients
    view: audits
    claims:
      - {text: all 300 increments were acknowledged, prints: '300 acknowledged'}
      - {text: at least a fifth of them are lost, prints: 'lost \([2-5]\d\.\d %\)'}
    moment:
      when: ["stat:tally_audit{clients=2, outcome=lost} > 0"]
      window: 1s
      mark: "2 clients"
      text: Even with only two clients, increments are lost.
  - exercise: too-late
  - exercise: lose-nothing
    fixes: how-many-are-lost
    problem: Replicas read the same value and overwrite each other's increments. Every increment is acknowledged, but most of them are lost.
    experiment: race
    conclusion: With compare-and-swap, a replica retries instead of overwriting a newer value, so every increment is counted.
    code: The compare-and-swap loop
    view: audits
    moment:
      after: ["faults == 0"] # a later check kills a replica
      when: ["stat:tally_audit{clients=12, outcome=lost} == 0", "stat:tally_audit{clients=12, outcome=counted} > 0"]
      window: 1s
      mark: 12 clients
      text: The same twelve clients add again, and every increment is counted.
  - show: Replicas that compare
    quantity: increments with compare-and-swap
    conclusion_if: [lost == 0, retried after a conflict > 0]
    readings:
      - {label: acknowledged, match: '(\d+) acknowledged'}
      - {label: lost, match: '(\d+) lost'}
      - {label: retried after a conflict, match: '(\d+) conflicts'}
    code: Compare-and-swap in etcd
    view: writes
    variant: compare
    claims:
      - {text: no increment is lost, prints: '300 acknowledged, 300 counted, 0 lost'}
      - {text: there were between 60 and 299 conflicts, prints: ', ([6-9]\d|[12]\d\d) conflicts'}
    moment:
      when: ["stat:tally_conflicts_total_per_second > 10", "stat:tally_replaced_total_per_second{version=newer} == 0"]
      mark: see a conflict and retry
      text: No write replaces a newer value any more. The replica retries instead.
  - exercise: what-it-costs
    question: Twelve clients use compare-and-swap. How many attempts fail per increment?
    quantity: failed attempts per update
    baseline: limit with two clients
    given: 1
    view: attempts
    moment:
      when: ["stat:tally_audit{clients=12, outcome=repeated} > 500", "stat:tally_audit{clients=12, outcome=lost} == 0"]
      window: 1s
      mark: "12 clients"
      text: Nothing is lost, but twelve clients need many failed attempts for that.

answers: answers.yaml
exercises:
  - id: too-late
    title: A conditional write
    text: |
      A write can be conditional. With the header `If-Match: "VERSION"`, a replica writes only if the counter still has that version.

      Act as a client with a stale version. Set the counter `stock` to 12: `curl -i -X PUT -d 12 http://127.0.0.1:20931/numbers/stock`. Then
      set it to 10, as another client might. Now try to change it, on the condition that it still has the version from your first write.
    do:
      all: true
      checks:
        - text: the stock is 10
          command: {node: tally-2, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/numbers/stock"], match: "^10$"}
        - text: tally-1 has refused a write to the stock because it named an older version that the stock really had, and nobody has forced one since
          command: {node: tally-1, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/figures"], match: '"overtaken":"stock"'}
    hints:
      - text: "The response has the version in its `ETag` header. curl sends a header with `-H`, and the version needs its double quotes."
      - text: "If the first response had `ETag: \"57\"`, send `curl -i -X PUT -d 9 -H 'If-Match: \"57\"' http://127.0.0.1:20931/numbers/stock` after the second write."
        cost: 1

  - id: how-many-are-lost
    title: Lost updates
    points: 2
    text: |
      Twelve clients add one to the same counter, 300 times in total. Each client sends its next request as soon as it has a response. The
      three replicas read, add and write without a lock or a version check, and acknowledge every increment. What percentage of the
      increments are missing from the counter at the end?

      The check counts them.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          settle: 1s
          command: &audit
            node: tally-1
            run: [/ddsctl, node, tally, audit, --replicas, "http://tally-1:8080,http://tally-2:8080,http://tally-3:8080"]
            timeout: 60s
            match: 'lost \((\S+) %\)'
            number: {min: 0}
        # Repeated runs lose 76 to 88 %, depending on how closely the twelve clients keep in step. Good reasoning leads to an answer between
        # 83 and 92 %.
        tolerance: {absolute: 15}
    hints:
      - text: Suppose all twelve clients read before the first one writes. By how much has the counter grown when all of them have written?
      - text: It grows by one or two per twelve increments.
        cost: 1

  - id: what-it-costs
    title: The cost of contention
    points: 2
    needs: [how-many-are-lost]
    variant: compare
    text: |
      With compare-and-swap, a replica retries if another one has written since it read the counter. With two clients, at most one
      attempt fails per increment. Now twelve clients make the increments. How many attempts fail *per increment*, on average?
    predict:
      number:
        min: 0
        max: 1000
        measure:
          settle: 1s
          command: {<<: *audit, match: ', (\d+) conflicts'}
          scale: 0.00333333
        tolerance: {absolute: 3.5}
    hints:
      - text: Each successful write spoils the attempt of every rival that has read the counter, but not written yet. How many rivals are there?
      - text: There are eleven rivals, and about half of them are between their read and their write.
        cost: 1

  - id: lose-nothing
    title: Prevent lost updates
    points: 3
    needs: [how-many-are-lost]
    text: |
      Make a copy of the lab (`ddsctl lab init concurrent-updates ./my-concurrent-updates`), and change `add` in `tally.py` so that no
      increment is lost or counted twice. All three replicas run this file, and its first lines describe the calls to etcd that you can use.
      An increment must succeed even if other replicas write first dozens of times in a row. It may raise an exception if that goes on for
      much longer, or if etcd does not respond. Then apply the change (`ddsctl lab apply ./my-concurrent-updates`).

      The check first lets a rival write at the worst moments, and then repeats the audit. Finally, twelve clients add and read for six
      seconds while one replica is killed. A correct counter must be able to explain all their responses.
    edit:
      files: [tally.py]
      all: true
      checks:
        - text: an increment is counted once, whenever a rival writes
          simulated: true
          command: {node: tally-1, run: [python3, /app/check.py, rivals], timeout: 30s}
        - text: an increment is not counted twice if etcd's response is lost
          simulated: true
          command: {node: tally-1, run: [python3, /app/check.py, failures], timeout: 30s}
        - text: no increment is lost if all three replicas write the same counter at the same time
          figure: lost increments
          command: {<<: *audit, match: '(-?\d+) lost', number: {max: 0}}
        - text: each of the three replicas accepts increments
          steps:
            - run: {node: tally-1, run: [/ddsctl, node, fetch, --method, POST, "http://tally-1:8080/numbers/check/add"]}
            - run: {node: tally-2, run: [/ddsctl, node, fetch, --method, POST, "http://tally-2:8080/numbers/check/add"]}
          command: {node: tally-3, run: [/ddsctl, node, fetch, --method, POST, "http://tally-3:8080/numbers/check/add"]}
        - text: no acknowledged increment is lost, although a replica dies
          history:
            model: counter
            target: ["http://tally-1:8080/numbers/", "http://tally-2:8080/numbers/", "http://tally-3:8080/numbers/"]
            clients: 12
            keys: 2
            rate: 150
            duration: 6s
            timeout: 2s
            during:
              - wait: 3s
              - inject: [kill, tally-3]
            counts:
              lost: {max: 0}
              ok: {min: 60}
    hints:
      - text: An update is lost if the counter changes between your read and your write. Who can notice that at the very moment of the write?
      - text: "`write_if` tells you that another replica was faster. Is the sum that you have computed still right then?"
      - text: Repeat both the read and the conditional write until the write succeeds. Do not repeat after an exception, because that write may have happened.
      - text: |
          Make this the body of `add`:

          ```python
          while True:
              value, version = read(name)
              if write_if(name, value + amount, version):
                  return value + amount
          ```
        cost: 1

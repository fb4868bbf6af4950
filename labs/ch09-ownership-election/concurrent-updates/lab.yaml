version: 1
title: Concurrent updates
chapter: 9
pattern: ownership election
summary: Three replicas add to the same numbers. You count how many of their additions survive. Then they compare versions, and you measure what that costs.

services:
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

try:
  - run: curl -i -X POST http://127.0.0.1:20931/numbers/likes/add
    about: add one; the ETag is the number's version
  - run: ddsctl lab exec tally-1 /ddsctl node tally audit --replicas http://tally-1:8080,http://tally-2:8080,http://tally-3:8080
    about: make many additions at the same time, and count how many were lost
  - run: ddsctl lab show concurrent-updates
    about: "the guide: what to predict, do and watch, and why it happens"

variants:
  compare:
    about: a replica writes a number only if it has not changed since the replica read it
    compose: compose.compare.yaml

views:
  - name: writes
    title: what the replicas' additions to the same numbers do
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
    title: what became of the acknowledged additions
    widget: levels
    series:
      - &counted {value: "stat:tally_audit{outcome=counted}", row: "{clients} clients", part: counted}
      - {value: "stat:tally_audit{outcome=lost}", row: "{clients} clients", part: lost}
    tones: {counted: good, lost: bad}
    note: &latest the latest audit for each number of clients
  - name: attempts
    title: the attempts that 300 additions have needed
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
    view: audits
    moment:
      when: ["stat:tally_audit{clients=12, outcome=lost} > 150"]
      window: 1s
      mark: 12 clients
      main: true
      text: Every addition was acknowledged, but most of them are missing from the number.
  - show: Only two clients
    view: audits
    claims:
      - {text: all 300 additions were acknowledged, prints: '300 acknowledged'}
      - {text: at least a fifth of them is lost, prints: 'lost \([2-5]\d\.\d %\)'}
    moment:
      when: ["stat:tally_audit{clients=2, outcome=lost} > 0"]
      window: 1s
      mark: "2 clients"
      text: Even with only two clients, additions are lost.
  - exercise: too-late
  - exercise: lose-nothing
    view: audits
    moment:
      after: ["faults == 0"] # a later check kills a replica
      when: ["stat:tally_audit{clients=12, outcome=lost} == 0", "stat:tally_audit{clients=12, outcome=counted} > 0"]
      window: 1s
      mark: 12 clients
      text: The same twelve clients add again, and every addition is counted.
      cure: {of: how-many-are-lost, figure: additions that are lost, value: "stat:tally_audit{clients=12, outcome=lost}"}
  - show: Replicas that compare
    view: writes
    variant: compare
    claims:
      - {text: no addition is lost, prints: '300 acknowledged, 300 counted, 0 lost'}
      - {text: there were between 60 and 299 conflicts, prints: ', ([6-9]\d|[12]\d\d) conflicts'}
    moment:
      when: ["stat:tally_conflicts_total_per_second > 10", "stat:tally_replaced_total_per_second{version=newer} == 0"]
      mark: see a conflict and retry
      text: No write replaces a newer value any more. The replica tries again instead.
  - exercise: what-it-costs
    view: attempts
    moment:
      when: ["stat:tally_audit{clients=12, outcome=repeated} > 500", "stat:tally_audit{clients=12, outcome=lost} == 0"]
      window: 1s
      mark: "12 clients"
      text: Nothing is lost, but twelve clients need many failed attempts for that.

answers: answers.yaml
exercises:
  - id: too-late
    title: Too late
    text: |
      A write can have a condition. With the header `If-Match: "VERSION"`, a replica writes only if the number still has that version.

      Play a client that is too late. Set the number `stock` to 12: `curl -i -X PUT -d 12 http://127.0.0.1:20931/numbers/stock`. Then set it
      to 10, as another client might. Now try to change it, on the condition that it still has the version from your first write.
    do:
      all: true
      checks:
        - text: the stock is 10
          command: {node: tally-2, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/numbers/stock"], match: "^10$"}
        - text: tally-1 has refused a write to the stock because it named an older version that the stock really had, and nobody has forced one since
          command: {node: tally-1, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/figures"], match: '"overtaken":"stock"'}
    hints:
      - text: "The response has the version in its header `ETag`. curl sends a header with `-H`, and the version needs its double quotes."
      - text: "If the first response had `ETag: \"57\"`, send `curl -i -X PUT -d 9 -H 'If-Match: \"57\"' http://127.0.0.1:20931/numbers/stock` after the second write."
        cost: 1

  - id: how-many-are-lost
    title: Lost updates
    points: 2
    text: |
      Twelve clients add one to the same number, 300 times in total. Each client sends its next request as soon as it has a response. The
      three replicas read, add and write, and acknowledge every addition. What percentage of the additions is missing from the number at the
      end?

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
      - text: Suppose all twelve clients read before the first one writes. By how much has the number grown when all of them have written?
      - text: It grows by one or two per twelve additions.
        cost: 1

  - id: what-it-costs
    title: The cost of comparing
    points: 2
    needs: [how-many-are-lost]
    variant: compare
    text: |
      In the variant `compare`, a replica starts again if another one has written since it read the number. With two clients, about 0.5
      attempts fail per addition. Now twelve clients make the additions. How many attempts fail *per addition*, on average?
    predict:
      number:
        min: 0
        max: 1000
        measure:
          steps:
            - run: {node: tally-1, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/figures"], match: '"update":"compare"'}
          settle: 1s
          command: {<<: *audit, match: ', (\d+) conflicts'}
          scale: 0.00333333
        tolerance: {absolute: 3.5}
    hints:
      - text: An attempt fails if a rival writes first. How many rivals does each client have now?
      - text: One rival causes about half a failed attempt per addition, and there are eleven.
        cost: 1

  - id: lose-nothing
    title: Lose nothing
    points: 3
    needs: [how-many-are-lost]
    text: |
      Make a copy of the lab (`ddsctl lab init concurrent-updates ./my-concurrent-updates`), and change the replicas' `command` in its
      `compose.yaml` so that no addition is lost. All three must still accept additions. `ddsctl node tally --help` lists the options.
      Apply your change (`ddsctl lab apply ./my-concurrent-updates`).

      The check repeats the audit. Then twelve clients add to two numbers and read them through all replicas for six seconds, while one
      replica is killed. The check verifies that a correct counter could have given all these answers.
    edit:
      files: [compose.yaml]
      settings: [services.tally-*.command]
      all: true
      checks:
        - text: no addition is lost if all three replicas write the same number at the same time
          command: {<<: *audit, match: '(-?\d+) lost', number: {max: 0}}
        - text: each of the three replicas accepts additions
          steps:
            - run: {node: tally-1, run: [/ddsctl, node, fetch, --method, POST, "http://tally-1:8080/numbers/check/add"]}
            - run: {node: tally-2, run: [/ddsctl, node, fetch, --method, POST, "http://tally-2:8080/numbers/check/add"]}
          command: {node: tally-3, run: [/ddsctl, node, fetch, --method, POST, "http://tally-3:8080/numbers/check/add"]}
        - text: no acknowledged addition is lost, although a replica dies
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
      - text: The replicas support two ways to write.
      - text: "Use `command: [node, tally, --update, compare]`."
        cost: 1

version: 1
short_path: true
title: Retry storms and retry budgets
chapter: 16
edition: 2
pattern: retry storm
section: The Thundering Herd
terms: [retry, retry storm, retry amplification, metastable failure, goodput, retry budget, load shedding]
summary: Three services in a chain each retry failed calls to the next one. The database at the end is slow for a few seconds. You measure its load during and after the fault, and write a retry budget that protects it.

services:
  gateway: &tier
    kind: tier
    role: gateway
    ready:
      - http: {port: 8080, path: /healthz}
  shop: {<<: *tier, role: service}
  stock: {<<: *tier, role: service}
  database: {<<: *tier, role: database}

links:
  - {from: host, to: gateway, port: 8080, label: your browser}
  - {from: client, to: gateway, port: 8080, label: users}
  - {from: gateway, to: shop, port: 8080}
  - {from: shop, to: stock, port: 8080}
  - {from: stock, to: database, port: 8080, label: queries}

workloads:
  # Eight users per second, each with one query: a fifth of what the database can handle.
  - name: users
    target: http://gateway:8080/
    arrival: {process: constant, rate: 8}
    connections: 200
    timeout: 8s

urls:
  - {service: gateway, port: 8080, scheme: http, path: /, label: the gateway}

experiments:
  - name: brief-slowdown
    label: slow the database
    about: queries time out for five seconds; the count begins when that is over
    condition: The slowdown lasts 5 s. On the flaky day, 67 % of the queries fail.
    view: storm
    needs: # an earlier storm has ended
      - &pause {traffic: {workload: users, rate: 0}}
      - &drained {until: "max(stat:calls_per_second{node=stock}) < 1"}
      - &emptied {inject: [restart, database, --grace, 100ms]}
      - &resume {traffic: {workload: users, rate: 8}}
    steps:
      - inject: [delay, "stock->database", --delay, 300ms]
      - wait: 5s
      - heal: true
    settle: 10ms # so the count begins when the delay ends
    window: 8s
    figure: later requests that fail
    value: failed{workload=users}
    must: &honest
      - {expect: "max(stat:incomplete_per_second) == 0", otherwise: failures are reported as successes}
    price:
      figure: failures on a flaky day
      value: failed{workload=users}
      steps: # two thirds of the queries fail at once, which retries can hide
        - *pause
        - *drained
        - *emptied
        - inject: [request, "stock->database", --action, error, --probability, 67%]
        - *resume
      settle: 1s
      window: 6s
      must: *honest
      worth: A budget also limits the retries that would help. Worth it wherever retries can overload a service.
    designs:
      - label: three attempts each
      - label: add retry budgets
        variant: budget
        should: help
        costs: more
        why: The retries cannot outgrow the database, so the failure ends with its cause.
      - label: shed load
        variant: shedding
        should: help
        costs: same
        why: The database rejects what it cannot do in time, so it never works for callers who have left.

try:
  - run: ddsctl fault inject delay 'stock->database' --delay 300ms --for 5s
    about: queries time out for five seconds; watch what happens afterwards
  - label: send a request
    run: curl -s http://127.0.0.1:21600/
    about: one request through all four services
  - label: stop the traffic
    run: ddsctl traffic set users --rate 0
    about: let the database's queue drain
    undo: ddsctl traffic set users --rate 8

variants:
  budget:
    about: each service retries at most a tenth of its calls
    files: {retry.py: retry_budget.py}
  shedding:
    about: the database rejects queries that would wait for too long
    files: {database.yaml: database-shedding.yaml}

views:
  - name: retries
    title: one request and its retries
    widget: waterfall
    request: {to: gateway, pick: most-calls}
  - name: storm
    title: database load and responses
    widget: lanes
    window: 40s
    series:
      - {value: "stat:in_queue{node=database} >= 300", row: database queue, part: full}
      - {value: "stat:in_queue{node=database} > 4", row: database queue, part: long}
      - {value: "stat:in_queue{node=database} <= 4", row: database queue, part: short}
      - {value: "stat:tier_worked_total_per_second{node=database, caller=left}", row: its work, part: abandoned}
      - {value: "stat:tier_worked_total_per_second{node=database, caller=waits}", row: its work, part: useful}
      - {value: "stat:calls_per_second{service=stock} > 40", row: its load, part: too high}
      - {value: "stat:calls_per_second{service=stock} > 0", row: its load, part: normal}
      - {value: succeeded, row: users get, part: responses}
      - {value: in_flight, row: users get, part: no response}
      - {value: failures, row: users get, part: no response}
    tones: {full: bad, long: warn, abandoned: bad, too high: bad, no response: bad, "*": good}

lesson:
  - show: A healthy chain
    view: retries
    claims:
      - {text: queries from stock to the database, expect: "rate{from=stock,to=database} > 6/s", and: "rate{from=stock,to=database} < 10/s"}
      - {text: requests that fail, expect: "errors{workload=users} < 1%"}
  - exercise: multiplied
    question: Three services make three attempts each. What load does the database get?
    quantity: queries sent to the database
    baseline: without retries
    given: 8
    code: The retry loop
    view: retries
    moment:
      before: ["succeeded > 3", "failures < 1"]
      when: ["rate{from=gateway} > 18", "rate{to=stock} > 50", "rate{to=database} > 150", "failures > 5"]
      window: 5s
      mark: database
      text: Each service retries, so the load multiplies at every hop on the way to the database.
  - exercise: afterwards
    question: The database was slow for 5 s, and has recovered. How many requests fail?
    quantity: failed requests after the slowdown ends
    baseline: before the slowdown
    view: storm
    nodes: [stock, database]
    moment:
      before: ["succeeded > 3", "failures < 1"]
      after: ["faults{kind=delay} > 0"]
      when: ["faults == 0", "stat:in_queue{node=database} > 100", "succeeded < 1"]
      window: 6s
      mark: users get
      main: true
      text: The fault has healed, but the retries keep the database's queue long, and users still get no responses.
  - exercise: short-queue
    question: The same slowdown, but the database sheds load. How many requests fail later?
    quantity: failed requests after the slowdown ends
    baseline: before the slowdown
    code: Shedding load
    view: storm
    nodes: [stock, database]
    moment:
      before: ["succeeded > 3", "failures < 1"]
      when: ["faults == 0", "stat:in_queue{node=database} <= 4", "succeeded > 6"]
      window: 5s
      mark: users get
      text: The fault has healed, the queue is short, and users get responses again.
  - exercise: budget
    fixes: afterwards
    problem: Retries keep the database overloaded after its slowdown has ended, so requests go on failing.
    experiment: brief-slowdown
    conclusion: With a budget, the retries cannot keep the queue long, so the failures end with the slowdown.
    code: The retry budget
    view: storm
    moment:
      before: ["succeeded > 3", "failures < 1", "faults == 0"]
      after: ["faults{kind=delay} > 0"]
      when: ["faults == 0", "stat:in_queue{node=database} <= 4", "succeeded > 6"]
      mark: users get
      text: With a budget, the retries cannot keep the queue long, so users get responses again.
  - show: What a budget costs
    scenario: retry-budget
    figures: [Load on the database, Failed requests]
    conclusion: The budgets cap the load at a third more than usual. This costs users little until about a quarter of the queries fail.
  - exercise: spare
    nodes: [shop, stock]

answers: answers.yaml
exercises:
  - id: multiplied
    title: The load on a slow database
    points: 3
    text: |
      Users send 8 requests per second, and each needs one query. Then the database's responses take so long that `stock` gives up on every
      one of them. `gateway` calls `shop`, which calls `stock`, and all three make up to three attempts per call. How many queries per
      second does `stock` send to the database?
    predict:
      number:
        unit: queries per second
        min: 0
        max: 1000
        measure:
          steps:
            - traffic: {workload: users, rate: 0}
            - until: max(stat:calls_per_second{node=stock}) < 1
            - until: max(stat:in_queue{node=database}) < 1
            - traffic: {workload: users, rate: 8}
            - wait: 5s
            - inject: [delay, "stock->database", --delay, 300ms]
          settle: 8s # a request needs six seconds for its 27 queries
          window: 3s
          value: avg(stat:calls_per_second{node=stock})
        tolerance: {relative: 0.2}
    hints:
      - text: How many calls does `shop` make for one user request if each of them fails? And `stock`, for each of those?
      - text: 3 × 3 × 3 queries for one request.
        cost: 1
    personal:
      parameters:
        rate: [0.6, 0.9, 1.3, 1.9, 2.8, 4, 5.6, 8]
      text: |
        Users send {{rate}} requests per second, and each needs one query. Then the database's responses take so long that `stock` gives up
        on every one of them. `gateway` calls `shop`, which calls `stock`, and all three make up to three attempts per call. How many
        queries per second does `stock` send to the database?
      number:
        measure:
          steps:
            - traffic: {workload: users, rate: 0}
            - until: max(stat:calls_per_second{node=stock}) < 1
            - until: max(stat:in_queue{node=database}) < 1
            - traffic: {workload: users, rate: "{{rate}}"}
            - inject: [delay, "stock->database", --delay, 300ms]
          window: 6s

  - id: afterwards
    title: After the trigger
    points: 3
    needs: [multiplied]
    text: |
      The database is slow for five seconds, and then as fast as before. Its queue holds 400 queries, and it cancels none. `stock` times out
      after 220 ms, and retries turn a failing request into 27 queries. Users still send 8 requests per second, and the database can execute
      40 queries per second. What percentage of the requests fail once the fault has been over for five seconds?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - traffic: {workload: users, rate: 0}
            - until: max(stat:calls_per_second{node=stock}) < 1
            - inject: [restart, database, --grace, 100ms] # it forgets the queue of an earlier storm
            - traffic: {workload: users, rate: 8}
            - wait: 6s
            - inject: [delay, "stock->database", --delay, 300ms]
            - wait: 5s
            - heal: true
          settle: 5s
          window: 2s
          value: errors{workload=users}
          scale: 100
        tolerance: {absolute: 10}
    hints:
      - text: How long is the database's queue when the fault ends? How long does `stock` wait for a response?
      - text: A query that comes after 400 others waits for ten seconds. After 220 ms, it is sent again.
        cost: 1
    personal:
      parameters:
        rate: [5, 6, 7, 8, 10, 12, 14, 16]
      text: |
        The database is slow for five seconds, and then as fast as before. Its queue holds 400 queries, and it cancels none. `stock` times
        out after 220 ms, and retries turn a failing request into 27 queries. Users send {{rate}} requests per second all the time, and the
        database can execute 40 queries per second. How many requests per second fail once the fault has been over for five seconds?
      number:
        unit: requests per second
        measure:
          steps:
            - traffic: {workload: users, rate: 0}
            - until: max(stat:calls_per_second{node=stock}) < 1
            - inject: [restart, database, --grace, 100ms] # it forgets the queue of an earlier storm
            - traffic: {workload: users, rate: "{{rate}}"}
            - inject: [delay, "stock->database", --delay, 300ms]
            - wait: 5s
            - heal: true
          scale: "{{rate}}"
        tolerance: {absolute: 0, relative: 0.08}

  - id: budget
    title: Add a retry budget
    points: 4
    needs: [afterwards]
    text: |
      A *retry budget* limits retries to a fraction of all requests.

      Make a copy of the lab (`ddsctl lab init retry-storm ./my-retry-storm`) and run it in the lab's place
      (`ddsctl lab up ./my-retry-storm`). Write a budget into `retry.py`, which all three services run, and apply the change
      (`ddsctl lab apply ./my-retry-storm`).

      A service may make one retry for every ten requests that it gets, and save up no more than 20 retries. While it has some left, a
      request still gets its three attempts. Requests run in parallel threads.
    edit:
      files: [retry.py]
      all: true
      checks:
        - text: retries still hide occasional failures, also after an outage
          simulated: true
          command: {node: gateway, run: [python3, /program/checks.py, occasional], timeout: 45s}
        - text: during an outage, retries add only about a tenth to the load
          simulated: true
          command: {node: gateway, run: [python3, /program/checks.py, outage], timeout: 45s}
        # With budgets, 20 requests cause 20 × 1.1³ = 26.6 queries. A reset fails a query whatever its timeout is.
        - text: while all queries fail, 20 requests per second cause only about a third more queries
          figure: database queries
          unit: /s
          steps:
            - inject: [reset, "stock->database"]
            - traffic: {workload: users, rate: 20}
            - wait: 4s
          expect: min(stat:calls_per_second{node=stock}) < 33
          window: 3s
        # The queue of an earlier storm has drained in the meantime.
        - text: requests succeed again when the database is fast again
          steps:
            - until: errors{workload=users} < 1% for 4s
              figure: failed requests
            - inject: [delay, "stock->database", --delay, 300ms]
            - wait: 5s
            - heal: true
            - wait: 2s
          expect: errors{workload=users} < 10%
          window: 3s
          weight: 2
    hints:
      - text: Think of an account that all requests share. What pays into it, what is paid from it, and what happens when it is empty?
      - text: This is a *token bucket*. Each request adds 0.1 tokens, up to a maximum. A retry takes a whole token, or does not happen.
      - text: |
          Keep `tokens` and a `threading.Lock()` outside `handle`. At the start of `handle`, set `tokens = min(tokens + 0.1, 10)`. After a
          failure, raise the error if `tokens < 1`, and otherwise subtract 1. Do both `with lock:`, and declare `global tokens`.
        cost: 1

  - id: short-queue
    title: Load shedding
    points: 2
    needs: [afterwards]
    variant: shedding
    text: |
      The services retry as before, and `stock` times out after 220 ms. But the database now queues only four queries, 100 ms of work, and
      rejects the rest at once. This is *load shedding*. The database is slow for five seconds again. What percentage of the requests fail
      once the fault has been over for five seconds?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - until: errors{workload=users} < 1% for 5s
            - inject: [delay, "stock->database", --delay, 300ms]
            - wait: 5s
            - heal: true
          settle: 5s
          window: 3s
          value: errors{workload=users}
          scale: 100
        tolerance: {absolute: 10}
    hints:
      - text: How long does a query wait at most if four others are waiting?
      - text: Two workers need 100 ms for four queries. `stock` waits for 220 ms.
        cost: 1
    personal:
      parameters:
        rate: [2, 2.5, 3, 4, 5, 6, 8, 10]
      text: |
        The services retry as before, and `stock` times out after 220 ms. But the database now queues only four queries, 100 ms of work, and
        rejects the rest at once. This is *load shedding*. Users send {{rate}} requests per second, and the database is slow for five
        seconds again. How many requests per second *succeed* once the fault has been over for five seconds?
      number:
        unit: requests per second
        measure:
          steps:
            - traffic: {workload: users, rate: "{{rate}}"}
            - inject: [delay, "stock->database", --delay, 300ms]
            - wait: 5s
            - heal: true
          window: 6s
          value: status{workload=users,code=200}
          scale: "{{rate}}"
        tolerance: {absolute: 0, relative: 0.12}

  - id: spare
    title: A spare for each service
    points: 2
    text: |
      The users of the original lab notice when `shop` or `stock` dies. Change that. You do not have to edit a file. The check kills an instance of each of the two services,
      one after the other.
    do:
      all: true
      checks:
        - text: the shop has a spare
          figure: ready nodes of shop
          expect: nodes_ready{service=shop} >= 2
          window: 1s
          within: 3s
        - text: stock has a spare, so the shop does not have to do without it
          figure: ready nodes of stock
          expect: nodes_ready{service=stock} >= 2
          window: 1s
          within: 3s
        - text: users do not notice the death of a shop
          steps: # an earlier attempt may have started a storm
            - traffic: {workload: users, rate: 0}
            - until: max(stat:calls_per_second{service=stock}) < 1
              figure: database queries per second
            - until: max(stat:in_queue{node=database}) < 1
              figure: queries that wait at the database
            - traffic: {workload: users, rate: 8}
            - inject: [kill, shop-1]
          expect: errors{workload=users} < 5%
          window: 4s
        - text: nor that of a stock
          steps:
            - inject: [kill, stock-1]
          expect: errors{workload=users} < 5%
          window: 4s
    hints:
      - text: Neither service stores anything, so there can be several instances of each.
      - text: "`ddsctl lab scale retry-storm shop=2 stock=2`"
        cost: 1

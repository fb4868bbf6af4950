version: 1
title: Timeouts and deadline propagation
chapter: 16
edition: 2
pattern: processing obsolete work
terms: [timeout, deadline, deadline propagation, goodput, load shedding, clock skew]
summary: An overloaded database works on requests whose callers have timed out. You measure how many users still get a response, and then propagate a deadline through the chain of services.

services:
  gateway: &tier
    kind: tier
    role: gateway
    ready:
      - http: {port: 8080, path: /healthz}
  orders: {<<: *tier, role: service}
  database: {<<: *tier, role: database}

links:
  - {from: host, to: gateway, port: 8080, label: your browser}
  - {from: client, to: gateway, port: 8080, label: users}
  - {from: gateway, to: orders, port: 8080}
  - {from: orders, to: database, port: 8080, label: queries}

workloads:
  # Each request needs one query. The database can execute 20 per second.
  - name: users
    target: http://gateway:8080/
    arrival: {process: constant, rate: 10}
    connections: 200
    timeout: 4s

urls:
  - {service: gateway, port: 8080, scheme: http, path: /, label: the gateway}

experiments:
  - name: overload
    label: overload the database
    about: 30 requests per second for a database that handles 20
    condition: Users send 30 requests per second to a database that handles 20.
    view: work
    needs: # the queue of an earlier overload has drained
      - traffic: {workload: users, rate: 0}
      - until: max(stat:in_queue{node=database}) < 1
      - traffic: {workload: users, rate: 10}
    steps:
      - traffic: {workload: users, rate: 30}
    settle: 7s # the queue must grow longer than the gateway's timeout
    window: 5s
    figure: successful requests
    value: succeeded{workload=users}
    better: higher
    price_in_words: Every service has to pass the deadline on, and check it before it starts work.
    designs:
      - label: separate timeouts
      - {label: propagate deadlines, variant: deadline, should: help}
      - label: only nest the timeouts
        variant: fitting
        should: not-help
        why: The database still executes every query, although its caller has given up.

try:
  - run: ddsctl traffic set users --rate 30
    about: 30 requests per second for a database that handles 20
    undo: ddsctl traffic set users --rate 10
  - label: send a request
    run: curl -s http://127.0.0.1:21620/
    about: one request through all three services

variants:
  fitting:
    about: orders gives up earlier than the gateway
    files: {orders.yaml: orders-fitting.yaml}
  deadline:
    about: each request carries a deadline, and the database enforces it
    files: {service.py: service_deadline.py}

views:
  - name: request
    title: trace of one request
    widget: waterfall
    request: {to: gateway, pick: most-calls}
  - name: work
    title: database throughput and goodput
    widget: levels
    unit: /s
    series:
      - {value: "stat:tier_worked_total_per_second{node=database}", row: database, part: executes}
      - {value: "stat:tier_requests_total_per_second{node=database, code=503|504}", row: database, part: rejects}
      - {value: succeeded, row: users, part: get responses}
      - {value: failures, row: users, part: get errors}
    tones: {rejects: warn, get responses: good, get errors: bad}

lesson:
  - show: A healthy chain
    view: request
    claims:
      - {text: the request got a response, prints: "gateway: ok"}
      - {text: requests that succeed, expect: "succeeded{workload=users} > 8/s", and: "succeeded{workload=users} < 12/s"}
  - exercise: overload
    event: Users send more than the database can execute.
    question: Users send 30 requests per second, more than the capacity. How many succeed?
    quantity: successful requests
    baseline: capacity
    given: 20
    conclusion: The database works at full capacity, but only for users who have already given up.
    view: work
    moment:
      when: ["stat:tier_worked_total_per_second{node=database} > 15", "succeeded < 1", "failures > 20"]
      mark: users
      main: true
      text: The database executes as many queries as it can, and none of them reaches a user.
  - show: Work in vain
    view: request
    claims:
      - {text: the gateway gave up after two seconds, prints: no response from orders within 2s}
      - {text: requests per second that orders finishes in vain, expect: "avg(stat:in_vain_per_second{node=orders}) > 12"}
  - exercise: fitting
    event: Users send more than the database can execute.
    question: Users send 30 requests per second. The inner timeout is now shorter than the outer. How many succeed?
    quantity: successful requests
    baseline: capacity
    given: 20
    view: work
    moment:
      when: ["stat:tier_worked_total_per_second{node=database} > 15", "succeeded < 1", "failures > 20"]
      window: 6s
      mark: users
      text: The timeouts are nested, but the queue is so long that the database works only for users who have left.
  - exercise: pass-on
    fixes: overload
    problem: The overloaded database executes queries whose users have already given up, so it is busy, and no request succeeds.
    experiment: overload
    conclusion: With a deadline, the database skips the queries that are too late, so those that it executes reach their users.
    code: Propagating and enforcing a deadline
    view: work
    moment:
      after: ["succeeded > 15"]
      when: ["stat:tier_requests_total_per_second{node=database, code=503|504} > 5", "succeeded > 10", "failures > 5"]
      text: The database skips the queries that are too late, so those that it executes reach their users.
  - show: Where goodput collapses
    scenario: goodput
    figures: [Goodput against load]
    conclusion: Just above the capacity, separate timeouts serve nobody. With deadlines, the goodput stays at the capacity.
  - exercise: clocks

answers: answers.yaml
exercises:
  - id: overload
    title: Goodput under overload
    points: 3
    text: |
      The database can execute 20 queries per second, in order of arrival, and cancels none. After an advertisement, users send 30 requests per
      second, and each needs one query. The gateway times out after two seconds. Ten seconds later, how many requests per second succeed?
    predict:
      number:
        unit: requests per second
        min: 0
        max: 100
        measure:
          steps:
            - traffic: {workload: users, rate: 30}
            - until: min(stat:in_queue{node=database}) > 55
          settle: 1s
          window: 5s
          value: succeeded{workload=users}
        tolerance: {absolute: 2}
    hints:
      - text: The queue grows by ten queries per second. How long does a query wait after ten seconds?
      - text: The queue then holds 100 queries, which take five seconds. Who still waits for the response?
        cost: 1

  - id: fitting
    title: Nested timeouts
    points: 2
    needs: [overload]
    variant: fitting
    text: |
      `orders` now times out after 1.8 seconds, just before the gateway does. The database still executes 20 queries per second in order,
      and cancels none. Users send 30 requests per second. Ten seconds later, how many of them succeed per second?
    predict:
      number:
        unit: requests per second
        min: 0
        max: 100
        measure:
          steps:
            - traffic: {workload: users, rate: 30}
            - until: min(stat:in_queue{node=database}) > 55
          settle: 1s
          window: 5s
          value: succeeded{workload=users}
        tolerance: {absolute: 2}
    hints:
      - text: What does the database do with a query when `orders` stops waiting for its response?

  - id: pass-on
    title: Propagate the deadline
    points: 4
    needs: [fitting]
    text: |
      With *deadline propagation*, each call tells the next service how much time is left.

      Make a copy of the lab (`ddsctl lab init deadlines ./my-deadlines`) and run it in the lab's place (`ddsctl lab up ./my-deadlines`).
      Change `service.py`, which all three services run, and apply the change (`ddsctl lab apply ./my-deadlines`).

      - Each call says how long it will wait, in a header such as `X-Remaining-Seconds: 1.25`. It never waits longer than its timeout, or
        than the service's own caller does. Users send no such header.
      - A request that cannot be answered in time is rejected before it costs any work. A query takes 0.1 s. Allow at least as much again
        for the way back.
    edit:
      files: [service.py]
      all: true
      checks:
        - text: the gateway tells orders how long it will wait
          simulated: true
          command: {node: gateway, run: [python3, /program/checks.py, gateway], timeout: 45s}
        - text: orders passes on the time that is left, and waits no longer than that
          simulated: true
          command: {node: orders, run: [python3, /program/checks.py, orders], timeout: 45s}
        - text: the database rejects a query that would be too late, and executes the others
          simulated: true
          command: {node: database, run: [python3, /program/checks.py, database], timeout: 45s}
        - text: at 30 requests per second, more than half of what the database can do is useful
          steps:
            - traffic: {workload: users, rate: 30}
            - wait: 7s
          expect: succeeded{workload=users} > 10/s
          window: 5s
          weight: 2
        - text: hardly any request is finished for a caller who has left
          figure: requests finished in vain
          unit: /s
          steps:
            - traffic: {workload: users, rate: 30}
            # The change of traffic after the previous check has cancelled the users' open requests. They end within two
            # seconds, and the metrics show that a moment later.
            - wait: 6s
          expect: avg(stat:in_vain_per_second) < 3
          window: 5s
    hints:
      - text: The header says how much time was left when the request arrived. How much is left after its wait in the queue?
      - text: |
          Turn the header into a deadline on the service's own clock: `request.arrived` plus its seconds, or infinity without a header.
          Compare that with `time.monotonic()` before the work, and again for each call.
        cost: 1
      - text: |
          Raise `TooLate` if `deadline - time.monotonic() < 0.2`. For a call, compute `min(call.timeout, deadline - time.monotonic())`, and
          use it both as the timeout and in the header.
        cost: 1

  - id: clocks
    title: Absolute deadlines
    needs: [overload]
    text: |
      A colleague suggests sending the two-second deadline as a timestamp, such as `12:00:02`. The database rejects queries whose deadline
      has passed. But there is *clock skew*: its clock is five seconds ahead of the gateway's. What happens?
    predict:
      choices:
        - {key: a, text: "nothing: five seconds do not matter, because the difference is the same for all requests"}
        - {key: b, text: "the database rejects every query, even if it has nothing else to do"}
        - {key: c, text: "the database executes every query, even if its caller has left"}
    hints:
      - text: What time does the database read when it receives a query that was sent at 12:00:00?

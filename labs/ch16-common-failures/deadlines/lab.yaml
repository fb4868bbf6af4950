version: 1
title: Work for callers who have left
chapter: 16
edition: 2
pattern: processing obsolete work
summary: Three services in a chain have timeouts that do not fit together. Users send more requests than the database can answer, and you measure who still gets a response. Then you pass a deadline on with each request.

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

try:
  - run: curl http://127.0.0.1:21620/
    about: one request through all three services
  - run: ddsctl lab watch deadlines --once
    about: the column STATISTICS shows how many requests each service handles per second
  - run: ddsctl lab show deadlines
    about: "the guide: what to predict, do and watch, and why it happens"

variants:
  fitting:
    about: orders gives up earlier than the gateway
    files: {orders.yaml: orders-fitting.yaml}
  deadline:
    about: a deadline is passed on with each request, and the database obeys it
    files: {gateway.yaml: gateway-deadline.yaml, orders.yaml: orders-deadline.yaml, database.yaml: database-deadline.yaml}

views:
  - name: request
    title: one request and its work
    widget: waterfall
    request: {to: gateway, pick: most-calls}
  - name: work
    title: the database, and what users get
    widget: levels
    unit: /s
    series:
      - {value: "stat:tier_worked_total_per_second{node=database}", row: database, part: executes}
      - {value: "stat:tier_requests_total_per_second{node=database, code=503|504}", row: database, part: rejects}
      - {value: succeeded, row: users, part: get answers}
      - {value: failures, row: users, part: get errors}
    tones: {rejects: warn, get answers: good, get errors: bad}

lesson:
  - show: A healthy chain
    view: request
    claims:
      - {text: the request got a response, prints: "gateway: ok"}
      - {text: requests that succeed, expect: "succeeded{workload=users} > 8/s", and: "succeeded{workload=users} < 12/s"}
  - exercise: overload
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
    view: work
    moment:
      when: ["stat:tier_worked_total_per_second{node=database} > 15", "succeeded < 1", "failures > 20"]
      window: 6s
      mark: users
      text: The timeouts fit together, but the database still works only for users who have left.
  - exercise: pass-on
    view: work
    moment:
      after: ["succeeded > 15"]
      when: ["stat:tier_requests_total_per_second{node=database, code=503|504} > 5", "succeeded > 10", "failures > 5"]
      text: The database skips the queries that are too late, so those that it executes reach their users.
      cure: {of: overload, figure: answers, value: "succeeded", unit: /s}
  - exercise: clocks

answers: answers.yaml
exercises:
  - id: overload
    title: More requests than the database can answer
    points: 3
    text: |
      The database can execute 20 queries per second, in the order of their arrival, and cancels none. After an advertisement, users send 30 requests per
      second, and each needs one query. The gateway waits for two seconds for a response. Ten seconds later: how many requests per second succeed?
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
      - text: Ten queries per second more arrive than leave. How long does a query wait after ten seconds?
      - text: The queue then holds 100 queries, which take five seconds. Who still waits for the response?
        cost: 1

  - id: fitting
    title: Timeouts that fit together
    points: 2
    needs: [overload]
    variant: fitting
    text: |
      `orders` waits for up to ten seconds for the database, although its own caller, the gateway, leaves after two. In the variant `fitting`, it waits for only 1.8 seconds. Users
      send 30 requests per second again. Ten seconds later: how many of them succeed per second?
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
    title: Pass the deadline on
    points: 4
    needs: [fitting]
    text: |
      Make a copy of the lab (`ddsctl lab init deadlines ./my-deadlines`) and run it in the lab's place (`ddsctl lab up ./my-deadlines`). Change its files so that the database does not
      execute queries whose callers have left, and apply the change (`ddsctl lab apply ./my-deadlines`). There are two keys for this. With `deadline: true`, a call tells the other
      service how long its response is awaited. With `min_remaining: 500ms`, a service rejects a request if it is awaited for less than this time. The deadline has to get
      from the gateway to the database. The check sends 30 requests per second, and more than 10 of them have to succeed.
    edit:
      files: [gateway.yaml, orders.yaml, database.yaml]
      settings: [calls.*.deadline, calls.database.timeout, min_remaining]
      all: true
      checks:
        - text: the database rejects a query whose caller is about to leave
          steps:
            - traffic: {workload: users, rate: 0}
            - until: max(stat:in_queue{node=database}) < 1
          command:
            node: database
            run: &leaving [/ddsctl, node, fetch, --any-status, --print, status, --header, "X-Remaining: 20ms", "http://127.0.0.1:8080/"]
            match: ^504
        - text: more than half of what the database can do is useful
          steps:
            - traffic: {workload: users, rate: 30}
            - wait: 7s
          expect: succeeded{workload=users} > 10/s
          window: 5s
          weight: 2
        - text: hardly any request is finished for a caller who has left
          steps:
            - traffic: {workload: users, rate: 30}
            # The change of traffic after the first check has cancelled the users' open requests. They end within two
            # seconds, and the metrics show that a moment later.
            - wait: 6s
          expect: avg(stat:in_vain_per_second) < 3
          window: 5s
        - text: orders passes its caller's deadline on
          steps:
            - traffic: {workload: users, rate: 0}
            - until: max(stat:in_queue{node=database}) < 1
          command: {node: orders, run: *leaving, match: "^50[24]"}
        # A rejection would prove nothing, because the gateway can reject a request itself. Its error names the time that it gave the call.
        - text: the gateway passes the deadline on, so a request with 1.9 seconds left gives orders no more than that
          steps:
            - inject: [pause, orders]
          command:
            node: gateway
            run: [/ddsctl, node, fetch, --any-status, --header, "X-Remaining: 1.9s", "http://127.0.0.1:8080/"]
            match: 'no response from orders within (1[.\d]*s|\d+ms)'
    hints:
      - text: Who knows how long the response is awaited? Everyone on the way from there to the database has to pass it on.
      - text: "A call that passes the deadline on looks like this: `{url: ..., timeout: ..., deadline: true}`."
        cost: 1
      - text: "Write `deadline: true` into the calls in `gateway.yaml` and `orders.yaml`, and the line `min_remaining: 500ms` into `database.yaml`."
        cost: 1

  - id: clocks
    title: A time of day
    needs: [overload]
    text: |
      A colleague suggests that the gateway sends the time of day at which it leaves, such as `12:00:02`, because then `orders` does not have to calculate anything. The clock of the
      database is five seconds fast. What happens?
    predict:
      choices:
        - {key: a, text: "nothing: five seconds do not matter, because the difference is the same for all requests"}
        - {key: b, text: "the database rejects every query, even if it has nothing else to do"}
        - {key: c, text: "the database executes every query, even if its caller has left"}
    hints:
      - text: What time does the database read when a query arrives that was sent at 12:00:00?

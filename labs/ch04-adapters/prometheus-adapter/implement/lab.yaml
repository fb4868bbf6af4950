version: 1
title: An exporter from Redis to Prometheus
chapter: 4
pattern: adapter
summary: Write an adapter that turns the output of INFO into metrics, and stays right if Redis dies, restarts or freezes.

implement:
  services: [exporter]
  port: 8080
  reset:
    - {node: tester, run: [check, reset], timeout: 20s}
  warm_up: {node: tester, run: [check, warm-up]}
  compare: {workload: scrapes, variant: original}
  rules: {node: tester, run: [check, rules]}
  search:
    users: {node: tester, run: [check, begin], timeout: 30s}
    sweep:
      stage: every-call
      calls:
        - {link: "exporter->redis", operation: "INFO*", kinds: [lose-response, error], times: 2}
        - {link: "exporter->redis", operation: "INFO*", kinds: [hold-request, hold-response, kill-after], hold: 2500ms}
        - {link: "exporter->redis", operation: "INFO*", kinds: [hold-response, pieces], hold: 350ms, times: 4}
        - {link: "exporter->redis", operation: "INFO*", kinds: [pieces], flags: [--then, drop], times: 3}
    schedule:
      stage: at-once
      faults:
        - {inject: [pause, redis], lasts: 19s}
        - {inject: [kill, redis], lasts: 1s, new_address: true}
        - {inject: [cut, "exporter<->redis"], lasts: 3s}
        - {inject: [request, "exporter->redis", --action, pieces], lasts: 1s, then: [reset, "exporter->redis"]}
        - {inject: [request, "exporter->redis", --action, hold-request, --delay, 700ms], lasts: 500ms, then: [kill, redis]}
        - {inject: [delay, "redis->exporter", --delay, 150ms], lasts: 2s}
        - {inject: [kill, redis], then: [restart, exporter, --grace, 0s]}
        - {inject: [kill, exporter]}

services:
  exporter: {kind: program, role: adapter}
  redis:
    kind: redis
    role: application
    ready: [{tcp: 6379}]
  tester:
    kind: tester
    role: monitoring
    ready: [{tcp: 8080}]

links:
  - {from: tester, to: exporter, port: 8080}
  - {from: tester, to: redis, port: 6379}
  - {from: exporter, to: redis, port: 6379}

workloads:
  - {name: scrapes, manual: true, target: "http://exporter:8080/metrics", loop: closed, connections: 1}

variants:
  original:
    about: the real Redis exporter
    compose: compose.original.yaml
    services:
      exporter:
        kind: redis-exporter
        role: adapter
        ready: [{http: {port: 8080, path: /health}}]
        stats: {off: true}

exercises:
  - id: page
    title: a page for Prometheus
    text: Answer `GET /metrics` in the text format of Prometheus, with the gauge `redis_up`.
    do:
      checks:
        - text: the page is valid, and contains redis_up 1 (rule 7)
          command: {node: tester, run: [check, first-page]}
    hints:
      - text: Two lines are enough for this stage. What must come before a sample, and how does each line end?

  - id: values
    title: values follow Redis
    points: 2
    needs: [page]
    text: Translate the output of `INFO` into the other three metrics. Each page shows Redis as it is now.
    do:
      checks:
        - text: after each change in Redis, the next page has its figures (rule 1)
          command: {node: tester, run: [check, values]}
    hints:
      - text: When did you get the figures on your page from Redis? How many databases can it have?

  - id: stale
    title: no stale values
    points: 2
    needs: [values]
    text: A figure that Redis no longer reports must leave the page. Otherwise, graphs and alerts show a past that looks like the present.
    do:
      checks:
        - text: a database that was flushed has no keys on the page (rule 2)
          command: {node: tester, run: [check, flush]}
        - text: while Redis is dead, the page contains redis_up 0 and none of its figures (rule 3)
          steps:
            - inject: [kill, redis]
          command: {node: tester, run: [check, down, dead]}
    hints:
      - text: What does your program keep from one scrape to the next? Is a figure that you do not know the same as 0?
      - text: Build each page from one reply of Redis alone. If there is no reply, the page contains only `redis_up 0`.
        cost: 1

  - id: restart
    title: counters after a restart
    points: 2
    needs: [stale]
    text: First the exporter restarts, and then Redis. Prometheus computes rates from your counters, and reads each drop as a restart of Redis.
    do:
      checks:
        - text: the counters continue after the exporter has restarted (rule 4)
          steps:
            - run: {node: tester, run: [check, use]}
            - inject: [kill, exporter]
            - run: {node: tester, run: [check, use-unobserved]}
            - heal: true
          command: {node: tester, run: [check, exporter-back], timeout: 20s}
        - text: the counters start again after Redis has restarted (rule 4)
          steps:
            - inject: [kill, redis]
            - heal: true
          command: {node: tester, run: [check, redis-back, Redis restarted], timeout: 20s}
    hints:
      - text: Who does the counting, the exporter or Redis? What happens to a connection when its server restarts?
      - text: Pass on the counters of Redis unchanged, also if they have dropped. Use a new connection after an error.
        cost: 1

  - id: frozen
    title: Redis freezes
    points: 2
    needs: [restart]
    text: A frozen Redis accepts connections and never replies. Your page must report that before Prometheus gives up on you.
    do:
      checks:
        - text: the page arrives within 2 s while Redis is frozen, and is right afterwards (rule 5)
          steps:
            - run: {node: tester, run: [check, use]}
            - inject: [pause, redis]
            - run: {node: tester, run: [check, down, frozen]}
            - heal: true
          command: {node: tester, run: [check, redis-back, Redis woke up], timeout: 20s}
    hints:
      - text: Who gives up first, you or Prometheus? If you stop waiting for a reply, where does it go when it arrives after all?
      - text: Wait 1 s for Redis, and close the connection if there is no reply.
        cost: 1

  - id: every-call
    title: every call can fail
    points: 2
    needs: [frozen]
    text: While Redis changes and several scrapes run, single replies are errors, get lost, or arrive late or in pieces.
    do:
      checks:
        - &calm
          text: all rules hold, and afterwards the page follows Redis
          command: {node: tester, run: [check, calm], timeout: 60s}
    hints:
      - text: What do scrapes that run at the same time share? How do you know that you have the whole reply, and that it is yours?

  - id: at-once
    title: everything at once
    points: 2
    needs: [every-call]
    text: Redis freezes, dies and is cut off in a random order, and your program restarts. Afterwards, the page is right again.
    do:
      checks: [*calm]
    hints:
      - text: What does your program remember that may no longer be true, such as a connection or an address? Which steps have no timeout?

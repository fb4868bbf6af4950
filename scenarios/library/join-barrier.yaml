version: 1
title: What a straggler costs
summary: One of four producers is frozen, three times. The barrier first waits, then continues without the missing part, and then gives up. After that, the barrier itself is killed twice. The next stage receives each released join exactly once, and none too early.
lab: join-barrier
phases:
  - {name: steady, for: 6s}
  - name: held
    for: 8s
    steps:
      - {name: still, inject: [pause, quarter-3]}
  - name: burst
    for: 40s
    until: stat:join_waiting{node=join} < 3 for 2s
    steps:
      - {name: again, heal: still}
  - name: without
    for: 9s
    steps:
      - name: release
        run: {node: join, run: [/ddsctl, node, fetch, --method, PUT, "http://127.0.0.1:8080/policy?late=release&patience=2s"], match: release}
      - {name: missing, inject: [pause, quarter-3]}
  - name: given-up
    for: 9s
    steps:
      - name: fail
        run: {node: join, run: [/ddsctl, node, fetch, --method, PUT, "http://127.0.0.1:8080/policy?late=fail&patience=2s"], match: fail}
  - name: killed
    for: 10s
    steps:
      - {name: all-there, heal: missing}
      # The barrier restarts with its configured behaviour: it waits.
      - {name: dies, inject: [kill, join]}
      - {name: back, at: 3s, heal: dies}
      - {name: dies-again, at: 6s, inject: [kill, join]}
      - {name: back-again, at: 8s, heal: dies-again}
  # No more orders, so that all remaining work can finish.
  - name: quiet
    for: 110s
    until: stat:join_waiting{node=join} < 1 for 2s
    traffic: [{pause: true}]
    steps:
      - name: settled
        at: 1s
        run: {node: join, run: [/ddsctl, node, fetch, --timeout, 102s, "http://127.0.0.1:8080/settled?within=100s"], timeout: 105s, match: '"settled":true.*"unaccounted":0'}
      - name: audit
        run: {node: join, run: [/ddsctl, node, join, audit], match: '"lost":0,"twice":0,"early":0'}
      - name: one-machine
        run: {node: quarter-1, run: [sh, /etc/lab/compare.sh], timeout: 40s, match: "[1-9][0-9]* right, 0 wrong"}
expect:
  # A frozen producer does not affect the clients that place orders. A dead barrier does.
  - errors{workload=orders} < 2% during held
  - max(stat:join_unaccounted{node=join}) == 0
  # While a part is missing, nothing is released, and two joins per second pile up.
  - max(stat:join_waiting{node=join}) >= 9 during held
  - increase(stat:join_missing_parts{node=join}) == 0 between still and release
  - increase(stat:join_wasted_parts{node=join}) == 0 between still and release
  # Without the missing part, reports are on time, but each one lacks a part.
  - increase(stat:join_partial{node=join}) >= 4 during without
  - last(stat:join_waiting{node=join}) < 14 during without
  # After giving up, three parts of each join are wasted.
  - increase(stat:join_wasted_parts{node=join}) >= 12 during given-up
  - max(stat:ledger_duplicates{node=reports}) == 0
  - last(stat:ledger_distinct{node=reports}) > 40

version: 1
title: A slow stage and a killed host
summary: The newsletter service is slow, and then the functions' host is killed in the middle of its work. Sign-ups and letters continue, and nothing is lost. With the careful functions, nothing is done twice either.
lab: faas-signup
phases:
  - {name: begin, for: 8s}
  - {name: steady, for: 10s, traffic: [{workload: at-once, rate: 8}]}
  - name: slow
    for: 8s
    traffic: [{workload: at-once, rate: 2}]
    steps:
      - {name: slower, run: {node: newsletter, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/behave?latency=1800ms"], match: "1.8s"}}
  - name: dead
    for: 8s
    steps:
      - {name: kill, inject: [kill, functions]}
      - {name: alive, at: 3s, heal: kill}
  - name: back
    for: 6s
    steps:
      - {name: faster, run: {node: newsletter, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/behave?latency=300ms"], match: "300ms"}}
  # No more sign-ups, so that all remaining work can finish.
  - name: quiet
    for: 35s
    until: stat:event_pending{node=functions} < 1 for 3s
    traffic: [{pause: true}]
    steps:
      - name: settled
        at: 1s
        run: {node: mail, run: [/ddsctl, node, fetch, --timeout, 32s, "http://functions:8080/settled?within=30s"], timeout: 35s, match: '"settled":true'}
expect:
  - errors{workload=sign-ups} < 2% during steady
  - errors{workload=at-once} > 10% during steady
  - errors{workload=sign-ups} < 2% during slow
  - max(stat:event_pending{node=functions}) > 7 during slow
  - increase(stat:ledger_records{node=mail}) > 10 during slow
  # Some requests that started while the host was down fail later, when they time out.
  - errors{workload=sign-ups} > 5% during dead
compare:
  - name: original
    expect:
      - increase(stat:ledger_duplicates{node=newsletter}) >= 1 after kill
      - increase(stat:event_dead{node=functions}) >= 1
  - name: careful
    variant: careful
    expect:
      - increase(stat:ledger_duplicates{node=newsletter}) < 1 after kill
      - increase(stat:ledger_replayed{node=newsletter}) >= 1 after kill
      - increase(stat:ledger_duplicates{node=mail}) < 1 after kill
      - increase(stat:event_dead{node=functions}) < 1 during slow

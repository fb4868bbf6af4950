version: 1
title: Retries without duplicates
summary: The gateway loses one response in four, and then is down for a few seconds. Every login still gets its message. With the careful function, it gets exactly one, with a code that works.
lab: faas-2fa
phases:
  # Lets the users type the codes from before the scenario.
  - {name: begin, for: 10s}
  - {name: steady, for: 14s}
  - name: away
    for: 6s
    steps:
      - {name: down, run: {node: sms, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/behave?errors=1"], match: '"errors":1'}}
  - name: back
    for: 8s
    steps:
      - {name: up, run: {node: sms, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/behave?errors=0"], match: '"errors":0'}}
  # No more logins, so that all remaining work can finish.
  - name: quiet
    for: 25s
    until: stat:event_pending{node=functions} < 1 for 3s
    traffic: [{pause: true}]
    steps:
      - name: settled
        at: 1s
        run: {node: sms, run: [/ddsctl, node, fetch, --timeout, 25s, "http://functions:8080/settled?within=20s"], timeout: 30s, match: '"settled":true'}
expect:
  - errors < 1%
  - max(stat:event_pending{node=functions}) > 3 during away
  - max(stat:event_dead{node=functions}) < 1
  - increase(stat:ledger_distinct{node=sms}) > 20 during steady
compare:
  - name: original
    expect:
      - increase(stat:ledger_duplicates{node=sms}) > 3 during steady
      - increase(stat:event_dead{node=phones}) > 2 during steady
  - name: careful
    variant: careful
    expect:
      - increase(stat:ledger_duplicates{node=sms}) < 1 during steady
      - increase(stat:ledger_duplicates{node=sms}) < 1 during back
      - increase(stat:ledger_replayed{node=sms}) > 2 during steady
      - increase(stat:event_dead{node=phones}) < 1 during steady

version: 1
title: Which sessions are lost?
summary: One of four replicas dies and comes back. The scenario counts the readers who are unknown at their next lookup, with modulo hashing and with a ring.
lab: session-tracking
phases:
  # After three seconds, every reader has come once.
  - {name: first, for: 4s}
  - {name: steady, for: 8s}
  - name: emptied
    for: 7s
    steps:
      - run: {node: replica-1, run: &forget [/ddsctl, node, fetch, --method, DELETE, "http://127.0.0.1:8080/sessions"]}
      - run: {node: replica-2, run: *forget}
      - run: {node: replica-3, run: *forget}
      - run: {node: replica-4, run: *forget}
  # No requests while the balancer detects the failure.
  - name: dies
    for: 4s
    traffic: [{workload: readers, rate: 0}]
    steps:
      - {name: kill, inject: [kill, replica-2]}
  # Each reader comes four times, and is unknown at most once.
  - name: moved
    for: 12s
    traffic: [{workload: readers, rate: 200}]
  - name: returns
    for: 5s
    traffic: [{workload: readers, rate: 0}]
    steps:
      - {name: alive, heal: kill}
  - name: back
    for: 12s
    traffic: [{workload: readers, rate: 200}]
expect:
  # Readers stay on their replica.
  - share{workload=readers,by=new} < 1% during steady
  - errors < 1% during steady
  # A lost session is not an error.
  - errors{workload=readers} < 2% during moved
compare:
  - name: with modulo hashing
    expect:
      # 75% in one of four rounds.
      - share{workload=readers,by=new} > 14% during moved
  - name: with a ring
    variant: consistent
    expect:
      # 25% in one of four rounds, and again when the replica comes back with an empty memory.
      - share{workload=readers,by=new} < 9.5% during moved
      - share{workload=readers,by=new} > 3.5% during moved
      - share{workload=readers,by=new} < 9.5% during back
      - share{workload=readers,by=new} > 3.5% during back

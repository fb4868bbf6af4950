version: 1
title: Replication lag
terms: [replication lag]
disposable: true
services:
  replica: {ready: [{command: [sh, -c, "redis-cli role | grep connected"]}]}
  app: {ready: [{tcp: 8080}]}
workloads:
  - name: users
    target: http://app:8080
    arrival: {rate: 20}
    steps:
      - {method: PUT, path: "/notes/{key}", body: "{uuid}", capture: {version: json.version}}
      - {path: "/notes/{key}", headers: {Version: "{version}"}, expect_body: "{uuid}"}

views:
  - name: lag
    title: how far the replica is behind, and what users notice
    widget: levels
    draw: history
    series:
      - {row: lag, unit: B, value: "stat:master_repl_offset{node=primary} - stat:master_repl_offset{node=replica}"}
      - {row: stale reads, unit: /s, value: failures}

variants:
  primary: {about: all reads go to the primary, compose: compose.primary.yaml}
experiments:
  - name: lag
    label: delay the replication
    steps: [{inject: [delay, "primary->replica", --delay, 1s]}]
    lasts: true
    settle: 2s
    window: 6s
    figure: stale reads
    value: failed{workload=users}
    designs:
      - label: read from the replica
      - {label: read from the primary, variant: primary, should: help}

answers: answers.yaml
exercises:
  - id: stale
    title: Save, then reload
    text: Each user saves a note and reloads it. If replication takes a second, what percentage of all requests fails?
    hints: [{text: Which node answers each of the two requests?}]
    predict:
      number:
        unit: "%"
        measure:
          steps: [{inject: [delay, "primary->replica", --delay, 1s]}]
          value: errors
          scale: 100
        tolerance: {absolute: 10}

  - id: own-writes
    title: Read your own writes
    text: Change `read` in `app.py`, so that users always see their own notes. Use the primary only if you must.
    points: 3
    hints: [{text: Ask the replica for its version first.}]
    edit:
      files: [app.py]
      all: true
      checks:
        - text: users see their notes while the replica lags
          steps: [{inject: [delay, "primary->replica", --delay, 1s]}, {wait: 2s}]
          expect: errors < 5%
        - text: without lag, the primary answers few reads
          steps: [{heal: all}, {wait: 3s}]
          expect: stat:hits_per_second{node=primary} < 3

lesson:
  - exercise: stale
  - show: The replica lags
    view: lag
    quantity: failed requests
    claims: [{text: requests that fail, label: with 1 s of lag, expect: errors > 30%}]
    moment: {when: ["failures > 5"], text: "Every node is up, but users read old notes."}
  - {exercise: own-writes, view: lag}

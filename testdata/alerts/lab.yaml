version: 1
title: Alerts
workloads:
  - name: pings
    target: http://web:8080
    arrival: {rate: 10}
    mix: [{operation: request, method: POST, path: /pings, body: "{uuid}"}]
invariants:
  - text: no ping is stored twice
    within: 2s
    command:
      node: db
      run: [psql, -Atc, "SELECT count(*) - count(DISTINCT id) FROM pings"]
      number: {max: 0}

version: 1
title: The database is killed
lab: .
settle: 2s
workloads:
  - name: buyers
    target: http://web:8000
    arrival: {rate: 10}
    timeout: 3s
    mix: [{operation: request, REQUEST}]
phases:
  - {name: healthy, for: 2s}
  - {name: outage, for: 2s, steps: [{inject: [kill, db]}]}
expect: ["errors < 50% during healthy"]

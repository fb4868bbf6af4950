version: 1
title: A slow database
lab: .
workloads:
  - {name: customers, target: "http://web:8080/", arrival: {rate: 50}}
phases:
  - {name: steady, for: 3s}
  - name: slow
    for: 5s
    steps:
      - {inject: [delay, "web->db", --delay, 100ms]}
expect:
  - p50 > 90ms during slow
  - errors < 5% during slow

version: 1
title: Both services crash, and only their restart policies bring them back
lab: .
settle: 1s
workloads: [{name: users, target: "http://web:8080/", arrival: {rate: 5}}]
phases:
  - name: crash
    for: 10s
    steps: [{inject: [kill, web, --restart, policy]}, {inject: [kill, db, --restart, policy]}]
  - {name: restarted, for: 3s}
  - {name: killed, for: 3s, steps: [{inject: [kill, web]}]}
  - {name: down, for: 2s}
expect: ["errors < 50% during restarted", "errors > 90% during down"]

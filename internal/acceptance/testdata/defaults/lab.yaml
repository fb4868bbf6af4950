version: 1
title: Orders
same_on_both_sides: [.env, mounted]
workloads:
  - name: users
    target: http://web:8000
    arrival: {rate: 10}
    timeout: 3s
    mix: [{operation: request, REQUEST}]
experiments:
  - name: outage
    label: db is killed
    steps: [{inject: [kill, db]}]
    settle: 1s
    window: 2s
    figure: errors
    value: failed

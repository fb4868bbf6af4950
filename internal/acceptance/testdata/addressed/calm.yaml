version: 1
title: Calm
lab: .
settle: 1s
workloads: [{name: users, target: "http://web:8080/", arrival: {rate: 5}}]
phases: [{name: calm, for: 3s}]
expect: ["errors < 50% during calm"]

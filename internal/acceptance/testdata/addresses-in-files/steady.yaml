version: 1
title: Fixed address
lab: .
workloads: [{name: reads, target: "http://10.213.48.10:8080/", arrival: {rate: 10}}]
phases: [{name: steady, for: 3s}]
expect: ["errors < 5% during steady"]

version: 1
title: commit
workloads:
  - name: user
    target: http://commit:8000
    arrival: {rate: 1}
    mix: [{operation: request, method: POST, path: /assets, body: '{"id": "{uuid}"}'}]
services:
  commit: {ready: [{tcp: 8000, within: 5m}]} # it compiles its source first

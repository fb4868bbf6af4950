version: 1
title: webhook
workloads:
  - name: user
    target: http://webhook:8000
    arrival: {rate: 1}
    mix: [{operation: request, method: POST, path: /webhook, body: '{"id": "{uuid}"}'}]
services:
  webhook: {ready: [{tcp: 8000}]}

version: 1
short_path: true
title: Retry storms and retry budgets
chapter: 16
edition: 2
pattern: retry storm
section: The Thundering Herd
terms: [retry, retry storm, retry amplification, metastable failure, goodput, retry budget, load shedding]
summary: Three services in a chain each retry failed calls to the next one. The database at the end is slow for a few seconds. You measure its load during and after the fault, and protect it with a retry budget.

services:
  gateway: &tier
    kind: tier
    role: gateway
    ready:
      - http: {port: 8080, path: /healthz}
  shop: {<<: *tier, role: service}
  stock: {<<: *tier, role: service}
  database: {<<: *tier, role: database}

links:
  - {from: host, to: gateway, port: 8080, label: your browser}
  - {from: client, to: gateway, port: 8080, label: users}
  - {from: gateway, to: shop, port: 8080}
  - {from: shop, to: stock, port: 8080}
  - {from: stock, to: database, port: 8080, label: queries}

workloads:
  # Eight users per second, each with one query: a fifth of what the database can handle.
  - name: users
    target: http://gateway:8080/
    arrival: {process: constant, rate: 8}
    connections: 200
    timeout: 8s

urls:
  - {service: gateway, port: 8080, scheme: http, path: /, label: the gateway}

copy_of: retry-storm

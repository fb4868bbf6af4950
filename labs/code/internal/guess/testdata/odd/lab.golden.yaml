# Generated from the Compose file. Check it, change it, and then run: ddsctl lab lint .
version: 1
title: "odd"
# pattern: the pattern that the lab demonstrates
# summary: a summary in one sentence

services:
  UPPER_case:
    kind: service
    # role: what the service does: cache, store, worker, ...
  dns:
    kind: coredns # from the image coredns/coredns
    # role: what the service does: cache, store, worker, ...
  side:
    kind: redis # from the image redis; ddsctl reads its statistics
    # role: what the service does: cache, store, worker, ...

links:
  - {from: host, to: dns, port: 53, protocol: udp} # the service publishes a port

# workloads: [{name: visitors, target: "http://SERVICE/", arrival: {process: poisson, rate: 10}}]

# try: [{run: a command to try first, about: what it shows}]

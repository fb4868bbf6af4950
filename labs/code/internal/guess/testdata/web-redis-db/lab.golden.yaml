# Generated from the Compose file. Check it, change it, and then run: ddsctl lab lint .
version: 1
title: "web-redis-db"
# pattern: the pattern that the lab demonstrates
# summary: a summary in one sentence

services:
  db:
    kind: postgres # from the image postgres:16
    # role: what the service does: cache, store, worker, ...
  proxy:
    kind: nginx # from the image nginx:1.27-alpine; ddsctl reads its statistics
    # role: what the service does: cache, store, worker, ...
    # It has no healthcheck, so it counts as ready when it accepts connections.
    # ready: [{tcp: 80}]
  redis:
    kind: redis # from the image redis:7; ddsctl reads its statistics
    # role: what the service does: cache, store, worker, ...
    # It has no healthcheck, so it counts as ready when it accepts connections.
    # ready: [{tcp: 6379}]
  web:
    kind: shop-web # from the image ghcr.io/example/shop-web:latest
    # role: what the service does: cache, store, worker, ...
    # It has no healthcheck, so it counts as ready when it accepts connections.
    # ready: [{tcp: 3000}]
  worker:
    kind: shop-worker # from the image ghcr.io/example/shop-worker
    # role: what the service does: cache, store, worker, ...

links:
  - {from: host, to: proxy, port: 80} # the service publishes a port
  - {from: host, to: redis, port: 6379} # the service publishes a port
  - {from: proxy, to: web, port: 3000} # from depends_on
  - {from: web, to: db, port: 5432} # named in DATABASE_URL
  - {from: web, to: redis, port: 6379} # named in its command
  - {from: worker, to: redis, port: 6379} # named in QUEUE_HOST

# Tests send these requests to a private copy. To send them to the project itself: ddsctl traffic start
workloads:
  - name: proxy-80
    target: http://proxy:80/ # the service publishes this port
    arrival: {process: poisson, rate: 10}
  - name: proxy-443
    target: https://proxy:443/ # the service publishes this port
    arrival: {process: poisson, rate: 10}
    tls: {insecure: true} # the certificate is not verified; see ca_file and server_name
  - name: redis-6379
    target: redis://redis:6379 # the service publishes this port
    arrival: {process: poisson, rate: 10}
    manual: true # users rarely call a database themselves, so tests leave this workload out
    mix: [{operation: read}] # reads do not change data; add {operation: write} if writes are safe

urls:
  - {service: proxy, port: 80, scheme: http}
  - {service: proxy, port: 443, scheme: https}
  - {service: redis, port: 6379, scheme: redis}

# try: [{run: a command to try first, about: what it shows}]

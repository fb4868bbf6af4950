# Three contenders that want to own the same vault. Each runs owner.py, and the owner renews its lease. Start it with
# `ddsctl lab up etcd-leases`, or with `docker compose up` after `ddsctl image build` has built the images.
name: etcd-leases

x-node: &node
  image: ddsctl/node
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 96m
  pids_limit: 50
  dns_opt: ["ndots:1"]
  dns_search: ["."]

x-contender: &contender
  <<: *node
  image: ddsctl/python
  init: true
  command: [python3, /app/owner.py]
  stop_signal: SIGTERM
  configs:
    - {source: owner, target: /app/owner.py}
    - {source: plumbing, target: /app/plumbing.py}
    - {source: check, target: /app/check.py}
  mem_limit: 128m
  depends_on:
    etcd: {condition: service_healthy}
    vault: {condition: service_healthy}

services:
  etcd:
    <<: *node
    command: [node, etcd, --name, etcd]
    volumes: [etcd:/data]
    mem_limit: 256m
    healthcheck:
      test: [CMD, /ddsctl, node, etcd-client, endpoint, status]
      interval: 5s
      timeout: 10s
      retries: 12

  # The resource that only one contender may use. It knows nothing about etcd.
  vault:
    <<: *node
    command: [node, vault]
    ports: ["127.0.0.1:20921:8080"]
    healthcheck:
      test: [CMD, /ddsctl, node, fetch, "http://127.0.0.1:8080/healthz"]
      interval: 5s
      timeout: 10s
      retries: 12

  contender-1: {<<: *contender, hostname: contender-1}
  contender-2: {<<: *contender, hostname: contender-2}
  contender-3: {<<: *contender, hostname: contender-3}

configs:
  owner: {file: ./owner.py}
  plumbing: {file: ./plumbing.py}
  check: {file: ./check.py}

volumes:
  etcd: {}

networks:
  lab: {}

# Three replicas of a service that counts and stores its numbers in etcd. Start it with `ddsctl lab up concurrent-updates`, or with
# `docker compose up` after `ddsctl image build` has built the images.
name: concurrent-updates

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

x-tally: &tally
  <<: *node
  image: ddsctl/python
  init: true
  command: [python3, /app/tally.py]
  environment: {GOMAXPROCS: "2"}
  stop_signal: SIGTERM
  configs:
    - {source: tally, target: /app/tally.py}
    - {source: plumbing, target: /app/plumbing.py}
    - {source: check, target: /app/check.py}
  volumes: ["program:/program:ro"]
  mem_limit: 128m
  pids_limit: 200 # a thread for each connection
  depends_on:
    program: {condition: service_completed_successfully}
    etcd: {condition: service_healthy}

services:
  # Copies ddsctl into a volume and exits, so that `/ddsctl node ...` also works in the replicas.
  program:
    <<: *node
    command: [node, install, /data]
    volumes: [program:/data]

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

  tally-1: {<<: *tally, hostname: tally-1, ports: ["127.0.0.1:20931:8080"]}
  tally-2: {<<: *tally, hostname: tally-2}
  tally-3: {<<: *tally, hostname: tally-3}

configs:
  tally: {file: ./tally.py}
  plumbing: {file: ./plumbing.py}
  check: {file: ./check.py}

volumes:
  etcd: {}
  program: {}

networks:
  lab: {}

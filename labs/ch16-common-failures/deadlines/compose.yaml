# Three services in a chain, each with a timeout of its own. Start it with `ddsctl lab up deadlines`, or with `docker compose up` after
# `ddsctl image build` has built the image.
name: deadlines

x-tier: &tier
  image: ddsctl/python
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 96m
  pids_limit: 600 # each request has a thread

services:
  gateway:
    <<: *tier
    command: [python3, -m, tier_server, /program/service.py, gateway]
    ports: ["127.0.0.1:21620:8080"]
    configs:
      - &program {source: service, target: /program/service.py}
      - &checks {source: checks, target: /program/checks.py}
      - {source: gateway, target: /etc/tier.yaml}
  orders:
    <<: *tier
    command: [python3, -m, tier_server, /program/service.py, orders]
    configs: [*program, *checks, {source: orders, target: /etc/tier.yaml}]
  database:
    <<: *tier
    command: [python3, -m, tier_server, /program/service.py, database]
    configs: [*program, *checks, {source: database, target: /etc/tier.yaml}]

configs:
  service: {file: ./service.py}
  checks: {file: ./checks.py}
  gateway: {file: ./gateway.yaml}
  orders: {file: ./orders.yaml}
  database: {file: ./database.yaml}

networks:
  lab: {}

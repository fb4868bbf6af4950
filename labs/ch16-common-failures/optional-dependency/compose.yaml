# A shop whose pages contain recommendations. Start it with `ddsctl lab up optional-dependency`, or with `docker compose up` after
# `ddsctl image build` has built the images.
name: optional-dependency

x-tier: &tier
  image: ddsctl/node
  command: [node, tier]
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 96m
  pids_limit: 50

services:
  shop:
    <<: *tier
    image: ddsctl/python
    command: [python3, -m, tier_server, /program/shop.py, shop]
    ports: ["127.0.0.1:21610:8080"]
    configs:
      - {source: program, target: /program/shop.py}
      - {source: checks, target: /program/checks.py}
      - {source: shop, target: /etc/tier.yaml}
    pids_limit: 300 # each request has a thread
    # The name of a service that is down is not looked up outside the lab.
    dns_opt: ["ndots:1"]
    dns_search: ["."]
  catalogue:
    <<: *tier
    configs: [{source: catalogue, target: /etc/tier.yaml}]
  recommendations:
    <<: *tier
    configs: [{source: recommendations, target: /etc/tier.yaml}]

configs:
  program: {file: ./shop.py}
  checks: {file: ./checks.py}
  shop: {file: ./shop.yaml}
  catalogue: {file: ./catalogue.yaml}
  recommendations: {file: ./recommendations.yaml}

networks:
  lab: {}

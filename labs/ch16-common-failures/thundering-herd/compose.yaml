# A web server, and the browsers of its users, who reload a page that does not appear. Start it with `ddsctl lab up thundering-herd`, or with
# `docker compose up` after `ddsctl image build` has built the images.
name: thundering-herd

x-tier: &tier
  image: ddsctl/node
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 50

services:
  # All browsers together.
  browsers:
    <<: *tier
    image: ddsctl/python
    command: [python3, -m, tier_server, /program/browser.py, browsers]
    configs:
      - {source: browser, target: /program/browser.py}
      - {source: checks, target: /program/checks.py}
      - {source: browsers, target: /etc/tier.yaml}
    pids_limit: 1200 # each waiting user has a thread
  web:
    <<: *tier
    command: [node, tier, --name, web]
    ports: ["127.0.0.1:21630:8080"]
    configs: [{source: web, target: /etc/tier.yaml}]

configs:
  browser: {file: ./browser.py}
  checks: {file: ./checks.py}
  browsers: {file: ./browsers.yaml}
  web: {file: ./web.yaml}

networks:
  lab: {}

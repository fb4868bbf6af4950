# A service that caches its pages in memcached: three small shards behind twemproxy, and a fourth in reserve. Behind them is a slow store
# that has every page. Start the lab with `ddsctl lab up sharded-memcache`, or with `docker compose up` once the images are built (`ddsctl
# image build`).
name: sharded-memcache

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pids_limit: 50
  mem_limit: 96m

x-shard: &shard
  <<: *hardened
  image: ddsctl/memcached
  # Only 2 MiB for pages, so that you can see what happens when a cache is too small.
  command: [--memory-limit=2]
  mem_limit: 48m

x-python: &python
  <<: *hardened
  image: ddsctl/python
  pids_limit: 1100 # a thread for each connection
  mem_limit: 192m

services:
  cache-1: *shard
  cache-2: *shard
  cache-3: *shard
  # This shard is running, but the proxy does not use it yet.
  cache-4: *shard

  twemproxy:
    <<: *hardened
    image: ddsctl/twemproxy
    configs: [{source: twemproxy, target: /etc/twemproxy/twemproxy.yml}]
    # A shard that is down has no DNS name. With ndots:1, Docker reports that immediately and does not ask the host's name servers.
    dns_opt: ["ndots:1"]
    dns_search: ["."]
    # If a server's name is unknown at startup, twemproxy exits.
    depends_on:
      cache-1: &started {condition: service_started, restart: true} # names are looked up only at the start
      cache-2: *started
      cache-3: *started
      cache-4: *started

  # Three workers need 30 ms for each request, so the store can handle 100 requests per second. The others wait for up to a second.
  store:
    <<: *python
    command: [python3, /app/store.py, --latency, 30ms, --workers, "3", --max-wait, 1s]
    configs:
      - {source: store, target: /app/store.py}
      - {source: serving, target: /app/serving.py}
    volumes: [pages:/data]

  app:
    <<: *python
    command: [python3, /app/app.py, --cache, "twemproxy:22121", --store, "http://store:8080", --size, "10000"]
    configs:
      - {source: app, target: /app/app.py}
      - {source: plumbing, target: /app/plumbing.py}
      - {source: serving, target: /app/serving.py}
      - {source: checks, target: /app/checks.py}
    dns_opt: ["ndots:1"]
    dns_search: ["."]
    ports: ["127.0.0.1:20610:8080"]
    depends_on:
      store: *started
      twemproxy: *started

configs:
  twemproxy: {file: ./twemproxy.yml}
  app: {file: ./app.py}
  plumbing: {file: ./plumbing.py}
  serving: {file: ./serving.py}
  checks: {file: ./checks.py}
  store: {file: ./store.py}

volumes:
  pages: {}

networks:
  lab: {}

# Two replicas of a service that stores orders, behind a load balancer. Each replica has its own configuration, so that you can update one after the
# other. Start it with `ddsctl lab up version-skew`, or with `docker compose up` after `ddsctl image build` has built the images.
name: version-skew

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 50
  dns_opt: ["ndots:1"]
  dns_search: ["."]

services:
  balancer:
    <<: *hardened
    image: ddsctl/haproxy
    ports: ["127.0.0.1:21640:8080", "127.0.0.1:21641:8404"]
    configs: [{source: haproxy, target: /etc/haproxy/haproxy.cfg}]
    depends_on: [orders-1, orders-2]

  orders-1: &orders
    <<: *hardened
    image: ddsctl/node
    command: [node, records, --name, orders-1]
    configs: [{source: orders-1, target: /etc/records.yaml}]
  orders-2:
    <<: *orders
    command: [node, records, --name, orders-2]
    configs: [{source: orders-2, target: /etc/records.yaml}]

  store:
    <<: *hardened
    image: ddsctl/redis
    command: [--appendonly, "yes"]
    healthcheck: {test: [CMD, redis-cli, ping], interval: 5s, timeout: 5s}

  # Stores the orders of last year, numbers 0 to 999, and exits.
  import:
    deploy: {mode: replicated-job}
    <<: *hardened
    image: ddsctl/redis
    entrypoint: [redis-cli, -e, -h, store, eval]
    command:
      - for i = 0, 999 do redis.call('SET', 'orders/' .. i, '{"item":"lamp","zip":"' .. 10000 + i .. '"}') end
      - "0"
    depends_on:
      store: {condition: service_healthy}

configs:
  haproxy: {file: ./haproxy.cfg}
  orders-1: {file: ./orders-1.yaml}
  orders-2: {file: ./orders-2.yaml}

networks:
  lab: {}

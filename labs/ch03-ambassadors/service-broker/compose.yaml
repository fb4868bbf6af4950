# One application, two environments. In the environment `local`, defined here, the database is a container beside the application.
# `compose.cloud.yaml` defines the other one, with a catalogue of services and two databases that replicate each other. In both, the
# application connects to the ambassador. Start the lab with `ddsctl lab up service-broker`, or with `docker compose up` once the images are
# built (`ddsctl image build`).
name: service-broker

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  # Copies ddsctl into a volume and exits, so that `/ddsctl node ...` also works in the broker.
  program:
    <<: *hardened
    image: ddsctl/node
    command: [node, install, /data]
    volumes: [program:/data]
    mem_limit: 100m
    pids_limit: 50

  broker:
    <<: *hardened
    image: ddsctl/python
    # Check each server once a second. After five failed checks in a row, treat it as dead.
    command: [python3, /app/broker.py, --local, "mysql-1:3306", --check-every, 1s, --fall, "5"]
    environment: {BROKER_ENVIRONMENT: local}
    ports: ["127.0.0.1:20320:3306", "127.0.0.1:20321:8080"]
    configs:
      - {source: broker, target: /app/broker.py}
      - {source: discovery, target: /app/discovery.py}
      - {source: plumbing, target: /app/plumbing.py}
      - {source: proxy, target: /app/proxy.py}
      - {source: settings, target: /app/settings.py}
    volumes: ["program:/program:ro"]
    depends_on:
      program: {condition: service_completed_successfully}
    mem_limit: 96m
    pids_limit: 500 # two threads for each connection
    # A server that is down has no DNS name. With ndots:1, Docker reports that immediately and does not ask the host's name servers.
    dns_opt: ["ndots:1"]
    dns_search: ["."]

  mysql-1: &mysql
    image: ddsctl/mariadb
    command: [--max-connections=150]
    environment: {MARIADB_DATABASE: shop, MARIADB_USER: app, MARIADB_PASSWORD: lab}
    networks: [lab]
    configs: [{source: shop, target: /etc/mysql/init.sql}]
    volumes: [local-1:/var/lib/mysql]
    tmpfs: [/tmp, /run]
    dns_opt: ["ndots:1"]
    dns_search: ["."]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 320m
    pids_limit: 250
    healthcheck:
      test: [CMD, mariadb-admin, --user=root, ping]
      interval: 5s
      timeout: 5s
      retries: 8

configs:
  broker: {file: ./broker.py}
  discovery: {file: ./discovery.py}
  plumbing: {file: ./plumbing.py}
  proxy: {file: ./proxy.py}
  settings: {file: ./settings.py}
  shop: {file: ./shop.sql}

volumes:
  program: {}
  local-1: {}

networks:
  lab: {}

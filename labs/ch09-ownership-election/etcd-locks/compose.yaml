# Three contenders that want to use the same vault, and a lock in etcd that decides which of them may. Each runs lock.py.
# Start it with `ddsctl lab up etcd-locks`, or with `docker compose up` after `ddsctl image build` has built the images.
name: etcd-locks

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
  command: [python3, /app/lock.py]
  stop_signal: SIGTERM
  configs:
    - {source: lock, target: /app/lock.py}
    - {source: release-check, target: /app/release/check.py}
  mem_limit: 128m
  depends_on:
    etcd: {condition: service_healthy}
    vault: {condition: service_healthy}

services:
  # Copies ddsctl into a volume and exits, so that `/ddsctl node ...` also works in the vault.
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

  # The resource that only one contender may use. It knows nothing about etcd.
  vault:
    <<: *node
    image: ddsctl/python
    init: true
    command: [python3, /app/vault.py]
    environment: {GOMAXPROCS: "2"}
    stop_signal: SIGTERM
    configs:
      - {source: vault, target: /app/vault.py}
      - {source: plumbing, target: /app/plumbing.py}
      - {source: check, target: /app/check.py}
    volumes: ["program:/program:ro"]
    depends_on:
      program: {condition: service_completed_successfully}
    mem_limit: 128m
    ports: ["127.0.0.1:20911:8080"]
    healthcheck:
      test: [CMD, /ddsctl, node, fetch, "http://127.0.0.1:8080/healthz"]
      interval: 5s
      timeout: 10s
      retries: 12

  contender-1: {<<: *contender, hostname: contender-1}
  # These two start later, so that contender-1 is the first owner.
  contender-2: {<<: *contender, hostname: contender-2, depends_on: [contender-1]}
  contender-3: {<<: *contender, hostname: contender-3, depends_on: [contender-1]}

  # etcd's own client, for your commands.
  admin:
    <<: *node
    image: ddsctl/etcdctl
    environment: {ETCDCTL_ENDPOINTS: "etcd:2379"}

configs:
  lock: {file: ./lock.py}
  release-check: {file: ./release/check.py}
  vault: {file: ./vault.py}
  plumbing: {file: ./plumbing.py}
  check: {file: ./check.py}

volumes:
  etcd: {}
  program: {}

networks:
  lab: {}

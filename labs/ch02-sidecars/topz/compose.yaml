# An application with several processes, and a sidecar that shows them. All run in one PID namespace, as the containers of a pod can. Start
# it with `ddsctl lab up topz`, or with `docker compose up` once the images are built.
name: topz

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 96m
  pids_limit: 50

# Each process has its own port, because the containers of a Pod in Kubernetes also share their network.
services:
  # The application's front end. Its container is limited to a quarter of a processor.
  app:
    <<: *hardened
    image: ddsctl/node
    command: [node, web, --name, app, --listen, ":8081"]
    cpus: 0.25
    # A high weight, so that it gets its quarter even if the machine is busy.
    cpu_shares: 8192

  # Two identical workers, each in its own container.
  worker-a:
    <<: *hardened
    image: ddsctl/node
    command: [node, web, --name, worker-a, --listen, ":8082"]
    pid: service:app
    depends_on: [app]
    cpu_shares: 8192
  worker-b:
    <<: *hardened
    image: ddsctl/node
    command: [node, web, --name, worker-b, --listen, ":8083"]
    pid: service:app
    depends_on: [app]
    cpu_shares: 8192

  # The application's cache. It has its own PID namespace.
  cache:
    <<: *hardened
    image: ddsctl/redis
    command: [--maxmemory, 16mb]
    healthcheck:
      test: [CMD, redis-cli, ping]
      interval: 5s
      timeout: 5s
      retries: 12

  # The sidecar.
  topz:
    <<: *hardened
    image: ddsctl/node
    command: [node, topz]
    pid: service:app
    depends_on: [app]
    ports: ["127.0.0.1:20230:8080"]

networks:
  lab: {}

services:
  front:
    image: ddsctl/intake
    environment: {QUEUES: queue}
    deploy: {replicas: 2}
  queue:
    image: ddsctl/redis
    command: [--appendonly, "yes", --appendfsync, always]
    deploy: {replicas: 2}
  worker:
    image: ddsctl/worker
    environment: {QUEUES: queue, ACK: after}
    deploy: {replicas: 2}

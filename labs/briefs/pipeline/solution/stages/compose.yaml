services:
  front:
    image: ddsctl/intake
    environment: {QUEUES: queue}
    deploy: {replicas: 2}
  queue:
    image: ddsctl/redis
    command: [--appendonly, "yes", --appendfsync, always]
    deploy: {replicas: 2}
  scanner:
    image: ddsctl/worker
    environment: {QUEUES: queue, ACK: after, STEPS: scan, TO: scanned}
  resizer:
    image: ddsctl/worker
    environment: {QUEUES: queue, ACK: after, STEPS: resize, FROM: scanned}

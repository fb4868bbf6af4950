# Default configuration: a single Redis server named redis.
redis:
  listen: 0.0.0.0:22121
  redis: true
  hash: murmur
  distribution: ketama
  servers:
    - redis:6379:1

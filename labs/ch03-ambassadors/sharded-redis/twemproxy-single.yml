# Clients see this pool as one Redis server. To change it, make a copy of the lab with `ddsctl lab init sharded-redis ./my-sharded-redis`, then run
# `ddsctl lab apply ./my-sharded-redis`.
shards:
  listen: 0.0.0.0:22121
  redis: true
  # How twemproxy finds the shard of a key: it hashes the key and takes the next server point on the ring (ketama, a form of consistent
  # hashing). A server's points are computed from its name, the last word on its line. So it keeps its keys even if its address changes.
  hash: murmur
  distribution: ketama
  # How long the proxy waits for a shard before it returns an error, in milliseconds.
  timeout: 100
  # Whether to remove a shard from the ring after server_failure_limit failures in a row. Its keys then go to the other shards, until the
  # proxy tries it again server_retry_timeout milliseconds later.
  auto_eject_hosts: false
  server_failure_limit: 2
  server_retry_timeout: 5000
  servers:
    - redis-1:6379:1 redis-1

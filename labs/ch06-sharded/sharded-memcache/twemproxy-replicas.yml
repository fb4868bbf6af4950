# The application sees this pool as one memcached server. To change it, make a copy of the lab with `ddsctl lab init sharded-memcache
# ./my-sharded-memcache`, then run `ddsctl lab apply ./my-sharded-memcache`.
pages:
  listen: 0.0.0.0:22121
  hash: murmur
  # The key does not matter: any cache may be asked for any page.
  distribution: random
  # How long the proxy waits for a shard, in milliseconds.
  timeout: 100
  auto_eject_hosts: false
  servers:
    - cache-1:11211:1 cache-1
    - cache-2:11211:1 cache-2
    - cache-3:11211:1 cache-3

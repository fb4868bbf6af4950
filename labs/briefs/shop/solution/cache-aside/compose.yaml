services:
  front:
    image: ddsctl/haproxy
    deploy: {replicas: 2}
    configs: [{source: front, target: /etc/haproxy/haproxy.cfg}]
  shop-a: &shop
    image: ddsctl/shop
    environment: {DATABASES: db, CACHES: cache, CACHE_SECONDS: 2}
  shop-b: *shop
  shop-c: *shop
  cache: {image: ddsctl/redis, deploy: {replicas: 2}}
  db:
    image: ddsctl/database
    environment: {PEERS: db}
    deploy: {replicas: 2}

configs:
  front: {file: ./haproxy.cfg}

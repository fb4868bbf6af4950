# All that Kubernetes says in other words, or has no word for.
name: shop
services:
  web:
    image: acme/web:1
    command: [serve, "--greeting=$$(HELLO) $$HOME"]
    environment: {STORE: "redis://cache:6379", EMPTY: "", SHARD: "shop-cache-1"}
    depends_on:
      cache: {condition: service_healthy}
      migrate: {condition: service_completed_successfully}
    ports: ["0.0.0.0:8080:80", "127.0.0.1::9000/udp"]
    networks: [front, back]
    configs: [{source: web_conf, target: /etc/web.conf, mode: 0440}]
    secrets: [token]
    volumes: ["./motd.txt:/etc/motd:ro", "./assets:/assets", "shared:/shared", "/scratch"]
    tmpfs: ["/run:size=8m"]
    shm_size: 16m
    deploy: {replicas: 2, resources: {limits: {cpus: "0.5", memory: 64M, pids: 20}, reservations: {memory: 32M}}}
    healthcheck: {test: [CMD-SHELL, "test -f /run/ok"], interval: 3s, timeout: 500ms, retries: 4}
    read_only: true
    cap_drop: [ALL]
    cap_add: [NET_BIND_SERVICE]
    security_opt: ["no-new-privileges:true"]
    user: "1000:1001"
    init: true
    stop_grace_period: 3s
    extra_hosts: ["elsewhere:10.1.2.3", "me:host-gateway"]
    sysctls: {net.core.somaxconn: "1024"}
  probe:
    image: acme/probe
    network_mode: "service:web"
    pid: "service:web"
  cache:
    image: redis:7
    scale: 3
    networks: {back: {aliases: [store, The_Store]}}
    volumes: ["data:/data"]
    healthcheck: {test: [CMD, redis-cli, ping]}
    stop_signal: SIGINT
    ulimits: {nofile: 1024}
  migrate:
    image: acme/migrate
    networks: [back]
    volumes: ["shared:/shared"]
    user: postgres
  log_keeper:
    build: .
    networks: [back]
    restart: "no"
    dns_search: ["."]
    dns_opt: ["ndots:1"]
    volumes: [{type: volume, source: fast, target: /fast}]
configs: {web_conf: {content: "listen 80;\n"}}
secrets: {token: {file: ./token.txt}}
networks: {front: {}, back: {}}
volumes: {data: {}, shared: {}, fast: {driver_opts: {type: tmpfs, device: tmpfs, o: "size=4m"}}}

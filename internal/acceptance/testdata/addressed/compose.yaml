name: NAME
services:
  web:
    image: ddsctl/python
    init: true
    command: [python3, -u, /app/web.py]
    volumes: ["./app:/app:ro"]
    environment: {DB_HOSTS: "10.213.47.10 database NAME-db-1", REVISION: old}
    extra_hosts: ["database:10.213.47.10"]
    labels: {traefik.http.routers.shop.rule: "Host(`shop.example`)"}
    restart: unless-stopped
    depends_on: [db]
  db:
    image: ddsctl/python
    init: true
    command: [python3, -m, http.server, "8080", --bind, 10.213.47.10]
    networks: {default: {ipv4_address: 10.213.47.10}}
    restart: on-failure
networks:
  default: {ipam: {config: [{subnet: 10.213.47.0/24}]}}

services:
  server:
    image: ddsctl/node
    command: [node, etcd, --name, server]
  shell:
    image: debian:trixie-slim
    init: true
    command: [sleep, infinity]
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/server/2379"], interval: 1s, retries: 90}

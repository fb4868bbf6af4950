# A service that reads its configuration from a file, etcd as the central configuration store, and the sidecar between them. Start
# it with `ddsctl lab up config-sidecar`, or with `docker compose up` once the images are built.
name: config-sidecar

x-node: &node
  image: ddsctl/node
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 96m
  pids_limit: 50

services:
  etcd:
    <<: *node
    command: [node, etcd, --name, etcd]
    volumes: [etcd:/data]
    mem_limit: 256m
    healthcheck:
      test: [CMD, /ddsctl, node, etcd-client, endpoint, status]
      interval: 5s
      timeout: 10s
      retries: 12

  # The application reads its configuration file when it starts and again when it receives the signal HUP. It knows nothing about
  # etcd.
  app:
    <<: *node
    command: [node, web, --name, app, --config, /config/app.conf]
    ports: ["127.0.0.1:20210:8080"]
    volumes: [config:/config:ro]

  config-manager:
    <<: *node
    image: ddsctl/python
    command: [python3, /app/sidecar.py, --key, app/config, --initial, "color: blue", --file, /data/app.conf, --signal, HUP, --process, node web]
    # Shares the application's processes, so that it can signal the web server, and the volume with the configuration file.
    pid: service:app
    volumes: [config:/data]
    configs:
      - {source: sidecar, target: /app/sidecar.py}
      - {source: plumbing, target: /app/plumbing.py}
    depends_on:
      app: {condition: service_started}
      etcd: {condition: service_healthy}

configs:
  sidecar: {file: ./sidecar.py}
  plumbing: {file: ./plumbing.py}

volumes:
  etcd: {}
  config: {}

networks:
  lab: {}

# A worker made of two stages, one that detects and one that tags, and a queue that sees only one worker. Start it with
# `ddsctl lab up multi-worker`, or with `docker compose up` after `ddsctl image build` has built the images.
name: multi-worker

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pids_limit: 100
  mem_limit: 96m

x-stage: &stage
  <<: *hardened
  image: ddsctl/ffmpeg
  init: true
  command: []
  volumes: ["program:/program:ro", "work:/work"]
  tmpfs: [/tmp]
  depends_on:
    program: {condition: service_completed_successfully}
    films: {condition: service_completed_successfully}
  mem_limit: 256m

services:
  # Copies the stages' program into a volume and exits. The ffmpeg image does not contain ddsctl.
  program:
    <<: *hardened
    image: ddsctl/node
    command: [node, install, /data]
    volumes: [program:/data]

  # Generates four videos and exits.
  films:
    <<: *hardened
    image: ddsctl/ffmpeg
    entrypoint: [sh, /etc/lab/films.sh]
    configs: [{source: films, target: /etc/lab/films.sh}]
    volumes: [work:/work]
    tmpfs: [/tmp]
    mem_limit: 256m

  source:
    <<: *hardened
    image: ddsctl/node
    command: [node, workqueue, source, /data]
    ports: ["127.0.0.1:21030:8080"]
    volumes: [orders:/data]

  queue:
    <<: *hardened
    image: ddsctl/node
    command: [node, workqueue, manager, --attempts, "8", --wait, 300ms]
    ports: ["127.0.0.1:21031:8080"]
    volumes: [journal:/data]

  # To the queue, a worker like any other. It calls the stages one after another.
  worker:
    <<: *hardened
    image: ddsctl/python
    init: true
    command: [python3, /app/chain.py, detect, tag]
    stop_signal: SIGTERM
    configs: [{source: chain, target: /app/chain.py}]
    volumes: ["program:/program:ro"]
    depends_on:
      program: {condition: service_completed_successfully}
    # The name of a stopped container does not resolve. With ndots:1 the engine's DNS reports that at once instead of asking the host's name
    # servers.
    dns_opt: ["ndots:1"]
    dns_search: ["."]

  detect:
    <<: *stage
    entrypoint: [/program/ddsctl, node, workqueue, stage, --slots, "2", --, sh, /etc/lab/detect.sh]
    configs: [{source: detect, target: /etc/lab/detect.sh}]
    ports: ["127.0.0.1:21032:8080"]

  tag:
    <<: *stage
    entrypoint: [/program/ddsctl, node, workqueue, stage, --slots, "2", --, sh, /etc/lab/tag.sh]
    configs: [{source: tag, target: /etc/lab/tag.sh}]
    ports: ["127.0.0.1:21033:8080"]

  # Stores the tags. It is an external service, and rejects two requests in five.
  catalogue:
    <<: *hardened
    image: ddsctl/node
    command: [node, ledger, --require, item, --same, item, --idempotent, --errors, "0.4"]
    ports: ["127.0.0.1:21034:8080"]

configs:
  films: {file: ./films.sh}
  chain: {file: ./chain.py}
  detect: {file: ./detect.sh}
  tag: {file: ./tag.sh}

volumes:
  program: {}
  work: {}
  orders: {}
  journal: {}

networks:
  lab: {}

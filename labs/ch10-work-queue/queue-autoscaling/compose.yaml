# A queue, a worker, and a scaler that sets how many items the worker processes at the same time. Start it with
# `ddsctl lab up queue-autoscaling`, or with `docker compose up` after `ddsctl image build` has built the images.
name: queue-autoscaling

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pids_limit: 100
  mem_limit: 96m

services:
  # Copies the worker's program into a volume and exits. The ffmpeg image does not contain ddsctl.
  program:
    <<: *hardened
    image: ddsctl/node
    command: [node, install, /data]
    volumes: [program:/data]

  # Generates what the cameras see, four videos that are played in real time, and exits.
  cameras:
    <<: *hardened
    image: ddsctl/ffmpeg
    entrypoint: [sh, /etc/lab/cameras.sh]
    configs: [{source: cameras, target: /etc/lab/cameras.sh}]
    volumes: [work:/work]
    tmpfs: [/tmp]
    mem_limit: 256m

  source:
    <<: *hardened
    image: ddsctl/node
    command: [node, workqueue, source, /data]
    ports: ["127.0.0.1:21020:8080"]
    volumes: [orders:/data]

  queue:
    <<: *hardened
    image: ddsctl/node
    command: [node, workqueue, manager, --window, 10s]
    ports: ["127.0.0.1:21021:8080"]
    volumes: [journal:/data]

  # A single container. The scaler sets how many items it processes at the same time.
  worker:
    <<: *hardened
    image: ddsctl/ffmpeg
    init: true
    entrypoint: [/program/ddsctl, node, workqueue, worker, --slots, "1", --, sh, /etc/lab/watch.sh]
    command: []
    configs: [{source: watch, target: /etc/lab/watch.sh}]
    ports: ["127.0.0.1:21022:8080"]
    volumes: ["program:/program:ro", "work:/work"]
    tmpfs: [/tmp]
    depends_on:
      program: {condition: service_completed_successfully}
      cameras: {condition: service_completed_successfully}
    mem_limit: 768m
    pids_limit: 300

  scaler:
    <<: *hardened
    image: ddsctl/python
    init: true
    command: [python3, /app/scaler.py]
    configs:
      - {source: scaler, target: /app/scaler.py}
      - {source: scaling, target: /app/scaling.py}
      - {source: checks, target: /app/checks.py}
    ports: ["127.0.0.1:21023:8080"]

configs:
  cameras: {file: ./cameras.sh}
  watch: {file: ./watch.sh}
  scaler: {file: ./scaler.py}
  scaling: {file: ./scaling.py}
  checks: {file: ./checks.py}

volumes:
  program: {}
  work: {}
  orders: {}
  journal: {}

networks:
  lab: {}

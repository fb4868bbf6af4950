# Counts the words of a real text on several workers, with a coordinator and a work queue. The workers run map and merge steps. Start it
# with `ddsctl lab up reduce-count`, or with `docker compose up` after `ddsctl image build` has built the images.
name: reduce-count

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pids_limit: 100
  mem_limit: 96m
  # The name of a stopped container does not resolve. With ndots:1 the engine's DNS reports that at once instead of asking the host's name
  # servers.
  dns_opt: ["ndots:1"]
  dns_search: ["."]

services:
  # Copies ddsctl into a volume and exits. The images of the coordinator and the workers do not contain it.
  program:
    <<: *hardened
    image: ddsctl/node
    command: [node, install, /data]
    volumes: [program:/data]

  # Copies the text into a volume and exits.
  corpus:
    <<: *hardened
    image: ddsctl/corpus
    volumes: [corpus:/corpus]

  # Divides the text into 16 parts, asks planner.py which results to merge, and stores the results. It sends the text slowly, as if from
  # remote storage, so that you have time to break something.
  coordinator:
    <<: *hardened
    image: ddsctl/python
    command: [/ddsctl, node, reduce, coordinator, --shards, "16", --pace, "300000", --planner, "python3,/app/planner.py", /corpus/kjv.txt]
    stop_signal: SIGTERM
    ports: ["127.0.0.1:21210:8080"]
    configs:
      - {source: planner, target: /app/planner.py}
      - {source: plumbing, target: /app/plumbing.py}
    volumes: ["program:/program:ro", "corpus:/corpus:ro", "parts:/data"]
    depends_on:
      program: {condition: service_completed_successfully}
      corpus: {condition: service_completed_successfully}
    mem_limit: 192m

  # The unchanged work queue from chapter 10. It knows nothing about words.
  queue:
    <<: *hardened
    image: ddsctl/node
    command: [node, workqueue, manager, --source, "http://coordinator:8080", --forget, --lease, 4s, --attempts, "10", --poll, 100ms]
    ports: ["127.0.0.1:21211:8080"]
    volumes: [journal:/data]

  # Asks for steps, and runs the script for each one. A step maps a part of the text, or merges two results.
  worker:
    <<: *hardened
    image: ddsctl/corpus
    init: true
    entrypoint: [/program/ddsctl, node, reduce, worker, --, sh, /etc/lab/count.sh]
    command: []
    environment: {LC_ALL: C}
    configs:
      - {source: count, target: /etc/lab/count.sh}
      - {source: alone, target: /etc/lab/alone.sh}
      - {source: saves, target: /etc/lab/saves.sh}
    volumes: ["program:/program:ro", "corpus:/corpus:ro"]
    tmpfs: [/tmp]
    depends_on:
      program: {condition: service_completed_successfully}
      corpus: {condition: service_completed_successfully}
    deploy: {replicas: 3}
    mem_limit: 192m

configs:
  planner: {file: ./planner.py}
  plumbing: {file: ./plumbing.py}
  count: {file: ./count.sh}
  alone: {file: ./alone.sh}
  saves: {file: ./saves.sh}

volumes:
  program: {}
  corpus: {}
  parts: {}
  journal: {}

networks:
  lab: {}

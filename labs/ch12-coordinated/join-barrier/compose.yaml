# A barrier in front of a ledger. Four producers each do a part of every order, and the barrier releases the report when the last part is
# there. Start it with `ddsctl lab up join-barrier`, or with `docker compose up` after `ddsctl image build` has built the images.
name: join-barrier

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

x-quarter: &quarter
  <<: *hardened
  image: ddsctl/corpus
  init: true
  command: []
  configs:
    - {source: count, target: /etc/lab/count.sh}
    - {source: compare, target: /etc/lab/compare.sh}
    - {source: order, target: /etc/lab/order.sh}
  volumes: ["program:/program:ro", "corpus:/corpus:ro"]
  tmpfs: ["/tmp:size=8m"] # small, so that a fault can fill it
  depends_on:
    program: {condition: service_completed_successfully}
    corpus: {condition: service_completed_successfully}

services:
  # Copies ddsctl into a volume and exits. The images with the text and with Python do not contain it.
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

  # Stores the parts, and asks release.py what to do with each waiting join. --late and --patience are the policy that release.py gets:
  # what happens to a join that has waited too long (wait, release or fail), and how long that is.
  join:
    <<: *hardened
    image: ddsctl/python
    # The entrypoint appends the program that decides, so that the command has only the barrier's settings.
    entrypoint: [sh, -c, 'exec /ddsctl "$$@" -- python3 -m barrier_server /app/release.py', sh]
    command: [node, join, barrier, --parts, "quarter-1,quarter-2,quarter-3,quarter-4", --late, wait, --next, "http://reports:8080/reports"]
    ports: ["127.0.0.1:21250:8080"]
    configs:
      - {source: release, target: /app/release.py}
      - {source: checks, target: /app/checks.py}
    # The journal is on disk, so that the barrier still knows every join after a restart.
    volumes: ["program:/program:ro", "journal:/data"]
    depends_on: {program: {condition: service_completed_successfully}}
    mem_limit: 160m

  # Each producer counts in a quarter of the text.
  quarter-1: {<<: *quarter, entrypoint: [/program/ddsctl, node, join, producer, --part, quarter-1, --, sh, /etc/lab/count.sh]}
  quarter-2: {<<: *quarter, entrypoint: [/program/ddsctl, node, join, producer, --part, quarter-2, --, sh, /etc/lab/count.sh]}
  quarter-3:
    <<: *quarter
    entrypoint: [/program/ddsctl, node, join, producer, --part, quarter-3, --, sh, /etc/lab/count.sh]
    deploy: {replicas: 1}
  quarter-4: {<<: *quarter, entrypoint: [/program/ddsctl, node, join, producer, --part, quarter-4, --, sh, /etc/lab/count.sh]}

  # The next stage: it stores the reports, and counts duplicates.
  reports:
    <<: *hardened
    image: ddsctl/node
    command: [node, ledger, --require, "item,results", --same, item, --idempotent]
    ports: ["127.0.0.1:21251:8080"]

configs:
  release: {file: ./release.py}
  checks: {file: ./checks.py}
  count: {file: ./count.sh}
  compare: {file: ./compare.sh}
  order: {file: ./order.sh}

volumes:
  program: {}
  corpus: {}
  journal: {}

networks:
  lab: {}

# A pipeline for images of streets: each one is copied to two paths. One finds and blurs the plates, the other counts the cars in two
# lanes. A join waits for both, and a reduction adds up the cars. Start it with `ddsctl lab up image-pipeline`, or with `docker compose up`
# after `ddsctl image build` has built the images.
name: image-pipeline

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

x-worker: &worker
  <<: *hardened
  image: ddsctl/plates
  init: true
  command: []
  configs:
    - {source: copy, target: /etc/lab/copy.sh}
    - {source: find, target: /etc/lab/find.sh}
    - {source: blur, target: /etc/lab/blur.sh}
    - {source: count, target: /etc/lab/count.sh}
    - {source: finish, target: /etc/lab/finish.sh}
    - {source: alone, target: /etc/lab/alone.sh}
    - {source: read, target: /etc/lab/read.sh}
    - {source: compare, target: /etc/lab/compare.sh}
  volumes: ["program:/program:ro", "work:/work", "orders:/orders:ro"]
  tmpfs: [/tmp]
  depends_on:
    program: {condition: service_completed_successfully}
    studio: {condition: service_completed_successfully}
  mem_limit: 256m

services:
  # Copies ddsctl into a volume and exits. The images with Tesseract and with Python do not contain it.
  program:
    <<: *hardened
    image: ddsctl/node
    command: [node, install, /data]
    volumes: [program:/data]

  # Draws eight images of streets and exits.
  studio:
    <<: *hardened
    image: ddsctl/plates
    entrypoint: [sh, /etc/lab/studio.sh]
    command: []
    configs: [{source: studio, target: /etc/lab/studio.sh}]
    volumes: [work:/work]
    tmpfs: [/tmp]
    mem_limit: 256m

  # Stores new images, and the queue hands them to the copier.
  source:
    <<: *hardened
    image: ddsctl/node
    command: [node, workqueue, source, /data]
    ports: ["127.0.0.1:21260:8080"]
    volumes: [orders:/data]
  queue:
    <<: *hardened
    image: ddsctl/node
    command: [node, workqueue, manager, --attempts, "20", --wait, 300ms]
    ports: ["127.0.0.1:21261:8080"]
    volumes: [journal:/data]
  copier: {<<: *worker, entrypoint: [/program/ddsctl, node, workqueue, worker, --, sh, /etc/lab/copy.sh]}

  # Holds each image until release.py lets it go to finish.
  join:
    <<: *hardened
    image: ddsctl/python
    # The entrypoint appends the program that decides, so that the command has only the barrier's settings.
    entrypoint: [sh, -c, 'exec /ddsctl "$$@" -- python3 -m barrier_server /app/release.py', sh]
    command: [node, join, barrier, --next, "http://finish:8080/work"]
    ports: ["127.0.0.1:21262:8080"]
    configs: [{source: release, target: /app/release.py}]
    volumes: ["program:/program:ro", "joins:/data"]
    depends_on: {program: {condition: service_completed_successfully}}
    mem_limit: 160m

  # The first path: a worker made of two stages.
  blurred:
    <<: *hardened
    image: ddsctl/node
    command: [node, join, producer, --part, blurred, --stage, "http://find:8080", --stage, "http://blur:8080"]
  find: {<<: *worker, entrypoint: [/program/ddsctl, node, workqueue, stage, --, sh, /etc/lab/find.sh]}
  blur: {<<: *worker, entrypoint: [/program/ddsctl, node, workqueue, stage, --, sh, /etc/lab/blur.sh]}

  # The second path, with two lanes.
  counted-1: {<<: *worker, entrypoint: [/program/ddsctl, node, join, producer, --part, counted-1, --, sh, /etc/lab/count.sh]}
  counted-2: {<<: *worker, entrypoint: [/program/ddsctl, node, join, producer, --part, counted-2, --, sh, /etc/lab/count.sh]}

  finish: {<<: *worker, entrypoint: [/program/ddsctl, node, workqueue, stage, --, sh, /etc/lab/finish.sh]}

  # Adds up the lines that finish has written.
  coordinator:
    <<: *hardened
    image: ddsctl/node
    command: [node, reduce, coordinator, --shards, "4", /work/counts]
    ports: ["127.0.0.1:21263:8080"]
    volumes: ["work:/work:ro", "parts:/data"]
    depends_on: {studio: {condition: service_completed_successfully}}
  steps:
    <<: *hardened
    image: ddsctl/node
    command: [node, workqueue, manager, --source, "http://coordinator:8080", --forget, --lease, 4s, --attempts, "10", --poll, 100ms]
    volumes: [steps:/data]
  reducer:
    <<: *worker
    entrypoint: [/program/ddsctl, node, reduce, worker, --queue, "http://steps:8080", --, sh, /etc/lab/total.sh]
    configs: [{source: total, target: /etc/lab/total.sh}]

configs:
  studio: {file: ./studio.sh}
  copy: {file: ./copy.sh}
  find: {file: ./find.sh}
  blur: {file: ./blur.sh}
  count: {file: ./count.sh}
  release: {file: ./release.py}
  finish: {file: ./finish.sh}
  total: {file: ./total.sh}
  alone: {file: ./alone.sh}
  read: {file: ./read.sh}
  compare: {file: ./compare.sh}

volumes:
  program: {}
  work: {}
  orders: {}
  journal: {}
  joins: {}
  parts: {}
  steps: {}

networks:
  lab: {}

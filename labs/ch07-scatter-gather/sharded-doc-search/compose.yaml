# A root in front of four leaves. Each leaf holds a quarter of the documents of a real text, and the index of that quarter. Start it with
# `ddsctl lab up sharded-doc-search`, or with `docker compose up` after `ddsctl image build` has built the images.
name: sharded-doc-search

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pids_limit: 50

x-leaf: &leaf
  <<: *hardened
  image: ddsctl/node
  command: [node, search, leaf, --config, /etc/search/leaf.yaml]
  configs:
    - {source: leaf, target: /etc/search/leaf.yaml}
  volumes: [corpus:/corpus:ro]
  depends_on: {corpus: {condition: service_completed_successfully}}
  mem_limit: 128m

services:
  # Copies ddsctl into a volume and exits, so that `/ddsctl node ...` also works in the root.
  program:
    <<: *hardened
    image: ddsctl/node
    command: [node, install, /data]
    volumes: [program:/data]
    mem_limit: 100m

  # Copies the text into the volume and exits.
  corpus:
    <<: *hardened
    image: ddsctl/corpus
    volumes: [corpus:/corpus]
    mem_limit: 32m

  leaf-1: *leaf
  leaf-2: *leaf
  leaf-3: *leaf
  leaf-4: *leaf

  root:
    <<: *hardened
    image: ddsctl/python
    command: [python3, /app/root.py]
    environment:
      LEAVES: leaf-1:8080 leaf-2:8080 leaf-3:8080 leaf-4:8080
    ports: ["127.0.0.1:20710:8080"]
    configs:
      - {source: root, target: /app/root.py}
      - {source: checks, target: /app/checks.py}
    volumes: ["program:/program:ro"]
    # The name of a stopped container does not resolve. With ndots:1 the engine's DNS reports that at once instead of asking the host's name
    # servers.
    dns_opt: ["ndots:1"]
    dns_search: ["."]
    depends_on:
      program: {condition: service_completed_successfully}
      leaf-1: {condition: service_started}
      leaf-2: {condition: service_started}
      leaf-3: {condition: service_started}
      leaf-4: {condition: service_started}
    mem_limit: 256m
    pids_limit: 1000 # a thread for each client's connection

configs:
  leaf: {file: ./leaf.yaml}
  root: {file: ./root.py}
  checks: {file: ./checks.py}

volumes:
  program: {}
  corpus: {}

networks:
  lab: {}

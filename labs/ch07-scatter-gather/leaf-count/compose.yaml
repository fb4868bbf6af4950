# A root in front of fifty leaves, each in its own container. They share the documents of a real text, and one answer in a hundred is slow.
# Start it with `ddsctl lab up leaf-count`, or with `docker compose up` after `ddsctl image build` has built the images.
name: leaf-count

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pids_limit: 50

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

  leaf:
    <<: *hardened
    image: ddsctl/node
    command: [node, search, leaf, --config, /etc/search/leaf.yaml]
    configs:
      - {source: leaf, target: /etc/search/leaf.yaml}
    volumes: [corpus:/corpus:ro]
    depends_on: {corpus: {condition: service_completed_successfully}}
    deploy: {replicas: 50}
    # Most leaves hold a fiftieth of the documents. Some hold more, for queries to fewer leaves; the first leaf holds all of them.
    mem_limit: 96m

  root:
    <<: *hardened
    image: ddsctl/python
    command: [python3, /app/root.py]
    environment:
      LEAVES: leaf:8080 # this name resolves to the addresses of all leaf containers
      FAN_OUTS: 1 2 5 10 20 # a query can ask for fewer leaves (?leaves=5), among which the documents are divided as well
    ports: ["127.0.0.1:20720:8080"]
    configs:
      - {source: root, target: /app/root.py}
      - {source: checks, target: /app/checks.py}
    volumes: ["program:/program:ro"]
    dns_opt: ["ndots:1"]
    dns_search: ["."]
    depends_on:
      program: {condition: service_completed_successfully}
      leaf: {condition: service_started}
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

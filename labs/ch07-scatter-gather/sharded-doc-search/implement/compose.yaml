# The root that runs your program, and four real leaves: two shards of a real text, with two copies each.
name: implement-sharded-doc-search

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 200

x-leaf: &leaf
  <<: *hardened
  image: ddsctl/node
  command: [node, search, leaf]
  volumes: [corpus:/corpus:ro]
  depends_on: {corpus: {condition: service_completed_successfully}}

services:
  root:
    <<: *hardened
    image: ddsctl/python

  # Copies the text into the volume and exits.
  corpus:
    <<: *hardened
    image: ddsctl/corpus
    volumes: [corpus:/corpus]

  leaf-1: *leaf
  leaf-2: *leaf
  leaf-3: *leaf
  leaf-4: *leaf

  tester:
    <<: *hardened
    image: ddsctl/python
    init: true
    command: [python3, /checks/checks.py]
    configs: [{source: checks, target: /checks/checks.py}, {source: rules, target: /checks/rules.py}]
    tmpfs: [/tmp]

configs:
  checks: {file: ./checks.py}
  rules: {file: ./rules.py}

volumes:
  corpus: {}

networks:
  lab: {internal: true}

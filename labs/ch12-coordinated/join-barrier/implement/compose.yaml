# A barrier that runs your program, the real ledger that stores its reports, and a tester that plays the producers.
name: implement-join-barrier

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 200

services:
  barrier:
    <<: *hardened
    image: ddsctl/python
    volumes: [journal:/data]

  reports:
    <<: *hardened
    image: ddsctl/node
    command: [node, ledger, --require, item, --same, item, --idempotent]

  tester:
    <<: *hardened
    image: ddsctl/python
    init: true
    command: [python3, /checks/checks.py]
    configs: [{source: checks, target: /checks/checks.py}, {source: rules, target: /checks/rules.py}]
    # It empties the volume before each stage.
    volumes: [journal:/data]
    tmpfs: [/tmp]

configs:
  checks: {file: ./checks.py}
  rules: {file: ./rules.py}

volumes:
  journal: {}

networks:
  lab: {internal: true}

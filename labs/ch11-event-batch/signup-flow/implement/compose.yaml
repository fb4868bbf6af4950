# A mailer that runs your program, between a stream of events in a real Redis and the service that sends letters.
name: implement-signup-flow

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 200

services:
  mailer:
    <<: *hardened
    image: ddsctl/python

  redis:
    <<: *hardened
    image: ddsctl/redis

  mail:
    <<: *hardened
    image: ddsctl/node
    command: [node, ledger, --same, event, --idempotent]

  tester:
    <<: *hardened
    image: ddsctl/python
    init: true
    command: [python3, /checks/checks.py]
    configs:
      - {source: checks, target: /checks/checks.py}
      - {source: rules, target: /checks/rules.py}
      - {source: kafka, target: /checks/kafka.py}
    tmpfs: [/tmp]

configs:
  checks: {file: ./checks.py}
  rules: {file: ./rules.py}
  kafka: {file: ./kafka.py}

networks:
  lab: {internal: true}

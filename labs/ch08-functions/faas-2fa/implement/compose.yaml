# The functions that your program implements, a real Redis for the codes, and the SMS gateway.
name: implement-faas-2fa

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 200

services:
  functions:
    <<: *hardened
    image: ddsctl/python

  codes:
    <<: *hardened
    image: ddsctl/redis
    command: [--maxmemory, 64mb]

  sms:
    <<: *hardened
    image: ddsctl/node
    command: [node, ledger, --idempotent, --require, "user,code"]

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

networks:
  lab: {internal: true}

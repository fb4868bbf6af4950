# Your load balancer, and three real replicas of the dictionary behind it.
name: implement-replicated-service

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 200

x-replica: &replica
  <<: *hardened
  image: ddsctl/node
  command: [node, dictionary, --load, 1500ms, --drain, 1s]

services:
  balancer:
    <<: *hardened
    image: ddsctl/python

  dictionary-1: {<<: *replica, hostname: dictionary-1}
  dictionary-2: {<<: *replica, hostname: dictionary-2}
  dictionary-3: {<<: *replica, hostname: dictionary-3}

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

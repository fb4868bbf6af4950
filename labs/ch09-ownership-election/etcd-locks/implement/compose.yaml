# Three contenders that run your program, a real etcd, and the vault that only one of them may use.
name: implement-etcd-locks

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 200

x-program: &program
  <<: *hardened
  image: ddsctl/python

services:
  a: {<<: *program, hostname: a}
  b: {<<: *program, hostname: b}
  c: {<<: *program, hostname: c}

  etcd:
    <<: *hardened
    image: ddsctl/node
    command: [node, etcd, --name, etcd]
    volumes: [etcd:/data]
    mem_limit: 256m

  vault:
    <<: *hardened
    image: ddsctl/node
    command: [node, vault, --fencing]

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
  etcd: {}

networks:
  lab: {internal: true}

# A sidecar that runs your program, a real etcd, and an application that only reads a file.
name: implement-config-sidecar

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 200

services:
  sidecar:
    <<: *hardened
    image: ddsctl/python
    volumes: [config:/data]

  app:
    <<: *hardened
    image: ddsctl/node
    command: [node, web, --name, app, --config, /data/app.conf]
    volumes: [config:/data:ro]

  etcd:
    <<: *hardened
    image: ddsctl/node
    command: [node, etcd, --name, etcd]
    volumes: [etcd:/data]
    mem_limit: 256m

  tester:
    <<: *hardened
    image: ddsctl/python
    init: true
    command: [python3, /checks/checks.py]
    configs: [{source: checks, target: /checks/checks.py}, {source: rules, target: /checks/rules.py}]
    volumes: [config:/data]
    tmpfs: [/tmp]

configs:
  checks: {file: ./checks.py}
  rules: {file: ./rules.py}

volumes:
  config: {}
  etcd: {}

networks:
  lab: {internal: true}

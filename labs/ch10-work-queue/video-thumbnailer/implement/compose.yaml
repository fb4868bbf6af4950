# A manager that runs your program, the real source of its items, and a tester that plays the workers.
name: implement-video-thumbnailer

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 200

services:
  queue:
    <<: *hardened
    image: ddsctl/python
    volumes: [journal:/data]

  source:
    <<: *hardened
    image: ddsctl/node
    # The limit also counts the items that the tester has deleted.
    command: [node, workqueue, source, --most, "1000000", /data]
    volumes: [orders:/data]

  tester:
    <<: *hardened
    image: ddsctl/python
    init: true
    command: [python3, /checks/checks.py]
    configs: [{source: checks, target: /checks/checks.py}, {source: rules, target: /checks/rules.py}]
    # It empties both volumes before each stage.
    volumes: ["journal:/data", "orders:/orders"]
    tmpfs: [/tmp]

configs:
  checks: {file: ./checks.py}
  rules: {file: ./rules.py}

volumes:
  journal: {}
  orders: {}

networks:
  lab: {internal: true}

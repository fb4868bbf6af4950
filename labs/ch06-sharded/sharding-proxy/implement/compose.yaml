# Your sharding proxy, and four real shards behind it.
name: implement-sharding-proxy

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 200

x-shard: &shard
  <<: *hardened
  image: ddsctl/nginx
  configs: [{source: shard, target: /etc/nginx/conf.d/default.conf}]
  tmpfs: [/tmp, /run]

services:
  proxy:
    <<: *hardened
    image: ddsctl/python

  shard-1: {<<: *shard, hostname: shard-1}
  shard-2: {<<: *shard, hostname: shard-2}
  shard-3: {<<: *shard, hostname: shard-3}
  shard-4: {<<: *shard, hostname: shard-4}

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
  shard: {file: ./shard.conf}

networks:
  lab: {internal: true}

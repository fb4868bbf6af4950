# Three splitters, each with its own topic, and a sharder in front of them.
x-stage: &stage
  image: ddsctl/python-kafka
  configs:
    - {source: patterns, target: /app/patterns.py}
    - {source: stage, target: /app/stage.py}
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  dns_opt: ["ndots:1"]
  dns_search: ["."]
  mem_limit: 96m
  pids_limit: 50
  depends_on: {topics: {condition: service_completed_successfully}}

services:
  topics:
    command: [node, kafka, topics, "visits:3:3:2", "archive:1:3:2", "work:1:3:2", "people:1:3:2", "eu:1:3:2", "world:1:3:2", "all:1:3:2",
      "shard-0:1:3:2", "shard-1:1:3:2", "shard-2:1:3:2", "filtered:1:3:2", "people-b:1:3:2", "people-c:1:3:2"]
  # work ─▶ filtered
  filter:
    command: [/app/patterns.py, filter, --from, work, --to, filtered]
  # filtered ─▶ people, people-b, people-c
  divider:
    <<: *stage
    command: [/app/patterns.py, sharder, --name, divider, --from, filtered, --to, "people,people-b,people-c"]
  splitter-b:
    <<: *stage
    command: [/app/patterns.py, splitter, --name, splitter-b, --from, people-b, --branch, "eu=^eu-", --rest, world]
  splitter-c:
    <<: *stage
    command: [/app/patterns.py, splitter, --name, splitter-c, --from, people-c, --branch, "eu=^eu-", --rest, world]

# An event pipeline over Apache Kafka: each arrow is a topic, and each stage is a program with one pattern. Start it with
# `ddsctl lab up event-patterns`, or with `docker compose up` after `ddsctl image build` has built the images.
name: event-patterns

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # The name of a stopped container does not resolve. With ndots:1 the engine's DNS reports that at once instead of asking the host's name
  # servers.
  dns_opt: ["ndots:1"]
  dns_search: ["."]

x-broker: &broker
  <<: *hardened
  image: ddsctl/kafka
  tmpfs: [/tmp]
  mem_limit: 640m
  pids_limit: 300

x-settings: &settings
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
  # If a broker is silent for this long, other brokers become leaders of its partitions.
  KAFKA_BROKER_SESSION_TIMEOUT_MS: 5000
  KAFKA_BROKER_HEARTBEAT_INTERVAL_MS: 500
  # After a restart, a broker soon becomes the leader of its partitions again.
  KAFKA_LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS: 5
  KAFKA_LEADER_IMBALANCE_PER_BROKER_PERCENTAGE: 1

x-stage: &stage
  <<: *hardened
  image: ddsctl/python-kafka
  configs:
    - {source: patterns, target: /app/patterns.py}
    - {source: stage, target: /app/stage.py}
  mem_limit: 96m
  pids_limit: 50
  depends_on: {topics: {condition: service_completed_successfully}}

services:
  kafka-1:
    <<: *broker
    environment: {<<: *settings, KAFKA_NODE_ID: 1, KAFKA_LISTENERS: "PLAINTEXT://kafka-1:9092,CONTROLLER://kafka-1:9093"}
    volumes: [kafka-1:/data]
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/kafka-1/9092"], interval: 5s, timeout: 5s, retries: 12}
  kafka-2:
    <<: *broker
    environment: {<<: *settings, KAFKA_NODE_ID: 2, KAFKA_LISTENERS: "PLAINTEXT://kafka-2:9092,CONTROLLER://kafka-2:9093"}
    volumes: [kafka-2:/data]
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/kafka-2/9092"], interval: 5s, timeout: 5s, retries: 12}
  kafka-3:
    <<: *broker
    environment: {<<: *settings, KAFKA_NODE_ID: 3, KAFKA_LISTENERS: "PLAINTEXT://kafka-3:9092,CONTROLLER://kafka-3:9093"}
    volumes: [kafka-3:/data]
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/kafka-3/9092"], interval: 5s, timeout: 5s, retries: 12}

  # Waits for the brokers, creates the topics (NAME:PARTITIONS:REPLICAS:MIN-IN-SYNC), and exits.
  topics:
    <<: *hardened
    image: ddsctl/node
    command: [node, kafka, topics, "visits:3:3:2", "archive:1:3:2", "work:1:3:2", "people:1:3:2", "eu:1:3:2", "world:1:3:2", "all:1:3:2", "shard-0:1:3:2", "shard-1:1:3:2", "shard-2:1:3:2"]
    mem_limit: 96m
    pids_limit: 50

  # Sends numbered visits to a website, in turn from Europe, the Americas, Asia, and from bots.
  visits:
    <<: *hardened
    image: ddsctl/node
    command: [node, kafka, producer, --topic, visits, --rate, "40", --classes, "eu,us,asia,bot", --name-every, "41"]
    ports: ["127.0.0.1:21111:8080"]
    mem_limit: 160m
    pids_limit: 50
    depends_on: {topics: {condition: service_completed_successfully}}

  # The stages. Each one runs a function of patterns.py.
  #
  # visits ─▶ archive, work
  copier:
    <<: *stage
    command: [/app/patterns.py, copier, --from, visits, --to, "archive,work"]
  # work ─▶ people
  filter:
    <<: *stage
    command: [/app/patterns.py, filter, --from, work, --to, people]
  # people ─▶ eu, world
  splitter:
    <<: *stage
    command: [/app/patterns.py, splitter, --from, people, --branch, "eu=^eu-", --rest, world]
    ports: ["127.0.0.1:21112:8080"]
  # eu, world ─▶ all
  merger:
    <<: *stage
    command: [/app/patterns.py, merger, --from, "eu,world", --to, all]
  # all ─▶ shard-0, shard-1, shard-2
  sharder:
    <<: *stage
    command: [/app/patterns.py, sharder, --from, all, --to, "shard-0,shard-1,shard-2", --last]

configs:
  patterns: {file: ./patterns.py}
  stage: {file: ./stage.py}

volumes:
  kafka-1: {}
  kafka-2: {}
  kafka-3: {}

networks:
  lab: {}

# Three Apache Kafka brokers, which are also the controllers. There are two topics with six partitions each: "orders" has three replicas of
# each partition, and "clicks" has one. A third topic, "orders-dead", gets the orders that cannot be billed. Start the lab with
# `ddsctl lab up kafka-pubsub`, or with `docker compose up` after `ddsctl image build` has built the images.
name: kafka-pubsub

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
  # The controllers' decisions are stored in the volume. The records are in memory, so a broker that dies comes back with an empty disk.
  tmpfs: [/tmp, "/logs:mode=1777,size=256m"]
  mem_limit: 640m
  pids_limit: 300

x-settings: &settings
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
  # A client is sent on to the addresses of the listener that it has reached: PLAINTEXT in the lab, and HOST on your machine.
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_LOG_DIRS: /logs
  KAFKA_METADATA_LOG_DIR: /data
  # If a broker is silent for this long, other brokers become leaders of its partitions.
  KAFKA_BROKER_SESSION_TIMEOUT_MS: 5000
  KAFKA_BROKER_HEARTBEAT_INTERVAL_MS: 500
  # After a restart, a broker soon becomes the leader of its partitions again.
  KAFKA_LEADER_IMBALANCE_CHECK_INTERVAL_SECONDS: 5
  KAFKA_LEADER_IMBALANCE_PER_BROKER_PERCENTAGE: 1
  KAFKA_LOG_SEGMENT_BYTES: 4194304
  KAFKA_LOG_RETENTION_BYTES: 8388608

x-program: &program
  <<: *hardened
  image: ddsctl/node
  mem_limit: 96m
  pids_limit: 50

services:
  kafka-1:
    <<: *broker
    environment:
      <<: *settings
      KAFKA_NODE_ID: 1
      KAFKA_LISTENERS: PLAINTEXT://kafka-1:9092,CONTROLLER://kafka-1:9093,HOST://:9094
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:9092,HOST://127.0.0.1:21104
    ports: ["127.0.0.1:21104:9094"]
    volumes: [kafka-1:/data]
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/kafka-1/9092"], interval: 5s, timeout: 5s, retries: 12}
  kafka-2:
    <<: *broker
    environment:
      <<: *settings
      KAFKA_NODE_ID: 2
      KAFKA_LISTENERS: PLAINTEXT://kafka-2:9092,CONTROLLER://kafka-2:9093,HOST://:9094
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2:9092,HOST://127.0.0.1:21105
    ports: ["127.0.0.1:21105:9094"]
    volumes: [kafka-2:/data]
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/kafka-2/9092"], interval: 5s, timeout: 5s, retries: 12}
  kafka-3:
    <<: *broker
    environment:
      <<: *settings
      KAFKA_NODE_ID: 3
      KAFKA_LISTENERS: PLAINTEXT://kafka-3:9092,CONTROLLER://kafka-3:9093,HOST://:9094
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-3:9092,HOST://127.0.0.1:21106
    ports: ["127.0.0.1:21106:9094"]
    volumes: [kafka-3:/data]
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/kafka-3/9092"], interval: 5s, timeout: 5s, retries: 12}

  # Creates the topics (NAME:PARTITIONS:REPLICAS:MIN-IN-SYNC), or changes the last two numbers of existing ones, and exits.
  topics:
    <<: *program
    command: [node, kafka, topics, --alter, "orders:6:3:2", "clicks:6:1", "orders-dead:1:3:2"]
    depends_on: {kafka-1: {condition: service_healthy}, kafka-2: {condition: service_healthy}, kafka-3: {condition: service_healthy}}

  # The producers. Each one remembers which of its records were acknowledged.
  orders:
    <<: *program
    command: [node, kafka, producer, --topic, orders, --rate, "50", --classes, customer, --items, "book,lamp,kettle,umbrella", --name-every, "47"]
    ports: ["127.0.0.1:21101:8080"]
    depends_on: &made {topics: {condition: service_completed_successfully}}
  clicks:
    <<: *program
    command: [node, kafka, producer, --topic, clicks, --rate, "50"]
    ports: ["127.0.0.1:21102:8080"]
    depends_on: *made

  # The consumers: a group of two for orders, and one for clicks.
  billing:
    <<: *program
    image: ddsctl/python-kafka
    command: [/app/billing.py]
    configs:
      - {source: billing, target: /app/billing.py}
      - {source: plumbing, target: /app/plumbing.py}
      - {source: checks, target: /app/checks.py}
      - {source: simulated, target: /app/simulated.py}
      - {source: brokers, target: /app/brokers.py}
      - {source: limits, target: /app/limits.py}
      - {source: records, target: /app/records.py}
    stop_grace_period: 5s
    deploy: {replicas: 2}
    depends_on: &counted {topics: {condition: service_completed_successfully}, counter: {condition: service_started}}
  stats:
    <<: *program
    command: [node, kafka, consumer, --topic, clicks, --group, stats]
    depends_on: *counted

  # Counts how many times each record was read.
  counter:
    <<: *program
    command: [node, kafka, counter]
    ports: ["127.0.0.1:21103:8080"]

configs:
  billing: {file: ./billing.py}
  plumbing: {file: ./plumbing.py}
  checks: {file: ./checks.py}
  simulated: {file: ./simulated.py}
  brokers: {file: ./brokers.py}
  limits: {file: ./limits.py}
  records: {file: ./records.py}

volumes:
  kafka-1: {}
  kafka-2: {}
  kafka-3: {}

networks:
  lab: {}

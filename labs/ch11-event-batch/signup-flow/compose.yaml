# Users sign up, and choose how often they want the newsletter. These are two streams of events over Apache Kafka, and two services outside
# of it. Start it with `ddsctl lab up signup-flow`, or with `docker compose up` after `ddsctl image build` has built the images.
name: signup-flow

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

x-program: &program
  <<: *hardened
  image: ddsctl/node
  mem_limit: 96m
  pids_limit: 50

x-python: &python
  <<: *program
  image: ddsctl/python
  init: true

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
    <<: *program
    command: [node, kafka, topics, "sign-ups:1:3:2", "choices:4:3:2"]

  # Copies ddsctl into a volume and exits. The mailer uses it as its Kafka client.
  program:
    <<: *program
    command: [node, install, /data]
    volumes: [program:/data]

  # Twenty users sign up per second.
  sign-ups:
    <<: *program
    command: [node, kafka, producer, --topic, sign-ups, --rate, "20", --classes, user, --keys, "1000000"]
    ports: ["127.0.0.1:21121:8080"]
    mem_limit: 160m
    depends_on: &made {topics: {condition: service_completed_successfully}}
  # Ten users cannot decide about the newsletter: each one makes a new choice three times per second.
  choices:
    <<: *python
    command: [python3, /app/choices.py]
    environment: {RATE: "30", USERS: "10"}
    configs:
      - {source: choices, target: /app/choices.py}
      - {source: topic, target: /app/topic.py}
      - {source: checks, target: /app/checks.py}
    depends_on: *made

  # Requests an email for each new user, and repeats the request, with backoff, until there is a response.
  mailer:
    <<: *python
    command: [python3, /app/mailer.py]
    environment: {SESSION_TIMEOUT: 20s, GOMAXPROCS: "2"}
    configs:
      - {source: mailer, target: /app/mailer.py}
      - {source: signups, target: /app/signups.py}
      - {source: checks, target: /app/checks.py}
    volumes: ["program:/program:ro"]
    stop_signal: SIGTERM # so that it leaves its consumer group
    stop_grace_period: 5s
    mem_limit: 128m
    depends_on: {<<: *made, program: {condition: service_completed_successfully}}
  # Two consumers that store the users' choices.
  profiles:
    <<: *program
    command: [node, kafka, consumer, --topic, choices, --group, profiles, --session, 20s, --post, "http://accounts:8080/choices"]
    deploy: {replicas: 2}
    depends_on: *made

  # An external service. One in five of its responses gets lost, although the email was sent.
  mail:
    <<: *program
    command: [node, ledger, --same, event, --idempotent, --latency, 5ms, --lose, "0.2"]
    ports: ["127.0.0.1:21122:8080"]
  # Stores the users' choices. Each one that arrives overwrites the previous one.
  accounts:
    <<: *program
    command: [node, ledger, --same, about, --order, at]
    ports: ["127.0.0.1:21123:8080"]

configs:
  mailer: {file: ./mailer.py}
  signups: {file: ./signups.py}
  choices: {file: ./choices.py}
  topic: {file: ./topic.py}
  checks: {file: ./checks.py}

volumes:
  program: {}
  kafka-1: {}
  kafka-2: {}
  kafka-3: {}

networks:
  lab: {}

# The mailer of the lab signup-flow, which reads its events from Kafka. One broker is enough here.
x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  kafka:
    <<: *hardened
    image: ddsctl/kafka
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_LISTENERS: PLAINTEXT://kafka:9092,CONTROLLER://kafka:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_LOG_DIRS: /logs
    tmpfs: [/tmp, /logs]
    mem_limit: 640m
    pids_limit: 300

  # Waits for the broker, creates the topic, and exits.
  topics:
    <<: *hardened
    image: ddsctl/node
    command: [node, kafka, topics, --brokers, "kafka:9092", "events:1:1"]
    mem_limit: 96m
    pids_limit: 50

  mailer:
    image: ddsctl/node
    command: [node, kafka, consumer, --brokers, "kafka:9092", --topic, events, --group, mailer, --post, "http://mail:8080/letters", --idempotency-key]
    depends_on: {topics: {condition: service_completed_successfully}}

  tester:
    environment: {BROKER: kafka}

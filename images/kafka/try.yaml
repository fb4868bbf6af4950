x-hardened: &hardened
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: [/tmp, /run]

x-broker: &broker
  <<: *hardened
  image: ddsctl/kafka
  mem_limit: 512m
  pids_limit: 200

x-settings: &settings
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093

services:
  kafka-1:
    <<: *broker
    environment: {<<: *settings, KAFKA_NODE_ID: 1, KAFKA_LISTENERS: "PLAINTEXT://kafka-1:9092,CONTROLLER://kafka-1:9093"}
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/kafka-1/9092"], interval: 1s, retries: 60}
  kafka-2:
    <<: *broker
    environment: {<<: *settings, KAFKA_NODE_ID: 2, KAFKA_LISTENERS: "PLAINTEXT://kafka-2:9092,CONTROLLER://kafka-2:9093"}
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/kafka-2/9092"], interval: 1s, retries: 60}
  kafka-3:
    <<: *broker
    environment: {<<: *settings, KAFKA_NODE_ID: 3, KAFKA_LISTENERS: "PLAINTEXT://kafka-3:9092,CONTROLLER://kafka-3:9093"}
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/kafka-3/9092"], interval: 1s, retries: 60}
  # Writes records to all three brokers, reads them back with a consumer group, and checks the group's committed offset.
  check:
    <<: *broker
    entrypoint: [bash, -euxo, pipefail, -c]
    command:
      - |
        kafka-topics --bootstrap-server kafka-1:9092 --create --topic try --partitions 1 --replication-factor 3 --config min.insync.replicas=3
        # Exercises the upstream native compression libraries, with records that are large enough to be worth compressing.
        for how in none snappy zstd lz4 gzip; do
          { echo -n "hello-$$how-"; printf 'x%.0s' {1..2000}; echo; } | kafka-console-producer --bootstrap-server kafka-2:9092 --topic try --command-property acks=all --command-property compression.type=$$how
        done
        kafka-console-consumer --bootstrap-server kafka-3:9092 --topic try --group readers --from-beginning --max-messages 5 --timeout-ms 30000 | cut -d- -f1,2 | sort | tr '\n' ' ' | grep -x 'hello-gzip hello-lz4 hello-none hello-snappy hello-zstd '
        kafka-consumer-groups --bootstrap-server kafka-1:9092 --describe --group readers | grep -E 'try +0 +5 +5 +0'
    deploy: {mode: replicated-job}
    depends_on: {kafka-1: {condition: service_healthy}, kafka-2: {condition: service_healthy}, kafka-3: {condition: service_healthy}}

services:
  server:
    image: ddsctl/kafka
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@server:9093
      KAFKA_LISTENERS: PLAINTEXT://server:9092,CONTROLLER://server:9093
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "true"
      KAFKA_DEFAULT_REPLICATION_FACTOR: 1
      KAFKA_MIN_INSYNC_REPLICAS: 1
      # The broker publishes its counters over JMX.
      KAFKA_JAVA_OPTIONS: >-
        -Dcom.sun.management.jmxremote.port=9999 -Dcom.sun.management.jmxremote.host=127.0.0.1
        -Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false
        -Djava.rmi.server.hostname=127.0.0.1
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/server/9092"], interval: 1s, retries: 90}

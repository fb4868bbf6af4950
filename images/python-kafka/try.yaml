services:
  # Writes a record to the brokers that librdkafka can simulate, reads it as a member of a group, and commits its offset.
  check:
    image: ddsctl/python-kafka
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    command:
      - -c
      - |
        import harness
        from confluent_kafka import Consumer, Producer
        producer = Producer({"test.mock.num.brokers": 1})
        producer.produce("try", "hello")
        assert producer.flush(30) == 0
        [broker] = producer.list_topics(timeout=30).brokers.values()
        consumer = Consumer({"bootstrap.servers": f"{broker.host}:{broker.port}", "group.id": "try", "auto.offset.reset": "earliest"})
        consumer.subscribe(["try"])
        record = consumer.poll(30)
        assert record.value() == b"hello"
        assert consumer.commit(record, asynchronous=False)[0].offset == 1
    deploy: {mode: replicated-job}

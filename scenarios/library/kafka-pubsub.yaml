version: 1
title: A broker dies, and then a reader
summary: With one copy, a dead broker blocks a third of the writes, and its unread records are lost with its disk. With three copies, writes wait until another broker becomes the leader, and nothing is lost. The partitions of a dead reader go to the other one, which reads some records again.
lab: kafka-pubsub
phases:
  - {name: steady, for: 6s}
  - name: broker_lost
    for: 17s
    steps:
      # Waits until every broker leads its own partitions.
      - run: {node: counter, run: [/ddsctl, node, kafka, topics, "orders:6:3:2"], timeout: 40s}
      # Stops the reader of clicks, so that some clicks exist only on one disk.
      - {name: away, inject: [stop, stats]}
      - run: {node: counter, run: [/ddsctl, node, fetch, --method, POST, "http://clicks:8080/begin"]}
      - run: {node: counter, run: [/ddsctl, node, fetch, --method, POST, "http://orders:8080/begin"]}
      - {name: kill, at: 4s, inject: [kill, kafka-2]}
      - {name: waited, at: 16s, run: {node: counter, run: [/ddsctl, node, fetch, "http://orders:8080/status"], match: '"given_up":0'}}
  # A broker needs some time to start, and more on a busy machine. The reader is killed only after the broker's partitions accept writes
  # again.
  - name: broker_back
    for: 60s
    until: errors{workload=clicks} < 5% for 8s
    steps:
      - {name: back, heal: all}
  - name: reading
    for: 30s
    until: stat:consumer_records_total_per_second{node=billing-1} > 5 for 2s
  # A reader that dies just after it has saved its position repeats nothing. This one gets no more responses from the counter, so it dies
  # with records that are counted, but whose position is not saved.
  - name: reader_lost
    for: 15s
    steps:
      - {name: unanswered, inject: [cut, "counter->billing-1"]}
      - {name: gone, at: 3s, inject: [kill, billing-1]}
      - heal: unanswered
      - {name: alive, at: 14s, heal: gone}
  - name: counted
    for: 8s
    steps:
      - name: orders_whole
        at: 3s
        run: {node: counter, run: [/ddsctl, node, kafka, audit, --exact, --within, 30s], timeout: 60s, match: " 0 lost .*, [1-9][0-9]* read more than once, .* 0 without an answer"}
      - name: clicks_short
        run: {node: counter, run: [/ddsctl, node, kafka, audit, --producer, "http://clicks:8080", --within, 3s], timeout: 30s, match: " [1-9][0-9]* lost "}
expect:
  - errors{workload=orders} < 5% during steady
  - errors{workload=clicks} < 5% during steady
  # With one copy, nobody can write to the partitions of the dead broker until it is back.
  - errors{workload=clicks} > 15% between kill and back
  - errors{workload=clicks} < 60% between kill and back
  - errors{workload=clicks} < 10% during reader_lost
  # With three copies, the writes wait for a new leader, and all of them are acknowledged in the end.
  - max(stat:producer_longest_seconds{node=orders}) > 2 between kill and back
  - errors{workload=orders} < 10% during broker_back
  # The partitions of the dead reader go to the other one.
  - max(stat:consumer_partitions{node=billing-2}) == 6 between gone and alive
  # Its records wait for about three seconds before it dies, and then until the group notices that.
  - max(stat:counter_delay_seconds{node=counter}) > 6 between gone and alive
  - last(stat:consumer_partitions{node=billing-2}) == 3 during counted

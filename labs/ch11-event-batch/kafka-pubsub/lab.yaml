version: 1
title: Brokers, groups and copies
chapter: 11
pattern: publisher/subscriber
summary: Three Apache Kafka brokers, one topic with three copies and one with a single copy. Brokers and readers die, and you count exactly which records were lost, which ones waited, and which were read twice.

services:
  kafka-1: &broker {kind: kafka, role: broker, stats: {port: 9092}}
  kafka-2: *broker
  kafka-3: *broker
  topics: {kind: kafka-topics, stats: {off: true}}
  orders: &producer
    kind: producer
    role: publisher
    stats: {reader: prometheus, port: 8080}
    ready:
      - http: {port: 8080, path: /status, body: '"acked":[1-9]'}
  clicks: *producer
  billing: &consumer
    kind: consumer
    role: subscriber
    stats: {reader: prometheus, port: 8080}
    ready:
      - http: {port: 8080, path: /status, body: '"records":[1-9]'}
  stats: *consumer
  counter:
    kind: counter
    role: audit
    stats: {reader: prometheus, port: 8080}

links:
  - {from: host, to: orders, port: 8080, label: you}
  - {from: client, to: kafka-1, port: 9092, label: writes}
  - {from: client, to: kafka-2, port: 9092, label: writes}
  - {from: client, to: kafka-3, port: 9092, label: writes}
  - {from: orders, to: kafka-1, port: 9092, label: records}
  - {from: orders, to: kafka-2, port: 9092, label: records}
  - {from: orders, to: kafka-3, port: 9092, label: records}
  - {from: clicks, to: kafka-1, port: 9092, label: records}
  - {from: clicks, to: kafka-2, port: 9092, label: records}
  - {from: clicks, to: kafka-3, port: 9092, label: records}
  - {from: billing, to: kafka-1, port: 9092, pull: true}
  - {from: billing, to: kafka-2, port: 9092, pull: true}
  - {from: billing, to: kafka-3, port: 9092, pull: true}
  - {from: stats, to: kafka-1, port: 9092, pull: true}
  - {from: stats, to: kafka-2, port: 9092, pull: true}
  - {from: stats, to: kafka-3, port: 9092, pull: true}
  - {from: billing, to: counter, port: 8080}
  - {from: stats, to: counter, port: 8080}
  - {from: kafka-1, to: kafka-2, port: 9092, label: copies}
  - {from: kafka-2, to: kafka-3, port: 9092, label: copies}
  - {from: kafka-3, to: kafka-1, port: 9092, label: copies}

workloads:
  # Other writers to the same topics. They give up after two seconds.
  - &write
    name: orders
    target: kafka://kafka-1:9092/orders
    arrival: {process: poisson, rate: 20}
    connections: 24
    timeout: 2s
    keys: {count: 300, prefix: "user-"}
    mix: [{operation: produce, acks: all}]
  - {<<: *write, name: clicks, target: "kafka://kafka-1:9092/clicks", seed: 2}

urls:
  - {service: orders, port: 8080, scheme: http, path: /status, label: the events that it has sent}
  - {service: clicks, port: 8080, scheme: http, path: /status, label: the events that it has sent}
  - {service: counter, port: 8080, scheme: http, path: /counts.txt, label: the records that were read}

try:
  - run: ddsctl lab exec kafka-1 kafka-topics --bootstrap-server kafka-1:9092 --describe --topic orders
    about: where the partitions are, which brokers lead them, and which copies are in sync
  - run: ddsctl lab exec counter /ddsctl node kafka audit --producer http://orders:8080,http://clicks:8080
    about: compare the records that were read with those that were acknowledged
  - run: ddsctl lab show kafka-pubsub
    about: "the guide: what to predict, do and watch, and why it happens"

views:
  - name: lag
    title: the two readers of billing share the six partitions of orders
    widget: levels
    draw: history
    window: 30s
    unit: partitions
    of: 6
    series:
      - {value: "stat:consumer_partitions{node=billing}", row: "{node} owns", part: owned}
      - {value: "stat:partition_lag{topic=orders, group=billing} > 25", row: far behind, part: behind}
      - {value: "stat:partition_lag{topic=orders, group=billing}", row: unread, part: behind, unit: orders}
    tones: {owned: cyan, behind: warn}
    note: "far behind: more than 25 orders after the saved position"
  - name: copies
    title: whether the publishers' records are acknowledged
    widget: lanes
    window: 30s
    series:
      - {value: "stat:producer_waiting_seconds{node=orders} > 1", row: topic orders, part: records wait}
      - {value: "stat:producer_waiting_seconds{node=orders} <= 1", row: topic orders, part: acknowledged}
      - {value: "stat:producer_waiting_seconds{node=clicks} > 1", row: topic clicks, part: records wait}
      - {value: "stat:producer_waiting_seconds{node=clicks} <= 1", row: topic clicks, part: acknowledged}
      - {value: "state{node=kafka-2}", row: "{node}", part: "{state}"}
    tones: {acknowledged: good, records wait: warn, ready: idle, down: bad}

lesson:
  - show: Two topics
    window: 1s
    claims:
      - {text: a partition of orders has three copies, prints: 'orders\s+Partition: 5\s+Leader: \d\s+Replicas: \d,\d,\d\s'}
      - {text: a partition of clicks has one, prints: 'clicks\s+Partition: 5\s+Leader: \d\s+Replicas: \d\s'}
      - {text: partitions that billing-1 reads, expect: "last(stat:consumer_partitions{node=billing-1}) == 3"}
  - exercise: reader-dies
  - show: Kill a reader
    view: lag
    nodes: [billing]
    needs:
      - until: min(stat:consumer_partitions{node=billing-1}) == 3
      # Only orders from now on are counted.
      - run: {node: counter, run: [/ddsctl, node, fetch, --method, POST, "http://orders:8080/begin"]}
      - wait: 2s
    claims:
      - {text: the other reader has read every order, prints: 'orders: [1-9]\d* acknowledged, 0 lost'}
    moment:
      when: ["stat:consumer_partitions{node=billing-2} == 6"]
      window: 1s
      mark: billing-2
      text: The other reader has taken over the partitions of the dead one, and now owns all six.
  - exercise: each-its-own
    nodes: [billing]
  - exercise: no-leader
    view: copies
    moment:
      after: ["stat:producer_waiting_seconds{node=orders} > 1"]
      when:
        - "stat:producer_waiting_seconds{node=orders} < 1"
        - "stat:producer_waiting_seconds{node=clicks} > 5"
        - "state{node=kafka-2, state=down} == 1"
      window: 2s
      mark: topic orders
      main: true
      text: The broker is still down. The orders have recovered on another copy, but the clicks have none, and keep waiting.
  - exercise: one-disk
    nodes: [clicks, kafka-2, stats]
  - exercise: three-copies
    view: copies
    moment:
      after: ["stat:producer_waiting_seconds{node=clicks} > 1"]
      when: ["stat:producer_waiting_seconds{node=clicks} < 1", "state{node=kafka-2, state=down} == 1"]
      window: 2s
      mark: topic clicks
      text: The broker is still down, and this time the clicks have recovered too.
      cure: {of: no-leader, figure: current wait of clicks, value: "stat:producer_waiting_seconds{node=clicks}", unit: s}

answers: answers.yaml
exercises:
  - id: no-leader
    title: How long does an order wait?
    points: 2
    text: |
      `kafka-2` dies without warning. It was the leader of two of the six partitions of `orders`. The other copies of these partitions are
      still there. A new order for one of them has to wait until another broker becomes the leader. Brokers send a heartbeat
      every half second, and count as dead after five seconds of silence. The publisher waits for its acknowledgement as long as it takes. What is
      the longest wait, in seconds?

      The check kills the broker and asks the publisher.
    predict:
      number:
        unit: s
        min: 0
        max: 600
        measure:
          steps:
            # Waits until every broker leads its own partitions again.
            - run: &rest {node: counter, run: [/ddsctl, node, kafka, topics, "orders:6:3:2"], timeout: 60s}
            - run: {node: counter, run: [/ddsctl, node, fetch, --method, POST, "http://orders:8080/begin"]}
            - inject: [kill, kafka-2]
            - wait: 4s
            - until: max(stat:producer_waiting_seconds{node=orders}) < 1
          settle: 1s
          window: 4s
          value: max(stat:producer_longest_seconds{node=orders})
        # One time in three, kafka-2 is also the active controller. The learner cannot know that.
        tolerance: {absolute: 3, relative: 0.5}
    hints:
      - text: No new leader is elected before the old one counts as dead, and its silence is the only sign.
      - text: "`KAFKA_BROKER_SESSION_TIMEOUT_MS` is 5 seconds. Electing new leaders and telling the publishers takes another moment. If the dead broker was also the active controller, a new controller has to be elected first."
        cost: 1

  - id: one-disk
    title: Only one copy
    points: 2
    needs: [no-leader]
    text: |
      The topic `clicks` has one copy of each of its six partitions, on three brokers. Its reader is stopped.
      For four seconds, 50 clicks per second are sent and acknowledged. Then `kafka-2` dies, and comes back with an empty disk. The reader
      starts again and reads everything that is there. What percentage of the acknowledged clicks is never read?

      The check counts the records one by one.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - run: *rest
            # A click that still waits because of an earlier fault would be sent to the new disk, and survive.
            - until: max(stat:producer_waiting_seconds{node=clicks}) < 1
            - inject: [stop, stats]
            - run: {node: counter, run: [/ddsctl, node, fetch, --method, POST, "http://clicks:8080/begin"]}
            - wait: 4s
            - run: {node: counter, run: [/ddsctl, node, fetch, --method, POST, "http://clicks:8080/pause"]}
            - inject: [kill, kafka-2]
            - wait: 1s
            - heal: true
            - run: *rest
          settle: 1s
          command:
            node: counter
            run: [/ddsctl, node, kafka, audit, --producer, "http://clicks:8080", --within, 6s, --resume]
            timeout: 60s
            match: 'lost \((\S+) %\)'
            number: {min: 0, max: 100}
        tolerance: {absolute: 10}
    hints:
      - text: There are six partitions, three brokers and one copy. The keys are spread evenly over the partitions.
      - text: One broker holds two of the six partitions.
        cost: 1

  - id: reader-dies
    title: A reader dies
    text: |
      A reader of the group `billing` is killed between two saves of its position. It has just read 25 orders, and has finished billing
      all of them. What happens to these 25 orders?
    predict:
      choices:
        - {key: a, text: "they are lost: the brokers handed them out, and the reader is dead"}
        - {key: b, text: the other reader bills them a second time}
        - {key: c, text: "nothing: they were read and billed, so they are finished"}
        - {key: d, text: "they wait until the dead reader is back, because it owns these partitions"}
    hints:
      - text: Who knows the position of a group in a partition, and who told them?
      - text: The brokers know only the position that was saved last. Where does the next reader start?
        cost: 1

  - id: each-its-own
    title: One partition per reader
    text: |
      Make sure that each partition of `orders` has its own reader in the group `billing`, and that no reader is idle.
    do:
      all: true
      checks:
        - text: each of the six partitions has its own reader, and no reader is idle
          steps: [{heal: all}] # a frozen reader leaves the group
          command:
            node: kafka-1
            run:
              - sh
              - -ec
              - |
                kafka-consumer-groups --bootstrap-server kafka-1:9092 --describe --group billing --members 2> /dev/null | awk '
                  $1 == "billing" { readers++; idle += $NF == 0; several += $NF > 1 }
                  END {
                    printf "the group has %d readers: %d with several partitions, %d idle\n", readers, several, idle
                    exit readers < 6 || several || idle
                  }'
            timeout: 60s
          within: 15s
    hints:
      - text: How many partitions are there? `ddsctl lab scale` changes the number of nodes of a service.
      - text: Run `ddsctl lab scale kafka-pubsub billing=6`. A seventh reader would have nothing to do.
        cost: 1

  - id: three-copies
    title: Make clicks as safe as orders
    points: 3
    needs: [one-disk]
    text: |
      Make a copy of the lab (`ddsctl lab init kafka-pubsub ./my-kafka-pubsub`). Change it so that the topic `clicks` is created with three copies, and
      a record counts only when two of them have it. An existing topic is not changed. So stop the lab first
      (`ddsctl lab down kafka-pubsub`), and then start your copy (`ddsctl lab up ./my-kafka-pubsub`).

      The check kills `kafka-2`. As soon as another broker leads its partitions, fewer than 12 % of the clicks may fail.
    edit:
      files: [compose.yaml]
      settings: [services.topics.command, services.clicks.command.--acks, services.kafka-*.environment, services.billing.deploy, services.billing.scale]
      all: true
      checks:
        - text: each partition of clicks has three copies
          command: &described {node: kafka-1, run: [kafka-topics, --bootstrap-server, "kafka-1:9092", --describe, --topic, clicks], timeout: 60s, match: 'ReplicationFactor: *(\d+)', number: {min: 3, max: 3}}
        - text: a click counts only when two brokers have it
          command: {<<: *described, match: 'min\.insync\.replicas=(\d+)', number: {min: 2, max: 2}}
        - text: clicks still succeed without kafka-2
          steps:
            - run: *rest
            - inject: [kill, kafka-2]
            - wait: 7s
            - until: errors{workload=orders} < 12% for 3s # other brokers have taken over
          expect: errors{workload=clicks} < 12%
          window: 5s
        - text: the publishers still wait for the copies, and not only for the leader
          file: {path: compose.yaml, match: '^[^#]*--acks\W+leader|^\s*-\W+leader\W*$', absent: true}
    hints:
      - text: The service `topics` creates the topics. Each one is described as NAME:PARTITIONS:COPIES:IN SYNC.
      - text: Use `clicks:6:3:2`, like `orders`.
        cost: 1

version: 1
title: Publish/subscribe with Kafka
chapter: 11
pattern: publisher/subscriber
section: "Hands On: Deploying Kafka"
terms: [publish/subscribe, Kafka, partition, offset, consumer group, consumer lag, replication, replication factor, durability, at-least-once delivery]
summary: Three Kafka brokers carry one replicated and one unreplicated topic. You kill brokers and consumers, and count exactly which records were lost, delayed or consumed twice.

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
      - http: {port: 8080, path: /status, body: '"joined":true'} # with or without a partition
  stats:
    <<: *consumer
    ready:
      - http: {port: 8080, path: /status}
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
  - {from: kafka-1, to: kafka-2, port: 9092, label: replication}
  - {from: kafka-2, to: kafka-3, port: 9092, label: replication}
  - {from: kafka-3, to: kafka-1, port: 9092, label: replication}

workloads:
  # Other writers to the same topics. They give up after two seconds.
  - &write
    name: orders
    target: kafka://kafka-1:9092/orders
    arrival: {process: poisson, rate: 20}
    timeout: 2s
    keys: {count: 300, prefix: "customer-"}
    mix: [{operation: produce, acks: all, body: '{"key":"{key}","item":"voucher","quantity":1}'}]
  - <<: *write
    name: clicks
    target: kafka://kafka-1:9092/clicks
    seed: 2
    mix: [{operation: produce, acks: all, body: '{"key":"{key}","page":"/offers"}'}]

urls:
  - {service: orders, port: 8080, scheme: http, path: /status, label: the events that it has sent}
  - {service: clicks, port: 8080, scheme: http, path: /status, label: the events that it has sent}
  - {service: counter, port: 8080, scheme: http, path: /counts.txt, label: the records that were read}

experiments:
  - name: dead-broker
    label: kill a broker
    about: orders has three replicas, and clicks only one
    condition: One of three brokers stays dead. The others give up on it after 5 s.
    view: copies
    needs:
      # Waits until every broker leads its own partitions again.
      - run: {node: counter, run: [/ddsctl, node, kafka, topics, "orders:6:3:2"], timeout: 60s}
      - until: errors{workload=clicks} < 5% for 3s
        within: 2m # new brokers are slow at first
    steps:
      # The outage of the orders is longer if the broker happens to be the controller, which would count against a design.
      - traffic: {workload: orders, rate: 0}
      - inject: [kill, kafka-2]
      - run:
          node: kafka-1
          run:
            - bash
            - -c
            # Measures the longest time in which the producer clicks gets no acknowledgement at all.
            - |
              acked() (exec 3<> /dev/tcp/clicks/8080; printf 'GET /metrics HTTP/1.0\r\n\r\n' >&3; sed -n 's/^producer_acked //p' <&3)
              while ((SECONDS < 15)); do echo "$(date +%s.%N) $(acked)"; sleep 0.2; done |
                awk '$2 != last { last = $2; since = $1 } $1 - since > most { most = $1 - since } END { print most + 0 }' > /tmp/outage
          timeout: 25s
    lasts: true
    window: 30s # other brokers take over within the first ten
    figure: failed clicks
    value: failed{workload=clicks}
    price:
      figure: total outage at failover
      command: {node: kafka-1, run: [cat, /tmp/outage]}
      unit: s
      noise: 1.5
      worth: Worth it if a brief outage of all clicks is better than a lasting one of some.
    designs:
      - label: one replica of clicks
      - label: replicate the clicks
        variant: replicated
        should: help
        costs: more
        why: Every partition waits for its dead replica until the cluster gives up on it. After that, no click fails.

try:
  - label: add a consumer
    run: ddsctl lab scale billing=3
    about: the consumer group rebalances its six partitions
    undo: ddsctl lab scale billing=2
  - label: kill a consumer
    run: ddsctl fault inject kill billing-1
    about: it dies between two offset commits
  - label: retry without a limit
    variant: stubborn
    about: no dead letters; press t, and send a poison order
  - label: allow 6 s per poll
    variant: impatient
    about: max.poll.interval.ms is 6000; press t, and send a slow order
  - run: "ddsctl lab exec kafka-1 kafka-topics --bootstrap-server kafka-1:9092 --describe --topic orders 2>&1 | grep Partition: | cut -f 3-6"
    about: the leader and the in-sync replicas of each partition of orders
  - run: ddsctl lab exec counter /ddsctl node kafka audit
    about: count the acknowledged records that were lost or consumed twice

items:
  title: orders
  from: [orders, billing, counter]
  note: your orders, every 47th of the others, and all unusual events
  send:
    - label: an order
      node: orders
      run: [/ddsctl, node, fetch, --method, POST, --body, '{"item":"lamp","quantity":1}', "http://127.0.0.1:8080/send?name={name}"]
    - label: a poison order
      node: orders
      run: [/ddsctl, node, fetch, --method, POST, --body, '{"item":"lamp","quantity":"two"}', "http://127.0.0.1:8080/send?name={name}"]
    - label: a slow order (8 s)
      node: orders
      run: [/ddsctl, node, fetch, --method, POST, --body, '{"item":"piano","seconds":8}', "http://127.0.0.1:8080/send?name={name}"]

variants:
  replicated:
    about: the topic clicks gets three replicas
    compose: compose.replicated.yaml
  stubborn:
    about: the consumers retry a malformed order without a limit
    compose: compose.stubborn.yaml
  impatient:
    about: a consumer that has not polled for 6 s leaves its group
    compose: compose.impatient.yaml

outcome:
  figures:
    - name: unacknowledged for
      value: stat:producer_waiting_seconds
      unit: s
      highest: true
      bad_if: "> 2s"
      bad: "records wait {value} for a broker"
    - name: consumed twice
      value: increase(stat:counter_repeated)
      unit: records
      bad_if: "> 0"
      bad: "{value} {record was|records were} consumed twice"
      good: no record is consumed twice
    - name: unbilled orders
      value: stat:lag:orders
      unit: orders
      highest: true
      bad_if: "> 150"
      bad: "{value} orders wait to be billed"

views:
  - name: lag
    title: partition assignment and consumer lag
    widget: levels
    draw: history
    window: 30s
    unit: partitions
    of: 6
    series:
      - {value: "stat:consumer_partitions{node=billing}", row: "{node} owns", part: owned}
      - {value: "stat:partition_lag{topic=orders, group=billing} > 25", row: lagging, part: behind}
      - {value: "stat:partition_lag{topic=orders, group=billing}", row: consumer lag, part: behind, unit: orders}
    tones: {owned: cyan, behind: purple}
    note: "lagging: more than 25 records after the committed offset"
  - name: partitions
    title: lag by partition, with owner and committed offset
    widget: levels
    unit: orders
    of: 50
    series:
      - {value: "stat:partition_status{topic=orders, group=billing}", row: "{partition} {owner} at {committed}"}
  - name: owners
    title: partition owners and rebalances
    widget: lanes
    window: 30s
    series:
      - {value: "stat:group_state{group=billing}", row: "group", part: "{state}"}
      - {value: "stat:partition_status{topic=orders, group=billing} >= 0", row: "partition {partition}", part: "{owner}"}
    tones: {stable: good, rebalancing: warn, empty: bad, nobody: warn, unknown: idle}
  - name: copies
    title: acknowledgements by topic
    widget: lanes
    window: 30s
    series:
      - {value: "stat:producer_waiting_seconds{node=orders} > 1", row: topic orders, part: records wait}
      - {value: "stat:producer_waiting_seconds{node=orders} <= 1", row: topic orders, part: acknowledged}
      - {value: "stat:producer_waiting_seconds{node=clicks} > 1", row: topic clicks, part: records wait}
      - {value: "stat:producer_waiting_seconds{node=clicks} <= 1", row: topic clicks, part: acknowledged}
      - {value: "state{node=kafka-2}", row: "{node}", part: "{state}"}
    tones: {acknowledged: good, records wait: bad, ready: idle, down: bad}

lesson:
  - show: Two topics
    window: 1s
    claims:
      - {text: a partition of orders has three replicas, prints: 'orders\s+Partition: 5\s+Leader: \d\s+Replicas: \d,\d,\d\s'}
      - {text: a partition of clicks has one, prints: 'clicks\s+Partition: 5\s+Leader: \d\s+Replicas: \d\s'}
      - {text: partitions that billing-1 reads, expect: "last(stat:consumer_partitions{node=billing-1}) == 3"}
  - exercise: reader-dies
    question: A consumer bills some orders, and dies before it commits its offset. What happens to these orders?
    answered_by: Kill a consumer
  - show: Kill a consumer
    quantity: orders around the crash of a consumer
    readings:
      - {label: placed, match: 'orders: (\d+) acknowledged', unit: orders}
      - {label: lost, match: '(\d+) lost', unit: orders}
      - {label: billed more than once, match: '(\d+) read more than once', unit: orders}
    conclusion: The other consumer continues from the last committed offset, so it bills the orders after that offset a second time.
    conclusion_if: [lost == 0, billed more than once > 0]
    code: The consumer loop
    view: lag
    nodes: [billing]
    needs:
      - until: min(stat:consumer_partitions{node=billing-1}) == 3
      # Only orders from now on are counted. The audit waits until the consumers have reached them.
      - run: &begin {node: counter, run: [/ddsctl, node, fetch, --method, POST, "http://orders:8080/begin"]}
      - wait: 1s
      - run: &caught-up {node: counter, run: [/ddsctl, node, kafka, audit, --within, 60s], timeout: 130s}
    claims:
      - {text: the other consumer has read every order, prints: 'orders: [1-9]\d* acknowledged, 0 lost'}
      - {text: some orders were billed twice, prints: ' [1-9]\d* read more than once'}
    moment:
      when: ["stat:consumer_partitions{node=billing-2} == 6"]
      window: 1s
      mark: billing-2
      text: The group has rebalanced, and the surviving consumer now owns all six partitions.
  - exercise: when-to-commit
    fixes: Kill a consumer
    problem: The consumer commits its offset only every two seconds. After a crash, all orders since the last commit are billed a second time.
    quantity: orders billed twice after a crash
    baseline: a commit every 2 s
    given: 25
    result: {check: 5, label: a commit per 10 orders, unit: orders}
    conclusion: A crash still loses no order, and repeats at most ten. The price is more commits.
    view: lag
    nodes: [billing]
  - exercise: each-its-own
    nodes: [billing]
  - show: A poison order
    variant: stubborn
    view: partitions
    nodes: [billing]
    needs: &balanced
      - until: min(stat:consumer_partitions{node=billing-1}) == 3
      - until: min(stat:consumer_partitions{node=billing-2}) == 3
      - until: min(stat:lag:orders{node=kafka-1}) < 150
    window: 1s
    claims:
      - {text: the same order fails again and again, prints: '(?s)(poison-1: failed.*){4}'}
      - {text: orders that wait, expect: "last(stat:lag:orders{node=kafka-1}) > 150"}
    moment:
      when: ["stat:partition_lag{topic=orders, group=billing} > 200"]
      window: 1s
      text: One malformed order holds up the orders behind it, and the lag grows.
  - show: A dead-letter topic
    code: Giving up on an order
    view: partitions
    nodes: [billing]
    needs: *balanced
    window: 1s
    quantity: what becomes of a poison order
    readings:
      - {label: poison-2, match: 'poison-2: (dead-lettered: to orders-dead)'}
      - {label: the next order, match: 'next-2: (billed)'}
    claims:
      - {text: the order is in the dead-letter topic, prints: 'poison-2: dead-lettered'}
      - {text: the order behind it is billed, prints: 'next-2: billed'}
    conclusion: After three attempts, the consumer moves the order to another topic, and goes on with the next one.
  - show: A slow handler
    variant: impatient
    view: owners
    nodes: [billing]
    needs: *balanced
    window: 1s
    claims:
      - {text: the slow order is billed twice, prints: 'piano-1: billed twice'}
    moment:
      when: ["stat:group_state{group=billing, state=rebalancing} > 0", "stat:partition_lag{topic=orders, group=billing} > 200"]
      window: 1s
      mark: group
      text: No consumer has died, but the group rebalances, and the orders pile up.
  - exercise: no-leader
    question: The broker that leads a partition dies. How long does a new order wait?
    quantity: longest wait of an order
    baseline: heartbeat timeout
    given: 5
    conclusion: Orders wait until the broker is declared dead and another replica becomes the leader.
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
      text: The broker is still down. The orders have recovered on another replica, but the clicks have none, and keep waiting.
  - exercise: one-disk
    question: One of three brokers loses its disk, without replicas. How many clicks are lost?
    quantity: acknowledged clicks that are lost
    conclusion: With a replication factor of one, a partition is lost with its broker's disk.
    nodes: [clicks, kafka-2, stats]
  - exercise: three-copies
    fixes: one-disk
    problem: Each partition of clicks is on only one broker. Its new clicks fail while that broker is down, and its stored clicks are lost with the broker's disk.
    experiment: dead-broker
    conclusion: With three replicas, all clicks stall for a few seconds after a broker dies. Then the other brokers take over, and clicks succeed again.
    code: Creating a replicated topic
    view: copies
    moment:
      after: ["stat:producer_waiting_seconds{node=clicks} > 1"]
      when: ["stat:producer_waiting_seconds{node=clicks} < 1", "state{node=kafka-2, state=down} == 1"]
      window: 2s
      mark: topic clicks
      text: Clicks still wait during the failover, but then they recover, although the broker stays down.

answers: answers.yaml
exercises:
  - id: no-leader
    title: How long does an order wait?
    points: 2
    text: |
      `kafka-2` dies without warning. It was the leader of two of the six partitions of `orders`. The other replicas of these partitions are
      still there. A new order for one of them has to wait until another broker becomes the leader. Brokers send a heartbeat
      every half second, and count as dead after five seconds of silence. The producer waits for its acknowledgement as long as it takes. What is
      the longest wait, in seconds?

      The check kills the broker and asks the producer.
    predict:
      number:
        unit: s
        min: 0
        max: 600
        measure:
          steps:
            # Waits until every broker leads its own partitions again.
            - run: &rest {node: counter, run: [/ddsctl, node, kafka, topics, "orders:6:3:2"], timeout: 60s}
            - run: *begin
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
      - text: "`KAFKA_BROKER_SESSION_TIMEOUT_MS` is 5 seconds. Electing new leaders and telling the producers takes another moment. If the dead broker was also the active controller, a new controller has to be elected first."
        cost: 1

  - id: one-disk
    title: Only one replica
    points: 2
    needs: [no-leader]
    text: |
      The topic `clicks` has six partitions on three brokers, and a replication factor of 1. Its consumer is stopped.
      For four seconds, 50 clicks per second are sent and acknowledged. Then `kafka-2` dies, and comes back with an empty disk. The consumer
      starts again and reads everything that is there. What percentage of the acknowledged clicks are never read?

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
      - text: There are six partitions, three brokers and one replica. The keys are spread evenly over the partitions.
      - text: One broker holds two of the six partitions.
        cost: 1

  - id: reader-dies
    title: A consumer dies
    text: |
      One of the two consumers in the group `billing` is killed. Since its last offset commit, it has read 25 orders and billed
      all of them. What happens to these 25 orders?
    predict:
      choices:
        - {key: a, text: "they are lost: the brokers handed them out, and the consumer is dead"}
        - {key: b, text: the other consumer bills them a second time}
        - {key: c, text: "nothing: they were read and billed, so they are finished"}
        - {key: d, text: "they wait until the dead consumer is back, because it owns these partitions"}
    hints:
      - text: Who stores a group's offset in a partition, and when is it updated?
      - text: The brokers know only the last committed offset. Where does the next consumer start?
        cost: 1

  - id: when-to-commit
    title: Choose when to commit
    points: 3
    needs: [reader-dies]
    text: |
      Make a copy of the lab (`ddsctl lab init kafka-pubsub ./my-kafka-pubsub`). Change the function `consume` in `billing.py` so that a crash
      at any moment loses no order, and at most 10 orders are billed twice. That must also be true while the consumer works off a backlog,
      and while the brokers are slow to store a commit.

      Commits are not free: in the check, each takes 20 ms, and the consumer must still bill 100 waiting orders per second. When you are done,
      apply the change (`ddsctl lab apply ./my-kafka-pubsub`).
    edit:
      files: [billing.py]
      all: true
      checks:
        - text: a crash loses no order
          simulated: true
          command: {node: billing-1, run: [python3, /app/checks.py, no-loss], timeout: 45s}
        - text: a crash repeats at most 10 orders
          simulated: true
          command: {node: billing-1, run: [python3, /app/checks.py, few-repeats], timeout: 45s}
        - text: the consumer can work off a backlog
          simulated: true
          command: {node: billing-1, run: [python3, /app/checks.py, keeps-up], timeout: 45s}
        - text: in the lab, no order is lost when billing-1 is killed
          figure: orders that are not billed
          steps:
            - until: min(stat:consumer_partitions{node=billing-1}) > 0
              figure: partitions of billing-1
            - traffic: {workload: orders, rate: 0} # the audit does not count these orders
            - run: *begin
            - wait: 1s
            - run: *caught-up
            # Stops billing-1 at the worst moment of a backlog, so that these checks can also judge code that cannot be simulated.
            - run: {node: billing-1, run: [curl, -sS, -X, POST, "localhost:8080/worst?uncommitted=11"], timeout: 45s}
            - inject: [kill, billing-1]
            - wait: 1s
          command: &audit
            node: counter
            run: [/ddsctl, node, kafka, audit, --within, 3m] # on a busy machine, one consumer is slow to catch up
            timeout: 4m
            match: ' [1-9]\d* acknowledged, (\d+) lost'
            number: {max: 0}
        - text: at most 10 orders are billed twice
          figure: orders billed twice
          command: {<<: *audit, match: '(\d+) read more than once', number: {max: 10}}
    hints:
      - text: A crash repeats all orders since the last commit. How many can that be in two seconds, or in a tenth of a second, if many are waiting?
      - text: Count orders instead of seconds. Commit only what is billed, and wait for the commit before you bill more.
        cost: 1
      - text: Add 1 to a counter after `handle(order)`. When it reaches 10, call `commit(consumer)` and set it to 0.
        cost: 1

  - id: each-its-own
    title: One partition per consumer
    text: |
      Make sure that each partition of `orders` has its own consumer in the group `billing`, and that no consumer is idle.
    do:
      all: true
      checks:
        - text: each of the six partitions has its own consumer, and no consumer is idle
          steps: [{heal: all}] # a frozen consumer leaves the group
          command:
            node: kafka-1
            run:
              - sh
              - -ec
              - |
                kafka-consumer-groups --bootstrap-server kafka-1:9092 --describe --group billing --members 2> /dev/null | awk '
                  $1 == "billing" { consumers++; idle += $NF == 0; several += $NF > 1 }
                  END {
                    printf "the group has %d consumers: %d with several partitions, %d idle\n", consumers, several, idle
                    exit consumers < 6 || several || idle
                  }'
            timeout: 60s
          within: 15s
    hints:
      - text: How many partitions are there? `ddsctl lab scale` changes the number of nodes of a service.
      - text: Run `ddsctl lab scale kafka-pubsub billing=6`. A seventh consumer would have nothing to do.
        cost: 1

  - id: three-copies
    title: Make clicks as safe as orders
    points: 3
    needs: [one-disk]
    text: |
      Make a copy of the lab (`ddsctl lab init kafka-pubsub ./my-kafka-pubsub`). Change it so that the topic `clicks` has a replication
      factor of 3, and accepts writes only while at least two replicas are in sync. Then apply the change
      (`ddsctl lab apply ./my-kafka-pubsub`). The brokers copy the partitions while the topic stays in use.

      The check kills `kafka-2`. As soon as another broker leads its partitions, fewer than 12 % of the clicks may fail.
    edit:
      files: [compose.yaml]
      settings: [services.topics.command, services.clicks.command.--acks, services.kafka-*.environment, services.billing.deploy, services.billing.scale]
      all: true
      checks:
        - text: each partition of clicks has three replicas
          figure: replicas of each partition
          command: &described {node: kafka-1, run: [kafka-topics, --bootstrap-server, "kafka-1:9092", --describe, --topic, clicks], timeout: 60s, match: 'ReplicationFactor: *(\d+)', number: {min: 3, max: 3}}
        - text: a click counts only when two brokers have it
          figure: required in-sync replicas
          command: {<<: *described, match: 'min\.insync\.replicas=(\d+)', number: {min: 2, max: 2}}
        - text: clicks still succeed without kafka-2
          figure: failed clicks
          steps:
            - run: *rest
            - inject: [kill, kafka-2]
            - wait: 7s
            - until: errors{workload=orders} < 12% for 3s # other brokers have taken over
              figure: failed orders
          expect: errors{workload=clicks} < 12%
          window: 5s
        - text: the publishers still wait for the in-sync replicas, and not only for the leader
          file: {path: compose.yaml, match: '^[^#]*--acks\W+leader|^\s*-\W+leader\W*$', absent: true}
    hints:
      - text: The service `topics` creates and changes the topics. Each one is described as NAME:PARTITIONS:REPLICAS:MIN-IN-SYNC.
      - text: Use `clicks:6:3:2`, like `orders`.
        cost: 1

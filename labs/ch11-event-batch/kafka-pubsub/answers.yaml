no-leader:
  solution: {number: 6}
  wrong_numbers: [0, 0.5, "<4.5"]
  misconceptions:
    low: The other replicas are ready, but nobody may replace a leader that could still be alive. When does it count as dead?
    high: The order does not wait for the dead broker to come back. The other replicas are complete, and an election is quick.
  explanation: |
    The controllers consider a broker dead when it has been silent for its session timeout: five seconds here, nine by default. Then they elect a new
    leader for each of its partitions, from the replicas that are in sync. The producers ask for the new leader until there is one. If the dead broker
    was also the active controller, the others first elect a new one, which adds a few seconds. So the measured wait is five seconds, plus the time
    for these elections.

    No record is lost or rejected in the meantime: the producer waits and sends it again. If a record is sent twice, it is still stored
    only once, because an idempotent producer gives each record a sequence number.

one-disk:
  solution: {number: 33}
  wrong_numbers: [0, 100]
  misconceptions:
    low: An acknowledgement says that all replicas have the record. How many replicas is that here, and where are they?
    high: A topic with one replica is still spread over all brokers. The other brokers keep their partitions.
  explanation: |
    One third: two of the six partitions existed only on that disk. The clicks are not spread exactly evenly, so a measurement can be a few percentage
    points off. Their records had been *acknowledged*. The producer was told that all in-sync replicas had them, which was true, because there was
    only one replica. An acknowledgement is worth as much as the number of brokers behind it: by default, Kafka does not even wait for their disks.

    With three replicas, two of them in sync, nothing would be lost, as `orders` shows.

reader-dies:
  answer: b
  misconceptions:
    a: Handing out a record does not remove it from the log, and these orders were already billed.
    c: Only the dead consumer knew that. The brokers do not record what they hand out, or what became of it.
    d: A partition belongs to a consumer only while it sends heartbeats. Then the group rebalances.
  explanation: |
    The brokers know only the last committed offset. Handing out records does not change it. The consumer that gets the partition
    starts there, and reads everything since then again. That is at-least-once delivery.

    If a consumer committed its offset before doing the work, you would get at-most-once delivery. A dead consumer would then take
    some unfinished work with it. For an exactly-once effect, the work must be idempotent.

when-to-commit:
  solution:
    about: The consumer counts the orders that it has billed, and commits after every tenth.
    edits:
      - {file: billing.py, old: "COMMIT_INTERVAL = 2  # seconds\n", new: "COMMIT_INTERVAL = 2  # seconds\nMAX_UNCOMMITTED = 10  # orders\n"}
      - {file: billing.py, old: "    while running():", new: "    uncommitted = 0\n    while running():"}
      - {file: billing.py, old: "            handle(order)\n", new: "            handle(order)\n            uncommitted += 1\n"}
      - {file: billing.py, old: "if time.monotonic()", new: "if uncommitted >= MAX_UNCOMMITTED or time.monotonic()"}
      - {file: billing.py, old: "            last_commit =", new: "            uncommitted = 0\n            last_commit ="}
  wrong:
    - about: a commit before the work
      edits: [{file: billing.py, old: "            handle(order)", new: "            commit(consumer)\n            handle(order)"}]
      fails: a crash loses no order
    - about: a shorter interval
      edits: [{file: billing.py, old: "COMMIT_INTERVAL = 2", new: "COMMIT_INTERVAL = 0.1"}]
      fails: a crash repeats
  explanation: |
    A crash repeats the orders that are billed but not committed, so their number is what you have to limit. A timer does not do that: during a
    backlog, any number of orders fit into its interval. An asynchronous commit does not either, because the consumer goes on while it is pending.

    Even a commit after each order leaves one that can be billed twice, and a commit that fails leaves more. Committing first loses orders
    instead. Billing and committing are two steps in two systems, so only idempotent billing removes the last duplicate.

each-its-own:
  solution:
    commands: [ddsctl lab scale kafka-pubsub billing=6]
  wrong:
    - about: more consumers than partitions
      commands: [ddsctl lab scale kafka-pubsub billing=7]
      fails: no consumer is idle
  explanation: |
    A partition is read by one member of a group, in order. So the number of partitions limits how many consumers can share the work, and
    you can raise it later, but not lower it. Six consumers have one partition each. A seventh would be idle, and take over when one of them
    dies.

three-copies:
  solution:
    about: Each partition of `clicks` gets three replicas, two of which must have a click before it is acknowledged.
    edits: [{file: compose.yaml, old: "clicks:6:1", new: "clicks:6:3:2"}]
  wrong:
    - about: three replicas, of which one is enough
      edits: [{file: compose.yaml, old: "clicks:6:1", new: "clicks:6:3"}]
      fails: only when two brokers have it
  explanation: |
    Three replicas need three times the disk space and network traffic, and each acknowledgement has to wait for all replicas that are in
    sync. In return, a broker can die together with its disk.

    With `min.insync.replicas=2`, one replica can be missing and writes still succeed. With 3, the first broker failure would stop all writes.

    The service `topics` has asked the brokers to *reassign* the partitions. Operators do that with the tool `kafka-reassign-partitions`.

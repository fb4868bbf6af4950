no-leader:
  solution: {number: 6}
  wrong_numbers: [0, 0.5]
  misconceptions:
    low: The other copies are ready, but nobody may replace a leader that could still be alive. When does it count as dead?
    high: The order does not wait for the dead broker to come back. The other copies are complete, and an election is quick.
  explanation: |
    The controllers consider a broker dead when it has been silent for its session timeout: five seconds here, nine by default. Then they
    elect a new leader for each of its partitions, from the copies that are in sync. The publishers ask for the new leader until there is
    one. If the dead broker was also the active controller, the others first elect a new one, which adds a few seconds.

    No record is lost or rejected in the meantime: the publisher waits and sends it again. If a record is sent twice, it is still stored
    only once, because each record carries a number from its publisher.

one-disk:
  solution: {number: 33}
  wrong_numbers: [0, 100]
  misconceptions:
    low: An acknowledgement says that all copies have the record. How many copies is that here, and where are they?
    high: A topic with one copy is still spread over all brokers. The other brokers keep their partitions.
  explanation: |
    One third: two of the six partitions existed only on that disk. Their records had been *acknowledged*. The publisher was told that all
    in-sync copies had them, which was true, because there was only one copy. An acknowledgement is worth as much as the number of brokers behind it: by
    default, Kafka does not even wait for their disks.

    With three copies, two of them in sync, nothing would be lost, as `orders` shows.

reader-dies:
  answer: b
  misconceptions:
    a: Handing out a record does not remove it from the log, and these orders were already billed.
    c: Only the dead reader knew that. The brokers do not record what they hand out, or what became of it.
    d: A partition belongs to a reader only while it sends heartbeats. Then the group divides the partitions again.
  explanation: |
    The brokers know only the last position that was saved. Handing out records does not change it. The reader that gets the partition
    starts there, and reads everything since then again: *at least once*.

    If a reader saved its position before doing the work, it would be the other way round: *at most once*. A dead reader would then take
    some unfinished work with it. For exactly once, it must be harmless to do the work twice.

each-its-own:
  solution:
    commands: [ddsctl lab scale kafka-pubsub billing=6]
  wrong:
    - about: more readers than partitions
      commands: [ddsctl lab scale kafka-pubsub billing=7 --no-wait, sleep 5]
      fails: no reader is idle
  explanation: |
    A partition is read by one member of a group, in order. So the number of partitions limits how many readers can share the work, and you can raise it later,
    but not lower it. Six readers have one partition each. A seventh would be idle, and take over when one of them dies.

three-copies:
  solution:
    commands: [ddsctl lab down kafka-pubsub]
    then:
      - edits: [{file: compose.yaml, old: "clicks:6:1", new: "clicks:6:3:2"}]
  wrong:
    - about: three copies, of which one is enough
      commands: [ddsctl lab down kafka-pubsub]
      then:
        - edits: [{file: compose.yaml, old: "clicks:6:1", new: "clicks:6:3"}]
      fails: only when two brokers have it
  explanation: |
    Three copies need three times the disk space and network traffic, and each acknowledgement has to wait for all copies that are in sync. In return,
    a broker can die together with its disk.

    If two of the three copies must have a record, one copy can be missing and writes still succeed. If all three must have it, the first
    death would stop all writes.

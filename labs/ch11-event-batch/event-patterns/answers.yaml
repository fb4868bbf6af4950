never-arrives:
  solution: {number: 25}
  wrong_numbers: [0, 50]
  misconceptions:
    low: Not every stage passes on all that it reads. Look at what the filter matches.
    high: A splitter and a sharder choose one output for an event, but do not drop it. Each branch leads on to the shards.
  explanation: |
    25 %. The copier turns one event into two. The splitter and the sharder send each event to one of several outputs. The merger combines
    two streams into one. None of them loses anything. Only the filter does, and that is its purpose.

    So you can check the counts at each point: what goes in comes out, twice after the copier, and minus what the filter reports as
    dropped.

who-waits:
  answer: d
  misconceptions:
    a: That would happen if the filter called the splitter. Does its command name any other stage?
    b: A stall spreads upstream if the buffer between two stages is small. Here, the buffer is a log on the brokers' disks.
    c: That needs a signal from the consumer to the producer, called backpressure. Does a producer know its topic's consumers?
  explanation: |
    The filter writes to a topic, and a topic accepts events whether or not they are read. So the whole backlog is in one place, in front
    of the dead stage. Nothing tells the earlier stages to slow down, and nothing fails: you notice it only if you monitor consumer lag.

dead-stage:
  answer: c
  misconceptions:
    a: That is what happens without transactions. Does the merger see events whose transaction is still open?
    b: The splitter commits its offset once per batch. After a restart, how would it know about the 35?
    d: Reading does not remove an event from a topic. Only the committed offset says what is finished.
  explanation: |
    The 35 events are in the log, but their transaction was never committed, so `read_committed` consumers do not see them. When the
    splitter restarts with the same transactional ID, it first aborts the open transaction. Then it reads from the committed offset, which
    is before the 60 events.

    Without transactions, the merger would get those 35 twice, which is at-least-once delivery. The price of transactions is that a consumer
    has to wait while a transaction is open, even for events that others wrote to the same partition later.

a-topic-for-asia:
  solution:
    edits:
      - &topic {file: compose.yaml, old: '"world:1:3:2"', new: '"world:1:3:2", "asia:1:3:2"'}
      - &branch {file: compose.yaml, old: '"eu=^eu-"', new: '"eu=^eu-", --branch, "asia=^asia-"'}
      - &merge {file: compose.yaml, old: '"eu,world"', new: '"eu,asia,world"'}
  wrong:
    - about: no stage reads the new topic
      edits: [*topic, *branch]
      fails: the merger brings
    - about: the merger reads the input of the splitter
      edits: [*topic, *branch, {file: compose.yaml, old: '"eu,world"', new: people}]
      fails: no visits bypass the splitter
    - about: some visits from the Americas go to asia too
      edits: [*topic, *branch, *merge, {file: compose.yaml, old: "asia=^asia-", new: "asia=^asia-|^us-2.."}]
      fails: visits with other keys
  explanation: |
    Stages know topics, and not each other. So you can add a branch while everything runs, and change only the stages next to it. What the
    old splitter had sent to `world` is still read from there.

    If you forget the merger, nothing fails: the events wait in `asia`, and nobody reads them. You notice it only when you count the
    events at the end. That is the disadvantage of such pipelines, and the reason to audit them.

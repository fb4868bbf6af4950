references:
  - folder: solution/work-queue
    about: >-
      Equal workers do both steps. If one dies, the other goes on, and the queues hold the rest, so no spare worker is
      needed. The steps can only be scaled and released together.
  - folder: solution/stages
    about: >-
      Each step has its own worker, with a topic between them, so it can be scaled and released by itself. Each photo
      is queued twice, and none is finished while the last stage is down.

right:
  - about: a scan that waits for no resizing
    folder: solution/stages
    round: change
  - about: a spare scanner, which makes the resizer's backlog longer
    folder: solution/stages
    edits:
      - {file: compose.yaml, old: "TO: scanned}", new: "TO: scanned}\n    deploy: {replicas: 2}"}
    round: change

wrong:
  - about: the starter
    folder: starter
    round: load
    fails: 'worker gets \d+/s, and can do 30/s'
  - about: three of everything
    folder: solution/work-queue
    edits:
      - {file: compose.yaml, old: "replicas: 2", new: "replicas: 3"}
    round: works
    fails: 'cost at most'
  - about: a proxy with canned answers
    folder: solution/canned
    round: works
    fails: is not the application's response
  - about: a queue instead of a second worker
    folder: solution/work-queue
    edits:
      - {file: compose.yaml, old: "after}\n    deploy: {replicas: 2}", new: "after}"}
    round: load
    fails: 'worker is at its limit'
  - about: more workers instead of a queue
    folder: starter
    edits:
      - {file: compose.yaml, old: "ddsctl/worker", new: "ddsctl/worker\n    deploy: {replicas: 3}"}
    round: failures
    fails: 'without the archive: .* uploads fail'
  - about: queues in memory
    each_service: {command: [--appendonly, "no"]}
    round: failures
    fails: 'when queue-1 \(redis\) died, \d+ confirmed photos are missing'
  - about: snapshots instead of a log
    each_service: {command: [--save, "1 1"]}
    round: failures
    fails: 'when queue-\d \(redis\) died, \d+ confirmed photos? \w+ missing[^;]*$'
  - about: acknowledging before the work
    each_service: {environment: {ACK: before}}
    round: failures
    fails: 'may die: when .* died, \d+ confirmed photos? \w+ missing.*acknowledged'
  - about: workers that do both steps, if the scan is urgent
    folder: solution/work-queue
    round: change
    fails: 'photos were not scanned in time'

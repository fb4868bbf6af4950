# The incidents of this lab. Reading on spoils them.
version: 1
changes:
  - node: queue
    text: Notice dead workers sooner
    edits:
      - {file: compose.yaml, old: "--lease, 10s", new: "--lease, 6s"}
  - node: queue
    text: Give up on failing orders sooner
    edits:
      - {file: compose.yaml, old: '--attempts, "4"', new: '--attempts, "3"'}
  - node: worker
    text: Make larger thumbnails
    edits:
      - {file: thumbnail.sh, old: "scale=240", new: "scale=320"}
proofs:
  - alert: the orders are finished without new thumbnails
    command:
      node: worker-1
      run: [sh, -c, "find /work/thumbs -name '*.jpg' -newermt '-8 seconds' -size +1 | wc -l"]
      number: {min: 2}
cases:
  - seed: 81
    level: medium
    prepare:
      - traffic: {workload: orders, rate: 2}
    change:
      node: worker
      text: Do not let a hanging ffmpeg block a worker
      edits:
        - {file: compose.yaml, old: 'JOB_TIMEOUT: "60"', new: 'JOB_TIMEOUT: "0.3"'}
    goals:
      - {expect: "increase(stat:workqueue_done{node=queue}) >= 1", alert: no thumbnails are finished}
    cause: >-
      The workers aborted each attempt after 300 ms, but a thumbnail takes about a second. Every order failed three times and was
      dead-lettered. The source still accepted all orders, so no request failed.
    sign:
      text: Orders for intact videos are dead-lettered, too. The manager lists them with their errors under /items?state=dead.
      expect: ["increase(stat:workqueue_dead{node=queue}) > 3", "increase(stat:workqueue_done{node=queue}) < 1"]
    remedy:
      text: >-
        In compose.yaml, give the workers a timeout well above their longest normal attempt. POST /dead/retry at the manager
        brings back the orders that were dead-lettered.
      revert: true

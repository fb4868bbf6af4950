version: 1
title: A busy process with a quarter of a processor
summary: The application's front end computes without a pause. Its CPU limit holds, and its own visitors wait for it. The workers beside it are not affected, and the sidecar shows which process is busy.
lab: topz
phases:
  - {name: steady, for: 8s}
  - name: hog
    for: 18s
    traffic:
      - {workload: exports, rate: 4}
    steps:
      # The CPU usage of the front end is near the limit.
      - at: 14s
        run: {node: topz, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/topz.txt"], match: '(?m)^\s*\d+\s+\d+\s+(1[2-9]|2\d|3[0-3])\.\d%.*--name app '}
  - name: calm
    for: 8s
    traffic:
      - {workload: exports, rate: 0.25}
expect:
  - cpu{node=app} > 0.12 during hog
  - cpu{node=app} < 0.33 during hog
  # It is paused for up to 75 ms of every 100, and its visitors wait.
  - p99{workload=visitors} > 40ms during hog
  - errors{workload=jobs} < 2%
  - cpu{node=topz} < 0.1

version: 1
title: A pipeline that must lose nothing
summary: Confirm uploads at once, and process each of them whatever dies.

services:
  tester: {kind: tester, role: users, ready: [{tcp: 8080, within: 20s}]}
  intake: &http {ready: [{tcp: 8080, within: 20s}]}
  worker: *http
  redis: {ready: [{tcp: 6379, within: 20s}]}
  haproxy: *http
  nginx: *http

design:
  budget: 20
  change: change
  parts:
    - name: intake
      price: 1
      capacity: 50
      about: Passes each photo on to one node of its list, in turn, and then confirms it. It keeps no state.
      settings:
        WORKERS: instead, a list of workers. It waits until the work is done
        QUEUES: a list of Redis nodes. It adds the photo to the topic `uploads`, and confirms it at once
    - name: worker
      price: 4
      capacity: 30
      about: Its capacity counts steps. While the archive is down, it keeps its photos and tries again.
      settings:
        STEPS: "`scan`, `resize`, or the default `scan,resize`"
        QUEUES: a list of Redis nodes. It takes photos from all of them
        FROM: the topic that it shares with other workers; default `uploads`
        TO: a topic to which it adds each photo afterwards; default none
        ACK: >-
          whether it acknowledges a photo `before` (default) or `after` the work. That tells Redis that the photo needs
          no worker any more. An unacknowledged photo is handed out again after 3 s
    - name: redis
      price: 2
      about: >-
        Holds topics, on port 6379. It keeps them only in memory, unless you give it arguments: `--save "60 1"` writes all
        data to its disk every 60 s, and `--appendonly "yes"` writes each change at once.
      arguments: true
      example: 'command: [--appendonly, "no"]'
    - name: haproxy
      price: 1
      about: A load balancer, which can route by path and check health.
      file: /etc/haproxy/haproxy.cfg
      example: |
        defaults
            mode http
            timeout connect 200ms
            timeout client 5s
            timeout server 5s
        listen main
            bind :8080
            balance roundrobin
            option redispatch 1
            server a intake:8080 check inter 300ms fall 2 rise 1  # one node
    - name: nginx
      price: 1
      about: A load balancer.
      file: /etc/nginx/conf.d/default.conf
      example: |
        upstream pool { server intake:8080 fail_timeout=1s; }  # all replicas of intake
        server {
            listen 8080;
            location / { proxy_pass http://pool; proxy_connect_timeout 200ms; }
        }
  advice:
    - {match: 'later ones are finished', lab: video-thumbnailer}
    - {match: 'after the scan|resizing is stuck', lab: signup-flow}
    - {match: 'missing|archive', lab: video-thumbnailer}
    - {match: without, lab: replicated-service}
    - {match: ., lab: queue-autoscaling}

exercises:
  - id: works
    title: It works
    points: 1
    text: >-
      The first photos arrive.
    hints:
      - text: "The starter passes this round."
    do:
      all: true
      checks:
        - text: 2 uploads/s, 99 % within 1 s
          command: {node: tester, run: [check, serve, "2", "2", "1"]}
        - text: every confirmation is genuine
          command: {node: tester, run: [check, right]}
        - text: each photo is finished within 5 s
          command: {node: tester, run: [check, finished, "5"]}

  - id: load
    title: Ten times the load
    points: 3
    text: >-
      A festival begins.
    hints:
      - text: "Each photo takes two steps. A queue does not make workers faster."
    do:
      all: true
      checks:
        - text: 20 uploads/s, 99 % within 1 s
          command: {node: tester, run: [check, serve, "20", "7", "1"]}
        - text: every confirmation is genuine
          command: {node: tester, run: [check, right]}
        - text: each photo is finished within 1.5 s
          command: {node: tester, run: [check, finished, "1.5"]}

  - id: failures
    title: Things break
    points: 6
    text: >-
      The archive is down for 2 s. Each node in turn is killed for at least 3 s, and returns with its disk. Before each kill,
      the archive refuses photos for a moment, so that a worker dies with one, and others wait for each step. Then each backend is cut off for as long.
      From 2 s after a failure, 95 % of the uploads must succeed within 1 s. Within 8 s of the node's return, users must have had a second without errors.
      The next failure begins once the backlog is gone.
    hints:
      - text: "Follow one confirmed photo. Where is its only copy at each moment?"
      - text: "Uploads need a spare of everything that they wait for. Workers can catch up later."
        cost: 1
    do:
      all: true
      checks:
        - &load
          text: 20 uploads/s, 99 % within 1 s
          command: {node: tester, run: [check, serve, "20", "1", "1"]}
        - &closed
          text: uploads go on without the archive
          command: {node: tester, run: [check, closed]}
        - &dies
          text: any one node may die
          steps:
            - run: {node: tester, run: [check, hold, "{address}"]}
            - inject: [kill, "{node}"]
            - run: {node: tester, run: [check, outage]}
            - heal: all
          command: {node: tester, run: [check, survived]}
        - text: any backend may be cut off
          steps:
            - inject: [isolate, "{backend}"]
            - run: {node: tester, run: [check, outage]}
            - heal: all
          command: {node: tester, run: [check, survived]}
        - &genuine
          text: every confirmation is genuine
          command: {node: tester, run: [check, right]}
        - &finished
          text: no photo is lost, or takes over 20 s
          command: {node: tester, run: [check, finished, "20"]}

  - id: change
    title: The scan is urgent
    points: 4
    text: >-
      The scan now looks for viruses, and must not wait for anything else. The archive refuses resized photos for 4 s,
      but still takes scans. Each photo must be scanned within 1.5 s all the same. Nodes still die, as in round 3.
    hints:
      - text: "What does a worker do while it cannot store a resized photo? Who scans the next one?"
      - text: "Two steps that must not wait for each other need a topic between them."
        cost: 1
    do:
      all: true
      checks:
        - *load
        - text: scans go on while resizing is stuck
          command: {node: tester, run: [check, urgent, "4", "1.5"]}
        - *closed
        - *dies
        - *genuine
        - *finished

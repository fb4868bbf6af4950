version: 1
title: A search whose index fits no single node
summary: Split an index, and keep every result complete and quick.

services:
  tester: {kind: tester, role: users, ready: [{tcp: 8080, within: 20s}]}
  root: &http {ready: [{tcp: 8080, within: 20s}]}
  small-leaf: *http
  large-leaf: *http
  haproxy: *http
  nginx: *http
  varnish: *http

design:
  budget: 20
  change: change
  parts:
    - name: root
      price: 2
      capacity: 50
      about: >-
        Sends `GET /segments/N/QUERY` for all segments at once, and merges the results. If a leaf fails, accepts no
        connection within 0.25 s or does not respond within 1.5 s, it asks the next one, with three attempts in all.
      settings:
        SEGMENT_1: a list of the nodes to ask for segment 1, in turn
        SEGMENT_2: the same for segment 2
        SEGMENT_3: the same for segment 3
        HEDGE_MS: >-
          after how many milliseconds without a response it also begins the next attempt, which is called a hedged
          request. It sends at most ten of them per second, and otherwise just waits; default never
        PARTIAL: "`true` leaves out a segment that fails; default `false`"
    - name: small-leaf
      price: 2
      capacity: 40
      about: Holds one segment.
      settings:
        SEGMENTS: its number
    - name: large-leaf
      price: 3
      capacity: 60
      about: Holds two segments. Each request searches one of them.
      settings:
        SEGMENTS: their numbers, such as `"1,2"`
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
            server a root:8080 check inter 300ms fall 2 rise 1  # one node
    - name: nginx
      price: 2
      about: A load balancer that can also cache.
      file: /etc/nginx/conf.d/default.conf
      example: |
        upstream pool { server root:8080 fail_timeout=1s; }  # all replicas of root
        server {
            listen 8080;
            location / { proxy_pass http://pool; proxy_connect_timeout 200ms; }
        }
    - name: varnish
      price: 2
      about: An HTTP cache. Each backend is one node; `import directors` balances several.
      file: /etc/varnish/default.vcl
      example: |
        vcl 4.1;
        probe default { .url = "/healthz"; .interval = 0.1s; .timeout = 0.3s; .window = 2; .threshold = 1; }
        backend a { .host = "root"; .port = "8080"; .connect_timeout = 0.2s; }
        sub vcl_backend_response { set beresp.ttl = 60s; set beresp.grace = 0s; }
  advice:
    - {match: 'lacks the documents', lab: sharded-doc-search}
    - {match: 'without front', lab: replicated-service}
    - {match: 'without| gets ', lab: replicated-shards}
    - {match: slower, lab: leaf-count}
    - {match: ., lab: sharded-doc-search}

exercises:
  - id: works
    title: It works
    points: 1
    text: >-
      The first lawyers search.
    hints:
      - text: "No leaf holds three segments. Add one, and tell the root."
    do:
      all: true
      checks:
        - text: 3 searches/s, 99 % within 2 s
          command: {node: tester, run: [check, serve, "3", "2", "2"]}
        - text: every result is complete
          command: {node: tester, run: [check, right]}

  - id: load
    title: Ten times the load
    points: 3
    text: >-
      The whole firm searches, and has less patience.
    hints:
      - text: "A search is as slow as its slowest segment. How many searches meet a slow one?"
      - text: "Ask again when a response is overdue, but not so early that the root wastes its hedges."
        cost: 1
    do:
      all: true
      checks:
        - text: 30 searches/s, 99 % within 0.5 s
          command: {node: tester, run: [check, serve, "30", "5", "0.5"]}
        - text: every result is complete
          command: {node: tester, run: [check, right]}

  - id: failures
    title: Things break
    points: 6
    text: >-
      Each node in turn is killed for at least 3 s. Then each backend is cut off for as long. From 2 s after a failure, 95 % of the
      searches must succeed within 1 s. The next failure begins once users have had a second without errors, which must
      happen within 8 s of the node's return. At the end, all leaves with segment 1 are cut off at once. Then every search
      must fail, because no result can be complete.
    hints:
      - text: "Each segment needs two leaves. What is the cheapest way to hold six copies?"
      - text: "Two leaves can share one segment without sharing the other."
        cost: 1
    do:
      all: true
      checks:
        - &load
          text: 30 searches/s, 99 % within 0.5 s
          command: {node: tester, run: [check, serve, "30", "2", "0.5"]}
        - text: any one node may die
          steps:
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
        - &segment
          text: a lost segment gives an error
          steps:
            - inject: [isolate, "{SEGMENTS=1}"]
            - run: {node: tester, run: [check, gap]}
            - heal: all
          command: {node: tester, run: [check, refused]}
        - &complete
          text: every result is complete
          command: {node: tester, run: [check, right]}

  - id: change
    title: A whole rack fails
    points: 4
    text: >-
      The nodes now stand in two racks, and all nodes of a rack can be cut off at once. Sort your services by name, and
      list their nodes: the first stands in rack A, the second in rack B, the third in rack A, and so on. The limits are
      those of round 3.
    hints:
      - text: "Write each node into its rack. Does each rack hold all three segments, and a front?"
      - text: "One rack must carry the whole load. How many requests does each of its leaves get?"
        cost: 1
    do:
      all: true
      checks:
        - *load
        - text: either rack may be cut off
          steps:
            - inject: [isolate, "{rack}"]
            - run: {node: tester, run: [check, outage]}
            - heal: all
          command: {node: tester, run: [check, survived]}
        - *segment
        - *complete

version: 1
title: The root of a search
chapter: 7
pattern: scatter/gather
summary: Write a root that asks all shards and merges their results, also if leaves die or stop answering.

implement:
  services: [root]
  port: 8080
  reset:
    - {node: tester, run: [check, reset], timeout: 30s}
  warm_up: {node: tester, run: [check, warm-up]}
  compare: {workload: eager-readers, variant: original}
  rules: {node: tester, run: [check, rules]}
  search:
    users: {node: tester, run: [check, users]}
    sweep:
      stage: every-call
      calls:
        - {link: "root->leaf-[12]", operation: GET /search, kinds: &all [lose-response, error, hold-request, hold-response, pieces], hold: 2s}
        - {link: "root->leaf-[34]", operation: GET /search, kinds: *all, hold: 2s}
        - {link: "root->leaf-*", operation: GET /search, kinds: [error], flags: [--status, "500", --body, '{"error": "overloaded"}'], times: 2}
        # The response must break off before the root hedges, or the other copy hides what the root makes of it.
        - {link: "root->leaf-*", operation: GET /search, kinds: [pieces], flags: [--delay, 1ms, --then, drop], times: 3}
    schedule:
      stage: at-once
      faults:
        - {inject: [pause, leaf-1, leaf-3], lasts: 8s}
        - {inject: [pause, leaf-2, leaf-4], lasts: 2s}
        - {inject: [kill, "{node}"], nodes: [leaf-1, leaf-2, leaf-3, leaf-4], lasts: 1s, times: 2, new_address: true}
        - {inject: [cut, "root<->{node}"], nodes: &shards ["leaf-[12]", "leaf-[34]"], lasts: 2500ms}
        - {inject: [request, "root->leaf-[14]", --action, pieces], lasts: 1s, then: [reset, "root->leaf-[14]"]}
        - {inject: [request, "root->leaf-*", --action, error], lasts: 1s}
        - {inject: [request, "root->leaf-*", --action, hold-response, --delay, 400ms], lasts: 4s}
        - {inject: [request, "root->{node}", --action, hold-response, --delay, 1300ms], nodes: *shards, lasts: 2s}
        - {inject: [request, "root->{node}", --action, pieces, --delay, 150ms], nodes: *shards, lasts: 2s}
        - {inject: [request, "root->leaf-[14]", --action, error], lasts: 1s, during: [request, "root->leaf-[23]", --action, hold-response, --delay, 400ms]}

services:
  root: {kind: program, role: root}
  corpus: {kind: corpus, role: job}
  leaf-1: &leaf
    kind: search
    role: leaf
    ready: [{http: {port: 8080, path: /healthz}}]
    stats: {reader: prometheus, port: 8080}
  leaf-2: *leaf
  leaf-3: *leaf
  leaf-4: *leaf
  tester:
    kind: tester
    role: users
    ready: [{tcp: 8080}]

links:
  - {from: tester, to: root, port: 8080}
  - {from: client, to: root, port: 8080}
  - {from: root, to: leaf-1, port: 8080}
  - {from: root, to: leaf-2, port: 8080}
  - {from: root, to: leaf-3, port: 8080}
  - {from: root, to: leaf-4, port: 8080}

workloads:
  - name: readers
    manual: true
    target: http://root:8080
    arrival: {rate: 30}
    mix: &queries
      - {operation: request, path: "/search?q=light+darkness"}
      - {operation: request, path: "/search?q=king+david"}
      - {operation: request, path: "/search?q=bread"}
  - {name: eager-readers, manual: true, target: "http://root:8080", loop: closed, connections: 4, mix: *queries}

variants:
  original:
    about: the root of the lab sharded-doc-search
    compose: compose.original.yaml
    services:
      root:
        kind: search
        role: root
        ready: [{http: {port: 8080, path: /readyz}}]

exercises:
  - id: merge
    title: merge the results
    text: Send the query to one leaf of each shard. Respond with the total and the best ten hits of both.
    do:
      checks:
        - text: the root finds what both shards find together (rule 1)
          command: {node: tester, run: [check, merge]}
    hints:
      - text: Each shard returns its own best ten. Which of these twenty hits are the best ten of the whole text?

  - id: dead-leaf
    title: a leaf dies
    points: 2
    needs: [merge]
    text: One leaf of each shard is killed, and comes back without its index. The results stay complete.
    do:
      checks:
        - text: the results are complete while leaf-1 and leaf-4 are dead (rule 2)
          steps:
            - inject: [kill, leaf-1, leaf-4]
          command: {node: tester, run: [check, dead], timeout: 20s}
        - text: the results are complete while leaf-1 and leaf-4 respond with errors (rule 2)
          command: {node: tester, run: [check, empty, leaf-1, leaf-4], timeout: 30s}
    hints:
      - text: Which other leaf holds the same verses? And in how many ways can a request to a leaf fail?
      - text: Ask the shard's other copy if the connection fails or the status is not 200.
        cost: 1

  - id: deadline
    title: a deadline
    points: 2
    needs: [dead-leaf]
    text: A paused leaf accepts connections and never responds. Wait for the leaves for 1 s, and then give up.
    do:
      checks:
        - text: the root responds with 503 in time if all leaves are paused (rule 3)
          steps:
            - inject: [pause, "leaf-*"]
          command: {node: tester, run: [check, give-up]}
        - text: the root waits for leaves that are slow but meet the deadline (rule 3)
          steps:
            - inject: [delay, "leaf-*->root", --delay, 200ms]
          command: {node: tester, run: [check, slow]}
    hints:
      - text: If each request to a leaf has its own timeout, how long can the whole query take?
      - text: Compute one deadline when the query arrives. Each request to a leaf gets only the time that is left.
        cost: 1

  - id: partial
    title: partial results
    points: 2
    needs: [deadline]
    text: Both copies of one shard are paused. Respond with the results of the other shard, and mark them as incomplete.
    do:
      checks:
        - text: the root returns the results of shard 1/2 while shard 0/2 is paused (rule 4)
          steps:
            - inject: [pause, leaf-1, leaf-2]
          command: {node: tester, run: [check, partial, 1/2]}
        - text: the root returns the results of shard 0/2 while shard 1/2 is paused (rule 4)
          steps:
            - inject: [pause, leaf-3, leaf-4]
          command: {node: tester, run: [check, partial, 0/2]}
    hints:
      - text: How much time is left for the second shard if the first one uses up the deadline?
      - text: Ask both shards at the same time, and merge whatever has arrived at the deadline.
        cost: 1

  - id: hedge
    title: hedged requests
    points: 2
    needs: [partial]
    text: One copy of each shard is paused. The results are still complete, and take less than 0.5 s.
    do:
      checks:
        - text: queries are complete and quick while leaf-1 and leaf-4 are paused (rule 5)
          steps:
            - inject: [pause, leaf-1, leaf-4]
          command: {node: tester, run: [check, hedge], timeout: 20s}
        - text: queries are complete and quick while leaf-2 and leaf-3 are paused (rule 5)
          steps:
            - inject: [pause, leaf-2, leaf-3]
          command: {node: tester, run: [check, hedge], timeout: 20s}
    hints:
      - text: A paused leaf returns no error. Do you have to know that it has failed before you ask its copy?
      - text: Ask the other copy too, without giving up on the first one, and use the first good response.
        cost: 1

  - id: cheap-hedges
    title: hedges cost little
    points: 2
    needs: [hedge]
    text: Copies should add capacity. While all leaves are healthy, most queries need only one request for each shard.
    do:
      checks:
        - text: 30 queries per second cause fewer than 3 requests each while all leaves are healthy (rule 6)
          steps:
            - traffic: {workload: readers, rate: 30}
            # A root that has fallen behind also sends few requests.
            - {until: "succeeded{workload=readers} > 25/s for 2s", within: 15s}
          expect: rate{from=root} < 90/s
          window: 3s
    hints:
      - text: A healthy leaf responds within a few milliseconds. From when on is a second request worth its cost?
      - text: Ask the second copy only if the first one has failed, or has not responded within 100 ms.
        cost: 1

  - id: every-call
    title: every call can fail
    points: 2
    needs: [cheap-hedges]
    text: While many users search, single calls to leaves fail, lose their response, or arrive late.
    do:
      checks:
        - &calm
          text: all rules hold, and afterwards the root can use each leaf
          command: {node: tester, run: [check, calm], timeout: 60s}
    hints:
      - text: What do queries that run at the same time share? Does a leaf get exactly the query that the user has sent?

  - id: at-once
    title: everything at once
    points: 2
    needs: [every-call]
    text: Leaves are paused, killed, cut off, slow and overloaded in a random order. Afterwards, the search works as at the start.
    do:
      checks: [*calm]
    hints:
      - text: What happens to a request that you no longer wait for? What if the second copy fails while the first is only slow?

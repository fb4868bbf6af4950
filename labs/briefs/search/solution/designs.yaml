references:
  - folder: solution/ring
    about: >-
      Each large leaf shares one segment with each neighbour, so both take over half of its load. That needs the
      fewest nodes, but any two dead leaves lose a segment. There is no cache: no query is repeated.
  - folder: solution/replicated-shards
    about: >-
      Each segment is a service with two small replicas. It costs more, and a survivor gets twice its load. But each
      shard can grow by itself, and only 3 of the 15 pairs of dead leaves lose a segment.

right:
  - about: a replica of each shard in each rack
    folder: solution/replicated-shards
    round: change
  - about: a ring that hedges early
    folder: solution/ring
    edits:
      - {file: compose.yaml, old: "HEDGE_MS: 100", new: "HEDGE_MS: 50"}
    round: load

wrong:
  - about: the starter
    folder: starter
    round: works
    fails: 'the index does not fit'
  - about: three of everything
    folder: solution/replicated-shards
    edits:
      - {file: compose.yaml, old: "replicas: 2", new: "replicas: 3"}
    round: works
    fails: 'cost at most'
  - about: a proxy with canned answers
    folder: solution/canned
    round: works
    fails: is not the application's response
  - about: no hedged requests
    each_service: {environment: {HEDGE_MS: ""}}
    round: load
    fails: 'slower than 0.5 s'
  - about: hedges that are wasted on quick requests
    each_service: {environment: {HEDGE_MS: "0"}}
    round: load
    fails: 'slower than 0.5 s.*front-. \(root\) has used up its 10 hedged requests'
  - about: partial results instead of replicas
    folder: solution/replicated-shards
    edits:
      - {file: compose.yaml, old: ", deploy: {replicas: 2}", new: ""}
      - {file: compose.yaml, old: "HEDGE_MS: 100", new: "HEDGE_MS: 100\n      PARTIAL: \"true\""}
    round: failures
    fails: 'lacks the documents of segment 1'
  - about: partial results in spite of replicas
    each_service: {environment: {HEDGE_MS: "50", PARTIAL: "true"}}
    round: failures
    fails: 'lost segment.*lacks the documents of segment 1'
  - about: a ring, if a whole rack fails
    folder: solution/ring
    round: change
    fails: 'without rack A \(front-1, leaf-a, leaf-c\), 100 % of searches fail'

version: 1
title: Consistent hashing in a sharding proxy
chapter: 6
pattern: sharded service
section: "Hands On: Building a Consistent HTTP Sharding Proxy"
terms: [sharding, shard key, consistent hashing, hash ring, virtual node, modulo hashing, resharding, nginx]
summary: nginx shards pages with consistent hashing and with modulo hashing. Add a fourth shard under load, and measure how many keys move with each method.

services:
  proxy:
    kind: nginx
    role: sharding proxy
    ready:
      - tcp: 8080
        within: 30s
    stats: {port: 8081, path: /status}
  shard-1: &shard {kind: nginx, role: shard, max_replicas: 1, ready: [{tcp: 8080}], stats: {port: 8081, path: /status}}
  shard-2: *shard
  shard-3: *shard
  shard-4: *shard
  store: {kind: web, role: store, ready: [{http: {port: 8080, path: /readyz}}], stats: {reader: prometheus, port: 8080}}

links:
  - {from: host, to: proxy, port: 8080, label: your browser}
  - {from: client, to: proxy, port: 8080, label: users}
  - {from: proxy, to: shard-1, port: 8080}
  - {from: proxy, to: shard-2, port: 8080}
  - {from: proxy, to: shard-3, port: 8080}
  - {from: proxy, to: shard-4, port: 8080}
  - {from: shard-1, to: store, port: 8080, label: misses}
  - {from: shard-2, to: store, port: 8080, label: misses}
  - {from: shard-3, to: store, port: 8080, label: misses}
  - {from: shard-4, to: store, port: 8080, label: misses}

workloads:
  # 1,200 pages, each read once every ten seconds, in order. So every miss in the first ten seconds after a change is a page that has moved.
  - &readers
    name: consistent
    target: http://proxy:8080/consistent/{key}
    arrival: {process: constant, rate: 120}
    connections: 32
    timeout: 2s
    keys: {distribution: sequential, count: 1200, prefix: page-}
    answered_by: X-Cache-Status
  - <<: *readers
    name: modulo
    target: http://proxy:8080/modulo/{key}

urls:
  - {service: proxy, port: 8080, scheme: http, path: /consistent/page-7, label: a page}

experiments:
  - name: resharding
    label: add a fourth shard
    about: fills three caches, and then adds one; each page that moves is a miss
    condition: Three full caches get a fourth. The ring has 160 points for each.
    view: owners
    needs:
      - run: {node: proxy, run: [sh, /etc/lab/shards.sh, "3", cold]}
      # More traffic warms the caches sooner.
      - traffic: {workload: consistent, rate: 180}
      - traffic: {workload: modulo, rate: 180}
      - until: share{by=MISS} < 1%
      - traffic: {workload: consistent, rate: 120}
      - traffic: {workload: modulo, rate: 120}
    steps:
      - run: {node: proxy, run: [sh, /etc/lab/shards.sh, "4"]}
    settle: 500ms
    window: 5s
    figure: cache misses
    value: share{workload=modulo,by=MISS}
    price:
      figure: pages on the busiest shard
      command:
        node: proxy
        run:
          - bash
          - -c
          - |
            for first in {0..1100..100}; do (
              for page in $(seq $first $((first + 99))); do
                exec {connection}<>/dev/tcp/127.0.0.1/8080
                printf 'GET /modulo/page-%s HTTP/1.0\r\n\r\n' $page >&$connection
                open+=($connection)
              done
              for connection in ${open[@]}; do read -rd '' response <&$connection; echo "$response"; done
            ) done | awk '/^X-Shard/ && ++all && ++pages[$2] > most { most = pages[$2] } END { print most / all }'
        timeout: 40s
      unit: "%"
      worth: A ring spreads pages less evenly than modulo hashing, but with 160 points for each shard, the difference is small.
    designs:
      - label: modulo hashing
      - label: use consistent hashing
        variant: ring
        should: help
        costs: same
        why: On a hash ring, only the pages that the new shard takes over have to move.

try:
  - run: ddsctl lab exec proxy sh /etc/lab/shards.sh 4
    about: how many pages move with each method?
  - label: reset to 3 cold shards
    run: ddsctl lab exec proxy sh /etc/lab/shards.sh 3 cold
    about: empty all caches, which refill within ten seconds
  - label: request a page
    run: curl -sS -i http://127.0.0.1:20600/consistent/page-7 | grep -i -E '^(HTTP|x-shard|x-cache)'
    about: the page's shard, and whether it was cached there
  - label: kill a shard
    run: ddsctl fault inject kill shard-2
    about: where do its pages go?

variants:
  ring:
    about: /modulo uses consistent hashing too
    files: {shards.sh: shards-ring.sh}

outcome:
  figures:
    - name: misses, modulo
      value: "answered{workload=modulo, by=MISS}"
      total: "answered{workload=modulo}"
      bad_if: "> 30%"
      bad: "{value} miss the cache with modulo"
    - name: misses, ring
      value: "answered{workload=consistent, by=MISS}"
      total: "answered{workload=consistent}"
      bad_if: "> 30%"
      bad: "{value} miss the cache on the ring"

views:
  - name: owners
    title: pages by shard
    widget: shares
    unit: pages
    command: {node: proxy, run: [sh, /etc/lab/shards.sh, owners], every: 1s}
    series:
      - {value: "stat:owner", row: "{way}", part: "{shard}", key: "{page}"}
    note: &sample "a sample: every tenth page that was read since the shards changed"
  # The lesson shows this one first, because the other row would answer its next question.
  - name: ring
    title: pages by shard, with consistent hashing
    widget: shares
    unit: pages
    series:
      - {value: "stat:owner{way=consistent}", row: "{way}", part: "{shard}", key: "{page}"}
    note: *sample
  - name: misses
    title: cache hits and store requests
    widget: shares
    unit: /s
    series:
      - {value: "answered{by=HIT}", row: all users, part: cache}
      - {value: "answered{by=MISS}", row: all users, part: store}
      - {value: "answered{by=HIT}", row: "{workload}", part: cache}
      - {value: "answered{by=MISS}", row: "{workload}", part: store}
    tones: {cache: good, store: purple}

lesson:
  - show: A page and its shard
    needs:
      - run: {node: proxy, run: [sh, /etc/lab/shards.sh, "3", cold]}
    claims:
      - {text: "the first request is a miss, and the second one a hit", prints: '(?s)Status: MISS.*Status: HIT'}
      - {text: both go to the same shard, prints: '\A[^1-4]*(1[^1-4]*1|2[^1-4]*2|3[^1-4]*3)'}
  - exercise: moved-by-consistent
    event: A fourth shard has joined.
    question: With consistent hashing, you add a fourth shard. How many keys move?
    quantity: keys that move to another shard
    view: ring
    moment:
      after: ["stat:owner{way=consistent, shard=shard-1|shard-2|shard-3} > 110"]
      when: ["stat:owner{way=consistent, shard=shard-4} > 2", "answered{workload=consistent, by=MISS} < 55"]
      window: 1s
      mark: consistent
      text: The fourth shard has taken its share of the pages, and most pages are still on the shard that had them.
  - exercise: moved-by-modulo
    event: A fourth shard has joined.
    question: With modulo hashing, you add a fourth shard. How many keys move?
    quantity: keys that move to another shard
    baseline: the new shard's share
    given: 25
    conclusion: With modulo hashing, keys also move between the old shards.
    view: owners
    moment:
      after: ["stat:owner{way=modulo, shard=shard-1|shard-2|shard-3} > 110"]
      when:
        - "stat:owner{way=modulo, shard=shard-4} > 2"
        - "answered{workload=modulo, by=MISS} > 65"
        - "answered{workload=consistent, by=MISS} < 55"
      window: 1s
      mark: modulo
      main: true
      text: With modulo hashing, a fourth shard moves most of the pages. On the ring, most of them stay.
  - exercise: what-the-store-pays
    event: A fourth shard has joined.
    question: Half of the requests use modulo hashing, half consistent hashing. You add a fourth shard. How many reach the store?
    quantity: requests that reach the store
    baseline: with warm caches
    given: 0
    view: misses
    nodes: [store]
    moment:
      after: ["answered{by=MISS} < 5", "answered{by=HIT} > 150"]
      when: ["answered{by=MISS} > 80", "answered{by=HIT} > 80"]
      window: 2s
      mark: all users
      text: The store had nothing to do. Now it gets a request for every page that has moved.
  - show: The list of shards
    nodes: [proxy]
    claims:
      - {text: a hash of the page's name selects one of the servers, prints: 'hash \$key;\s+server shard-1'}
  - exercise: make-it-consistent
    fixes: moved-by-modulo
    problem: With modulo hashing, a fourth shard moves about three quarters of the pages, and each moved page is a cache miss.
    experiment: resharding
    conclusion: With consistent hashing, a fourth shard leaves most keys where they are, so most lookups still hit.
    code: Two ways to shard in nginx
    view: owners
    moment:
      after: ["answered{workload=modulo} > 150", "stat:owner{way=modulo, shard!=shard-4} > 80"]
      when: ["stat:owner{way=modulo, shard=shard-4} > 15", "answered{workload=modulo, by=MISS} < 55"]
      window: 1s
      text: With consistent hashing, a fourth shard leaves most keys where they are.
  - exercise: ten-shards
  - exercise: key-too-specific
    question: The shard key includes the user. How often is one page fetched for 30 users?
    quantity: requests that reach the store
    baseline: with the page as the key
    given: 1
    conclusion: With the user in the shard key, every shard fetches and stores its own copy of the page.
  - show: A key that is too general
    needs:
      - run: {node: proxy, run: [sh, /etc/lab/shards.sh, "3", cold]}
    claims:
      - {text: "by name, all three shards get pages", prints: '(?s)shard-1.*shard-2.*shard-3'}
      - {text: "by language, one shard gets all 24", prints: '\b24 X-Shard'}

answers: answers.yaml
exercises:
  - id: moved-by-consistent
    title: A fourth shard with consistent hashing
    points: 2
    text: |
      With consistent hashing, each of three shards has many points on the hash ring, called *virtual nodes*. A key belongs to the next point after
      its hash. You add a fourth shard with just as many points. What percentage of keys move to a different shard?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps: &add
            - run: {node: proxy, run: [sh, /etc/lab/shards.sh, "3", cold]}
            # More traffic warms the caches sooner.
            - traffic: {workload: consistent, rate: 180}
            - traffic: {workload: modulo, rate: 180}
            - until: share{by=MISS} < 1%
              figure: cache misses
            - traffic: {workload: consistent, rate: 120}
            - traffic: {workload: modulo, rate: 120}
            - run: {node: proxy, run: [sh, /etc/lab/shards.sh, "4"]}
          settle: 500ms
          window: 4s
          value: share{workload=consistent,by=MISS}
          scale: 100
        tolerance: {absolute: 7}
    hints:
      - text: The fourth shard should get its fair share. Where do those keys come from, if no other shard gets any new ones?
      - text: One in N, including the new shard.
        cost: 1

  - id: moved-by-modulo
    title: A fourth shard with modulo hashing
    points: 2
    needs: [moved-by-consistent]
    text: |
      With modulo hashing, a key's shard is its hash modulo the number of shards. You go from three shards to four. What percentage of keys move to a
      different shard?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps: *add
          settle: 500ms
          window: 4s
          value: share{workload=modulo,by=MISS}
          scale: 100
        tolerance: {absolute: 7}
    hints:
      - text: A key stays if its hash has the same remainder modulo 3 and modulo 4. Write down both remainders for 0 to 11.
      - text: Of the numbers 0 to 11, only 0, 1 and 2 have the same remainder for both.
        cost: 1

  - id: ten-shards
    title: From nine to ten
    needs: [moved-by-modulo]
    text: |
      A larger company has nine shards and adds a tenth. What fraction of all keys move with the ring, and what fraction with modulo hashing?
    predict:
      choices:
        - {key: a, text: "a quarter and three quarters, as before"}
        - {key: b, text: a tenth and nine tenths}
        - {key: c, text: a ninth and all of them}
        - {key: d, text: one tenth and one half}
    hints:
      - text: With the ring, it is one in N.
      - text: How many of the numbers from 0 to 89 have the same remainder modulo 9 and modulo 10?

  - id: what-the-store-pays
    title: The load on the store
    points: 2
    needs: [moved-by-modulo]
    text: |
      All caches are warm, and the store has nothing to do. Of 240 requests per second, half use consistent hashing and half use modulo hashing. You
      go from three shards to four, and every page that moves is a miss. What percentage of *all* requests reach the store in the next few seconds?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps: *add
          settle: 500ms
          window: 4s
          value: share{by=MISS}
          scale: 100
        tolerance: {absolute: 7}
    hints:
      - text: Each page that has moved is requested from the store once.
      - text: A quarter of one half, and three quarters of the other half.
        cost: 1

  - id: make-it-consistent
    title: Make it consistent
    points: 3
    needs: [what-the-store-pays]
    text: |
      Make a copy of the lab (`ddsctl lab init sharding-proxy ./my-sharding-proxy`). Change `shards.sh` so that users of `/modulo` get no more misses
      than the others when a shard is added, whether it is the second, the third or the fourth. The new shard must take over its share of all possible
      pages at that moment, and no other page may move. Run the copy in the lab's place (`ddsctl lab up ./my-sharding-proxy`).
    edit:
      files: [shards.sh]
      all: true
      checks:
        - text: each new shard takes over its share of the pages of /modulo, and no others move
          command:
            node: proxy
            run:
              - bash
              - -c
              - |
                name=$RANDOM
                owners() for batch in {1..6}; do (
                  for page in {1..100}; do
                    exec {connection}<>/dev/tcp/127.0.0.1/8080
                    printf 'GET /modulo/%s HTTP/1.0\r\n\r\n' $name-$batch-$page >&$connection
                    open+=($connection)
                  done
                  for connection in ${open[@]}; do
                    read -rd '' response <&$connection
                    [[ $response =~ X-Shard:\ (shard-.) ]] && echo ${BASH_REMATCH[1]} || echo none
                  done
                ) done
                for n in 2 3 4; do
                  sh /etc/lab/shards.sh $n >/dev/null 2>&1
                  before=(${after[@]}) after=($(owners)) new=0 old=0
                  for i in {0..599}; do
                    case ${after[i]} in shard-$n) ((new++)) ;; "${before[i]:-shard-1}") ;; *) ((old++)) ;; esac
                  done
                  echo "of 600 pages, $new move to shard-$n, whose share is $((600 / n)), and $old move elsewhere"
                  ((new * n >= 440 && new * n <= 840 && old == 0)) || exit 1
                done | tail -n 1
                exit ${PIPESTATUS[0]}
            timeout: 40s
        - text: after a fourth shard is added, fewer than four in ten pages of /modulo are misses
          steps: *add
          expect: share{workload=modulo,by=MISS} < 40%
          window: 3s
          weight: 2
        - text: the fourth shard gets its part of the requests of both groups
          figure: requests to shard-4
          unit: /s
          expect: stat:requests_per_second{node=shard-4} > 42
          window: 3s
          within: 4s
    hints:
      - text: Look at the two lines that start with `way`.
      - text: "Add one word: `hash $key consistent`."
        cost: 1

  - id: key-too-specific
    title: A key that is too specific
    points: 2
    text: |
      So far, the shard key was the page's name. With `/by-user`, the proxy hashes the page's name together with the user's name, to choose
      one of three shards. The page is the same for all users, and each shard caches it by its name alone.

      Thirty users request a new page, one after another. How many of their requests reach the store?
    predict:
      number:
        unit: requests
        min: 0
        max: 30
        measure:
          settle: 100ms
          command:
            node: proxy
            run:
              - bash
              - -c
              - |
                page=news-$SRANDOM misses=0
                for user in {1..30}; do
                  { printf 'GET /by-user/%s?user=%s HTTP/1.0\r\n\r\n' $page $SRANDOM >&0; read -rd '' response; } <>/dev/tcp/127.0.0.1/8080
                  [[ $response =~ X-Cache-Status:\ (HIT|MISS) ]] || { echo "user $user got no page"; exit 1; }
                  [ ${BASH_REMATCH[1]} = HIT ] || ((++misses))
                done
                echo "$misses misses"
            match: '(\d+) misses'
            timeout: 20s
        tolerance: {absolute: 0.5}
    hints:
      - text: Do all thirty requests go to the same shard? What does a shard do with the second one that it gets?
      - text: The first request at each shard is a miss.
        cost: 1

version: 1
short_path: true
title: Sharded Redis
chapter: 3
pattern: ambassador
section: "Hands On: Implementing a Sharded Redis"
terms: [ambassador, sharding, consistent hashing, hash ring, hot key, ejection, Redis, twemproxy]
summary: twemproxy spreads keys over three Redis shards behind one address. Kill a shard, and measure how many requests fail.

services:
  twemproxy:
    kind: twemproxy
    role: ambassador
    machine: client
    ready:
      - tcp: 22121
        within: 20s
    stats: {port: 22222}
  redis-1: {kind: redis, role: shard, max_replicas: 1}
  redis-2: {kind: redis, role: shard, max_replicas: 1}
  redis-3: {kind: redis, role: shard, max_replicas: 1}

links:
  - {from: host, to: twemproxy, port: 22121, label: your clients}
  - {from: client, to: twemproxy, port: 22121, label: reads and writes}
  - {from: twemproxy, to: redis-1, port: 6379}
  - {from: twemproxy, to: redis-2, port: 6379}
  - {from: twemproxy, to: redis-3, port: 6379}

workloads:
  # Visitors of a shop: they request a few products again and again, and one request in ten is a write.
  - name: shop
    target: redis://twemproxy:22121
    arrival: {process: poisson, rate: 200}
    connections: 32
    timeout: 1s
    keys: {distribution: zipfian, s: 0.99, count: 5000, prefix: "product:", preload: true}
    values: {size: 200}
    mix:
      - {operation: read, weight: 9}
      - {operation: write, weight: 1}

urls:
  - {service: twemproxy, port: 22121, scheme: redis, label: one Redis address for all shards}

experiments:
  - name: dead-shard
    label: kill a shard
    about: redis-1 holds a third of the keys
    condition: No other shard has the dead one's keys, and one request in ten is a write.
    view: shards
    needs:
      - run:
          node: twemproxy
          run: [sh, -c, "grep -q '^ *- *redis-1:' /etc/twemproxy/twemproxy.yml || { echo 'redis-1 is not on the ring, so killing it would show nothing'; exit 1; }"]
      # A shard that was killed has come back empty, and an ejection has left copies of its keys on the others. The proxy's image has no redis-cli.
      - &restore-products
        run:
          node: twemproxy
          run:
            - bash
            - -c
            - |
              encode() { printf '*%d\r\n' $#; for word; do printf '$%d\r\n%s\r\n' ${#word} $word; done; }
              send() { { cat >&3; head -n 1 <&3; } 3<>/dev/tcp/$1; }
              proxy=127.0.0.1/22121
              encode mset $(printf '%d:probe x ' {10..99}) | send $proxy >/dev/null
              for shard in $(sed -n 's/^ *- *\(redis-[0-9]\):6379.*/\1/p' /etc/twemproxy/twemproxy.yml); do
                [[ $(encode del {10..99}:probe | send $shard/6379) == :[1-9]* ]] || ejected=$shard
              done
              [[ $ejected ]] && echo "$ejected is still ejected" && exit 1
              # Both requests are encoded first, so that the products are missing only for an instant.
              delete=$(encode del product:{0..4999})
              store=$(encode mset $(printf "product:%d $(printf %0200d 0) " {0..4999}))
              for shard in redis-{1..3}; do echo "$delete" | send $shard/6379 >/dev/null; done
              echo "$store" | send $proxy | grep '^+OK'
        within: 40s
    steps:
      - inject: [kill, redis-1]
    lasts: true
    settle: 1s
    window: 6s
    figure: failed requests
    value: failed{workload=shop}
    price:
      figure: empty reads
      value: misses{workload=shop}
      worth: Fine for a cache. In a store, the missing keys are lost data.
    designs:
      - label: a fixed ring
      - {label: eject dead shards, variant: eject, should: help, costs: more}
  - name: more-data
    label: store 120 MB
    about: photos join the products, and each server has room for 64 MB
    condition: Each server has 64 MB, so three shards also have three times the memory.
    view: keys
    needs: # the servers have all products, and nothing else
      - run: {node: twemproxy, run: [bash, -c, "for shard in redis-{1..3}; do { echo flushall >&0; head -n 1; } <>/dev/tcp/$shard/6379; done"]}
      - *restore-products
    steps:
      - run:
          node: twemproxy
          run:
            - bash
            - -c
            - |
              # 2,400 photos of 50 kB, in batches that a shard can store within the proxy's timeout.
              exec 3<>/dev/tcp/127.0.0.1/22121
              for batch in {100..199}; do
                printf '*4\r\n$8\r\nsetrange\r\n$11\r\nphoto:%d\r\n$5\r\n49999\r\n$1\r\nx\r\n' ${batch}{10..33} | cat >&3
                for _ in {10..33}; do read -r -u 3; done
              done
          timeout: 30s
    settle: 10ms # so the count begins when all photos are stored
    window: 4s
    figure: empty reads
    value: misses{workload=shop}
    price:
      figure: memory in use
      value: stat:used_memory_bytes
      unit: B
      worth: You pay for three servers, any of which can fail. Shard only when the data outgrows one.
    designs:
      - {label: one server, variant: single}
      - label: three shards
        should: help
        costs: more
        why: Each shard gets a third of the photos, so none has to evict the products.
  # The failure that the lesson asks about. dead-shard kills another shard, so that the quick start does not give the answer away.
  - name: lose-redis-2
    label: kill redis-2
    about: all products are in place, and then redis-2 dies
    condition: No other shard has the dead one's keys, and one request in ten is a write.
    view: shards
    needs: [*restore-products]
    steps:
      - inject: [kill, redis-2]
    settle: 1s
    window: 6s
    figure: failed requests
    value: failed{workload=shop}
    price:
      figure: empty reads
      value: misses{workload=shop}
      worth: Fine for a cache. In a store, the missing keys are lost data.
    designs:
      - label: a fixed ring
      - {label: eject dead shards, variant: eject, should: help, costs: more}

try:
  - run: ddsctl fault inject kill redis-1
    about: redis-1 holds a third of the keys
  - label: write a key
    run: redis-cli -p 22121 set user:1 ada
    about: through twemproxy, to the shard that ketama selects
  - label: read the key
    run: redis-cli --no-raw -p 22121 get user:1
    about: from the shard that owns it now
  - label: count a shard's keys
    run: ddsctl lab exec redis-1 redis-cli dbsize
    about: directly on one shard

variants:
  single:
    about: the proxy sends all keys to one server
    files: {twemproxy.yml: twemproxy-single.yml}
  eject:
    about: a shard that fails twice in a row is removed from the ring for five seconds
    files: {twemproxy.yml: twemproxy-eject.yml}

views:
  - name: shards
    title: requests by shard
    widget: shares
    unit: /s
    series:
      - {value: "outcomes{from=twemproxy, outcome=ok}", row: requests, part: "{to}"}
      - {value: failures, row: requests, part: failed}
    tones: {failed: bad}
  - name: keys
    title: keys by shard
    widget: levels
    unit: keys
    series:
      - {value: "stat:keys{service=redis-*}", row: "{node}"}

lesson:
  - show: One address for three shards
    experiment: more-data
    conclusion: Behind one address, three shards hold data that one server would have to evict.
    window: 2s
    claims:
      - {text: the proxy returns the value that you stored, prints: '(?m)^"?ada\b'}
      - {text: shop requests that the proxy forwards, expect: "rate{from=twemproxy} > 160/s", and: "rate{from=twemproxy} < 240/s"}
      - {text: requests that fail, expect: "errors{workload=shop} < 1%"}
  - exercise: which-shard
    view: keys
  - exercise: failing-requests
    question: One of three shards dies, and it has the bestseller. How many requests fail?
    quantity: failed requests
    baseline: before redis-2 died
    conclusion: The dead shard has a third of the keys, but its hot keys attract more than a third of the requests.
    view: shards
    moment:
      before: ["failures < 10", "succeeded > 100"]
      when: ["failures > 40", "outcomes{from=twemproxy, to=redis-2, outcome=ok} < 1", "succeeded > 60"]
      mark: requests
      main: true
      text: The requests for the dead shard fail, and no other shard takes them over.
  - exercise: when-it-dies
    question: redis-2 dies. What does a client get if it keeps requesting a key of that shard?
    answered_by: A shard dies
  - show: A shard dies
    quantity: responses for a key of the dead shard
    readings:
      - {label: first request, match: 'ERR.*'}
      - {label: second request, match: '(?s)ERR.*(ERR[^\n]*)'}
      - {label: p99 latency of all requests, value: "p99{workload=shop}", unit: s}
    conclusion: The proxy answers every request for the dead shard with an error, and does not keep the client waiting.
    conclusion_if: [p99 latency of all requests < 0.25]
    view: shards
    nodes: [twemproxy, redis-2]
    window: 2s
    claims:
      - {text: the proxy returns an error each time, prints: '(?s)ERR.*ERR'}
      - {text: nine requests in ten finish within, expect: "p90{workload=shop} < 250ms"}
    moment:
      when: ["failures > 40", "outcomes{from=twemproxy, to=redis-2, outcome=ok} < 1", "succeeded > 60"]
      mark: requests
      text: Only the keys of redis-2 fail. The other two shards keep serving theirs.
  - exercise: keys-that-move
    answered_by: none
    code: The hash ring in twemproxy
  - show: The price of ejection
    quantity: value of user:1, changed from ada to grace
    readings:
      - {label: while redis-3 is ejected, match: '(?m)^"?(grace)\b'}
      - {label: after redis-3 is back, match: '(?ms)^"?grace\b.*^"?(ada)\b'}
    conclusion: "The new value went to another shard. When redis-3 returns to the ring, so does its old value: a stale read."
    view: shards
    variant: eject
    needs:
      - until: rate{from=twemproxy,to=redis-3} > 10/s
    claims:
      - {text: "without its shard, the key can be written and read", prints: '(?m)^OK\s+"?grace\b'}
      - {text: "with its shard, the key has the old value again", prints: '(?ms)^"?grace\b.*^"?ada\b'}
    moment:
      when: ["outcomes{from=twemproxy, to=redis-3, outcome=ok} < 1", "succeeded > 150"]
      window: 2s
      mark: requests
      text: redis-3 is off the ring, so its requests go to shards that never stored its keys.
  - exercise: eject
    fixes: failing-requests
    problem: While a shard is dead, every request for its keys fails, because no other shard takes them over.
    experiment: lose-redis-2
    conclusion: The other two shards take over the requests of redis-2, but they do not have its keys.
    view: shards
    moment:
      before: ["failures < 10", "succeeded > 100"]
      when: ["state{node=redis-2, state=down} == 1", "failures < 10", "succeeded > 150"]
      window: 2s
      mark: requests
      text: redis-2 is dead again, but the two remaining shards now serve its requests.

answers: answers.yaml
exercises:
  - id: which-shard
    title: Find a key's shard
    points: 2
    text: |
      The proxy does not show which shard a key is on, but you can ask a shard directly. For example, this counts the keys of the first one:

          ddsctl lab exec redis-1 redis-cli dbsize

      Find the shard that holds `product:0`, the shop's most popular product. On that shard only, directly and not through the proxy, set the key `found` to
      `yes`. The Redis commands that you need are `exists KEY` and `set KEY VALUE`.
    do:
      all: true
      checks:
        # These checks name no shard, because their verdicts would give the answer away. The proxy's image has no redis-cli.
        - text: exactly one shard has the key "found"
          figure: shards with the key
          command:
            node: twemproxy
            run:
              - bash
              - -c
              - |
                for shard in redis-{1..3}; do
                  { echo exists found >&0; head -n 1; } <>/dev/tcp/$shard/6379
                done | grep :1 | wc -l
            number: {min: 1, max: 1}
        - text: its value is "yes" on the shard from which the proxy reads product:0
          command:
            node: twemproxy
            run:
              - bash
              - -c
              - |
                ask() { { printf "$2\r\n" >&0; read -r reply; echo "$reply"; } <>/dev/tcp/$1; }
                proxy() { ask 127.0.0.1/22121 "*$#$(for word; do printf '\\r\\n$%d\\r\\n%s' ${#word} $word; done)" >/dev/null; }
                # An expiry time, set through the proxy, marks the real key. A write of the shop may remove the mark, so try again.
                for _ in {1..10}; do
                  mark=$((RANDOM + 100000))
                  proxy expire product:0 ${mark}999
                  owner=$(for shard in redis-{1..3}/6379; do [[ $(ask $shard "ttl product:0") == :$mark* ]] && echo $shard && break; done)
                  proxy persist product:0
                  [[ $owner ]] && break
                done
                [[ $owner ]] && { printf 'get found\nquit\n' >&0; grep -i '^yes.$'; } <>/dev/tcp/$owner && exit
                echo "another value, or none"
            match: (?i)yes
    hints:
      - text: "Run `ddsctl lab exec redis-1 redis-cli exists product:0`, and the same for the other shards. `del found` removes a misplaced key."
      - text: "One shard returns 1. Run `ddsctl lab exec SHARD redis-cli set found yes` with its name."
        cost: 1

  - id: when-it-dies
    title: What a client sees when a shard dies
    text: |
      The proxy has these settings:

          timeout: 100              # milliseconds to wait for a shard
          auto_eject_hosts: false   # whether to remove a dead shard from the ring

      `redis-2` dies. A client keeps requesting a key of that shard. What does it get?
    predict:
      choices:
        - {key: a, text: "no response: the proxy holds the request, until the client gives up after a second"}
        - {key: b, text: "an error every time, within about a tenth of a second"}
        - {key: c, text: "an error, but only after the proxy has tried the other two shards"}
        - {key: d, text: "a closed connection, so that its requests for other shards fail too"}
    hints:
      - text: If the ring does not change, which shard owns the key? And how long does the proxy wait for it?
      - text: "Try it: `ddsctl fault inject kill redis-2`, then `$ redis-cli -p 22121 get product:0`. `ddsctl fault heal --all` brings the shard back."
        cost: 1

  - id: failing-requests
    title: How many requests fail
    points: 3
    text: |
      A shop has 5,000 products, and its bestseller alone gets 11% of all requests. `redis-2` holds a third of the products, including the bestseller
      and other popular ones. It dies, and the proxy keeps sending it requests. What percentage of all requests fail?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [kill, redis-2]
          settle: 1s
          window: 10s
          value: errors{workload=shop}
          scale: 100
        tolerance: {absolute: 6}
    hints:
      - text: The hundred most popular products get 56% of all requests, and half of those go to `redis-2`. The other requests are spread evenly.
      - text: Half of 56%, plus a third of 44%.
        cost: 1
    personal:
      parameters:
        rate: [100, 125, 160, 200, 250, 320, 400, 500, 630, 800]
      text: |
        A shop has 5,000 products, and its bestseller alone gets 11% of all requests. `redis-2` holds a third of the products, including the
        bestseller and other popular ones. The shop sends {{rate}} requests per second. `redis-2` dies, and the proxy keeps sending it requests. How
        many requests per second fail?
      number:
        unit: requests per second
        max: 1000
        measure:
          steps:
            - traffic: {workload: shop, rate: "{{rate}}"}
            - inject: [kill, redis-2]
          scale: "{{rate}}"
        tolerance: {absolute: "{{rate * 0.06}}"}
      hints:
        - text: The hundred most popular products get 56% of all requests, and half of those go to `redis-2`. The other requests are spread evenly.
        - text: Half of 56%, plus a third of 44%. Take that share of {{rate}} requests.

  - id: keys-that-move
    title: How many keys move
    needs: [when-it-dies]
    text: |
      With `auto_eject_hosts: true`, the proxy ejects a dead shard from its hash ring. One of the three shards dies. What fraction of all keys move to
      a different shard?
    predict:
      choices:
        - {key: a, text: about a third}
        - {key: b, text: about two thirds}
        - {key: c, text: about half}
        - {key: d, text: none}
    hints:
      - text: On the ring, a key belongs to the next server point. For which keys does the next point change if some points are removed?
      - text: With `hash(key) mod N` instead of a ring, about two thirds would move when three servers become two.

  - id: eject
    title: Let the proxy eject dead shards
    points: 3
    needs: [failing-requests, keys-that-move]
    text: |
      Keep the shop working while a shard is dead: let the proxy remove dead shards from the ring. While all three are healthy, each must still get its share of the keys.

      1. Make a copy of the lab: `ddsctl lab init sharded-redis ./my-sharded-redis`
      2. Change `my-sharded-redis/twemproxy.yml`. Its comments explain the settings.
      3. Apply the change: `ddsctl lab apply ./my-sharded-redis`

      The check kills `redis-2`.
    edit:
      files: [twemproxy.yml]
      settings: [shards.auto_eject_hosts, shards.server_*, shards.timeout]
      all: true
      checks:
        # Writes 90 keys through the proxy, and counts the shards that got at least 15.
        - text: while they are healthy, all three shards get their share of the keys
          figure: shards that get their share
          command:
            node: twemproxy
            run:
              - bash
              - -c
              - |
                ask() { { echo "$2" >&0; head -n 1; } <>/dev/tcp/$1; }
                keys=$(echo {10..99}:probe)
                write=$(printf '*181\r\n$4\r\nmset\r\n'; printf '$8\r\n%s\r\n$1\r\nx\r\n' $keys)
                ask 127.0.0.1/22121 "$write" >/dev/null
                for shard in redis-{1..3}; do ask $shard/6379 "del $keys"; done | awk -F : '$2 + 0 >= 15' | wc -l
            number: {min: 3}
          within: 6s # an earlier attempt may have left a shard ejected
        - text: with redis-2 dead, fewer than one request in ten fails
          steps:
            - until: errors{workload=shop} < 1% for 4s # requests from the restart of the proxy time out after 1 s
              figure: failed requests
            - inject: [kill, redis-2]
            - wait: 2s
          expect: errors{workload=shop} < 10%
          window: 3s
    hints:
      - text: You only have to change one word in `twemproxy.yml`.
      - text: "Set `auto_eject_hosts: true`. The other two settings already have the right values."
        cost: 2

version: 1
title: Metrics with a Prometheus exporter
chapter: 4
pattern: adapter
section: "Hands On: Using Prometheus for Monitoring"
terms: [adapter, exporter, metric, scraping, counter, gauge, hit rate, Prometheus, PromQL]
summary: An exporter translates Redis statistics into Prometheus metrics. Query them with PromQL, and find out what the adapter costs and what it cannot see.

services:
  redis:
    kind: redis
    role: application
  exporter:
    kind: redis-exporter
    role: adapter
    ready:
      - http: {port: 9121, path: /health}
    # ddsctl does not read the adapter's metrics, because each page costs Redis several commands. Clients reach the adapter through
    # the network namespace of redis.
    stats: {off: true}
  prometheus:
    kind: prometheus
    role: monitoring
    ready:
      - http: {port: 9090, path: /-/ready}
    stats: {off: true}

links:
  - {from: client, to: redis, port: 6379, label: the shop}
  - {from: prometheus, to: redis, port: 9121, label: metrics, pull: true}
  - {from: prometheus, to: redis, port: 6379, label: "HTTP, which Redis does not speak", pull: true}
  - {from: host, to: prometheus, port: 9090, label: PromQL}
  - {from: host, to: redis, port: 9121, label: the adapter's page}

workloads:
  # A shop with more products than its cache can hold.
  - name: shop
    target: redis://redis:6379
    arrival: {process: poisson, rate: 50}
    connections: 8
    timeout: 1s
    keys: {distribution: zipfian, s: 0.9, count: 2000, prefix: "product:", preload: true}
    values: {size: 4000}
    mix:
      - {operation: read, weight: 3}
      - {operation: write, weight: 2}
  # Orders wait in a list. Three arrive for every two that are taken out, and the list is trimmed to a thousand.
  - name: orders
    target: redis://redis:6379
    arrival: {process: constant, rate: 6}
    connections: 2
    timeout: 1s
    values: {size: 40}
    mix:
      - {operation: command, command: [RPUSH, orders, "{value}"], weight: 3}
      - {operation: command, command: [LPOP, orders], weight: 2}
      - {operation: command, command: [LTRIM, orders, "0", "999"], weight: 1}

urls:
  - {service: prometheus, port: 9090, scheme: http, label: Prometheus}
  - {service: redis, port: 9121, scheme: http, path: /metrics, label: the adapter's metrics}

experiments:
  - name: frozen-redis
    label: freeze Redis
    about: its port stays open, but it stops responding; does Prometheus report that?
    condition: Redis keeps its port open, and has no metrics that Prometheus can read.
    view: signals
    needs:
      # Prometheus has started to scrape, and the alert of an earlier trial has ended.
      - run:
          node: prometheus
          run: [promtool, query, instant, "http://localhost:9090", 'up{job="redis"} unless on() last_over_time(ALERTS{alertname="RedisDown"}[2s])']
          match: "=>"
        within: 40s
    steps:
      - inject: [pause, redis]
    window: 6s
    figure: alerts that report the outage
    command:
      node: prometheus
      run: [promtool, query, instant, "http://localhost:9090", 'count(ALERTS{alertname="RedisDown",alertstate="firing"}) or vector(0)']
      match: '=> (\d+) @'
    better: higher
    noise: 0.5
    price:
      figure: commands in an idle Redis
      value: stat:commands_per_second{node=redis}
      steps:
        - heal: true
        - traffic: {workload: shop, rate: 0}
        - traffic: {workload: orders, rate: 0}
      settle: 4s # the statistics are rates over the last seconds
      window: 4s
      unit: /s
      noise: 2 # scrapes do not arrive at random
      worth: Each scrape costs Redis several commands. That is little for a busy server, and a longer interval reduces it.
    designs:
      - {label: no adapter, variant: no-adapter}
      - label: add the exporter
        should: help
        costs: more
        why: Without it, every scrape fails, so Prometheus cannot tell a frozen Redis from a healthy one.
  - name: dead-exporter
    label: kill the exporter
    about: Prometheus then knows nothing about Redis; does anyone notice?
    condition: Redis itself is healthy. The rule for missing data waits 2 s.
    view: signals
    needs:
      # A new Prometheus takes a few seconds to start scraping.
      - run:
          node: prometheus
          run: [promtool, query, instant, "http://localhost:9090", "last_over_time(redis_up[2s])"]
          match: "=> 1 @"
        within: 40s
    steps:
      - inject: [kill, exporter]
    window: 7s
    figure: alerts that fire
    command:
      node: prometheus
      run: [promtool, query, instant, "http://localhost:9090", 'count(last_over_time(ALERTS{alertstate="firing"}[2s])) or vector(0)']
      match: '=> (\d+) @'
    better: higher
    noise: 0.5
    price_in_words: The rule also fires if only the exporter is down, although the shop works.
    designs:
      - {label: alert only on redis_up, variant: redis-only}
      - label: alert on missing data
        should: help
        why: Without the exporter, redis_up is missing and not 0. Only up shows that.

try:
  - label: scrape the exporter
    run: curl -sS http://127.0.0.1:20401/metrics | grep -E '^redis_(up|keyspace)'
    about: some of the metrics that Prometheus fetches every second
  - run: ddsctl fault inject kill exporter
    about: what does Prometheus know about Redis now?
  - label: query Prometheus
    run: ddsctl lab exec prometheus promtool query instant http://localhost:9090 up
    about: "a PromQL query: which scrapes succeed?"

variants:
  no-adapter:
    about: there is no exporter, so Prometheus has no metrics of Redis
    compose: compose.no-adapter.yaml
  redis-only:
    about: the only alert is the one for a Redis that does not respond
    files: {rules.yml: rules-redis-only.yml}

outcome:
  figures:
    - name: scrapes that work
      value: "stat:up{job=redis}"
      unit: targets
      bad_if: "== 0"
      bad: "no metrics of Redis for {time}"
      good: Prometheus gets metrics

views:
  - name: signals
    title: shop requests, up metrics and alerts
    widget: lanes
    window: 30s
    # Asks Prometheus and not the adapter, so it costs Redis no command.
    command:
      node: prometheus
      every: 1s
      run:
        - bash
        - -c
        - |
          exec 3<>/dev/tcp/127.0.0.1/9090
          printf 'GET /federate?match[]=up&match[]=redis_up&match[]=ALERTS HTTP/1.0\r\n\r\n' >&3
          sed '1,/^\r$/d' <&3
    series:
      - {value: "succeeded{workload=shop} > 0", row: shop, part: works}
      - {value: "failures{workload=shop} > 0", row: shop, part: gets errors}
      - {value: "stat:up{job=redis} == 1", row: up, part: "1"}
      - {value: "stat:up{job=redis} == 0", row: up, part: "0"}
      - {value: "stat:redis_up == 1", row: redis_up, part: "1"}
      - {value: "stat:redis_up == 0", row: redis_up, part: "0"}
      - {value: "stat:ALERTS{alertstate=firing}", row: alert, part: "{alertname}"}
      - {value: "stat:up{job=redis} >= 0", row: alert, part: none}
    tones: {works: good, gets errors: bad, "1": good, "0": bad, none: idle, RedisDown: bad, NothingIsKnown: warn}
    note: "up: the adapter responds; redis_up: Redis responds"

tools:
  promtool: {node: prometheus}

lesson:
  - show: One figure in two formats
    # Wait until Prometheus has scraped both jobs.
    needs:
      - run:
          node: prometheus
          run: [sh, -c, &poll 'until promtool query instant http://localhost:9090 "$0" | grep -q "=>"; do sleep 0.5; done', "count(up) == 2 and on() redis_up == 1"]
          timeout: 40s
    claims:
      - {text: Redis and the adapter report the metric in their own formats, prints: '(?s)keyspace_hits:\d+.*redis_keyspace_hits_total \d+'}
      - {text: the scrape of the adapter succeeds, prints: '(?m)^up\{.*job="redis"\} => 1 '}
      - {text: the scrape without an adapter fails, prints: 'job="without-adapter"\} => 0 '}
  - exercise: who-is-down
    question: Redis freezes, but its adapter does not. What do up and redis_up show?
    answered_by: Freeze Redis
  - show: Freeze Redis
    code: An exporter next to Redis
    view: signals
    window: 2s
    claims:
      - {text: Prometheus still reaches the adapter, prints: '(?m)^up\{.*\} => 1 '}
      - {text: the adapter reports that Redis is down, prints: '(?m)^redis_up\{.*\} => 0 '}
      - {text: the alert RedisDown fires, prints: 'alertname="RedisDown", alertstate="firing"'}
      - {text: shop requests that fail now that Redis runs again, expect: "errors{workload=shop} < 2%"}
    moment:
      when: ["stat:up{job=redis} == 1", "stat:redis_up == 0", "stat:ALERTS{alertstate=firing} > 0"]
      window: 2s
      mark: redis_up
      main: true
      text: The adapter still responds, so up stays 1. It reports that Redis does not, and the alert fires.
  - show: Rates in PromQL
    # A rate needs several scrapes.
    needs:
      - run: {node: prometheus, run: [sh, -c, *poll, "count_over_time(redis_keyspace_hits_total[10s]) >= 5"], timeout: 40s}
    claims:
      - {text: Prometheus calculates the hits per second, prints: 'job="redis"\} => [1-9]'}
      - {text: it calculates the rate of each command, prints: '(?s)(cmd="[gs]et"\} => [1-9].*){2}'}
  - exercise: hit-ratio
    needs_terminal: true
    question: What share of the shop's reads find their key in Redis?
    quantity: cache hit rate
    conclusion: Prometheus computes the hit rate from two counters that the adapter exports.
  - exercise: price-of-watching
    needs_terminal: true
    question: How many commands does Redis execute besides those of the shop?
    quantity: other commands that Redis executes
    conclusion: "Monitoring adds load: each scrape makes the adapter query Redis."
  # Not earlier: its solution and its checks send commands to Redis, which the last question would count.
  - exercise: count-the-orders
  - show: Kill the adapter
    experiment: frozen-redis
    conclusion: Without its adapter, Prometheus knows nothing about Redis, so it cannot report an outage.
    code: Alerting on missing data
    view: signals
    window: 2s
    claims:
      - {text: the alert NothingIsKnown fires, prints: 'alertname="NothingIsKnown", alertstate="firing"'}
      - {text: the scrape fails, prints: '(?m)^up\{.*\} => 0 '}
      - {text: redis_up does not exist, prints: '(?m)^\{\} => 1 '}
      - {text: shop requests that fail, expect: "errors{workload=shop} < 1%"}
    moment:
      when:
        - "stat:up{job=redis} == 0"
        - "stat:ALERTS{alertstate=firing} > 0"
        - "succeeded{workload=shop} > 0"
        - "failures{workload=shop} == 0"
      window: 2s
      mark: alert
      text: The shop works, but Prometheus cannot reach the adapter, so it knows nothing about Redis.

answers: answers.yaml
exercises:
  - id: who-is-down
    title: Redis freezes
    text: |
      Redis freezes: its port is open, but it does not respond. The metric `up` says whether Prometheus could scrape the adapter, and `redis_up`
      whether the adapter could query Redis. The adapter waits 500 ms for Redis, and Prometheus waits a second for the adapter. What does Prometheus
      show a few seconds later?
    predict:
      choices:
        - {key: a, text: '`up{job="redis"}` is 0, and `redis_up` is 0'}
        - {key: b, text: '`up{job="redis"}` is 1, and `redis_up` is 0'}
        - {key: c, text: '`up{job="redis"}` is 0, and `redis_up` keeps its last value, 1'}
        - {key: d, text: '`up{job="redis"}` is 1, and `redis_up` is 1, because the port is open'}
    hints:
      - text: "`up` comes from Prometheus: did the last scrape succeed? `redis_up` comes from the adapter: did Redis respond? Compare their timeouts."
      - text: The adapter waits 500 ms for Redis, and Prometheus waits one second for the adapter.
        cost: 1

  - id: hit-ratio
    title: The cache hit rate
    points: 2
    text: |
      The shop has 2,000 products, and its cache has room for only some of them. The *hit rate* is the share of reads that find their key. What was
      it over the last 30 seconds, in percent?

      Ask
      Prometheus: besides `redis_keyspace_hits_total`, there is `redis_keyspace_misses_total`. Type your query here, like this:

          ddsctl lab exec prometheus promtool query instant http://localhost:9090 'rate(redis_keyspace_hits_total[30s])'
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          settle: 100ms
          command:
            node: prometheus
            run: [promtool, query, instant, "http://localhost:9090", '100 * rate(redis_keyspace_hits_total[30s]) / (rate(redis_keyspace_hits_total[30s]) + rate(redis_keyspace_misses_total[30s]))']
            match: '=> ([0-9.]+) @'
        # The ratio still rises in the lab's first minutes.
        tolerance: {absolute: 10}
    hints:
      - text: Every read is a hit or a miss. Divide the hits per second by the sum of both rates.
      - text: "There is already a rule for this: `ddsctl lab exec prometheus promtool query instant http://localhost:9090 shop:hit_ratio`"
        cost: 1

  - id: price-of-watching
    title: The cost of monitoring
    points: 3
    needs: [hit-ratio]
    text: |
      The shop sends `GET` and `SET`, and the orders use `RPUSH`, `LPOP` and `LTRIM`. How many *other* commands does Redis execute per second?

      Ask Prometheus
      for the last ten seconds. The counter `redis_commands_total` has the name of the command in its label `cmd`, in lower case.
    predict:
      number:
        unit: "/s"
        min: 0
        max: 10000
        measure:
          settle: 100ms
          command:
            node: prometheus
            run: [promtool, query, instant, "http://localhost:9090", 'sum(rate(redis_commands_total{cmd!~"get|set|rpush|lpop|ltrim"}[10s]))']
            match: '=> ([0-9.]+) @'
        tolerance: {absolute: 2, relative: 0.25}
    hints:
      - text: "`sum by (cmd) (rate(redis_commands_total[10s]))` lists all commands."
      - text: In PromQL, `{cmd!~"get|set"}` matches everything except these two.
        cost: 1

  - id: count-the-orders
    title: Add your own metric
    points: 3
    needs: [who-is-down]
    text: |
      Orders wait in the list `orders`, and if nothing takes them out, the list grows. Neither `INFO` nor the adapter reports its length. Make a copy of the lab
      (`ddsctl lab init prometheus-adapter ./my-prometheus-adapter`). Change the *adapter* so that it exports the length of this key, and Prometheus has it as
      `redis_key_size{key="orders"}`. Its options are in `compose.yaml`, and `ddsctl lab exec exporter prometheus-redis-exporter -help` explains them.
      Redis and Prometheus need no change. Apply the change (`ddsctl lab apply ./my-prometheus-adapter`).
    edit:
      files: [compose.yaml]
      settings: [services.exporter.command, services.exporter.environment, services.exporter.configs, configs]
      all: true
      checks:
        - text: the adapter reports the current length of the list
          command:
            node: redis
            run:
              - bash
              - -c
              # A few orders are added for a moment, so that the length is one that nobody could know before.
              - |
                extra=$((10 + RANDOM % 20))
                redis-cli rpush orders $(seq $extra) >/dev/null
                exec 3<>/dev/tcp/127.0.0.1/9121
                printf 'GET /metrics HTTP/1.0\r\n\r\n' >&3
                size=$(grep -m 1 -oP '^redis_key_size\{.*key="orders".*\} \K\d+' <&3)
                length=$(redis-cli llen orders)
                redis-cli lpop orders $extra >/dev/null
                echo "the list has $length orders, and the adapter reports ${size:-nothing}"
                [ "$size" ] && ((size - length < 4 && length - size < 4))
          within: 3s
        - text: Prometheus has the length of the list
          figure: length of the list in Prometheus
          command:
            node: prometheus
            run: [promtool, query, instant, "http://localhost:9090", 'redis_key_size{job="redis",key="orders"}']
            match: '=> ([0-9.]+) @'
            number: {min: 1}
          within: 10s
          weight: 2
        - text: the same adapter also reports that Redis is up
          command:
            node: prometheus
            run: [promtool, query, instant, "http://localhost:9090", 'redis_up and on() redis_key_size{key="orders"}']
            match: '=> (1) @'
          within: 3s
    hints:
      - text: The adapter has an option for single keys. Its name starts with `-check`.
      - text: Add `-check-single-keys, db0=orders` to its `command` in `compose.yaml`, then run `ddsctl lab apply ./my-prometheus-adapter`.
        cost: 2

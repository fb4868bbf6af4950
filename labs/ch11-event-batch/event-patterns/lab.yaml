version: 1
title: Stream processing patterns
chapter: 11
pattern: event processing patterns
section: Patterns of Event-Driven Processing
terms: [stream processing, Kafka, topic, offset, consumer lag, transaction, exactly-once processing]
summary: Events flow through a copier, filter, splitter, merger and sharder. Kafka topics connect these stages. You kill one, slow it down and lose a broker, and count the events that arrive.

services:
  kafka-1: &broker {kind: kafka, role: broker, stats: {port: 9092}}
  kafka-2: *broker
  kafka-3: *broker
  topics: {kind: kafka-topics, stats: {off: true}}
  visits:
    kind: producer
    role: publisher
    stats: {reader: prometheus, port: 8080}
    ready:
      - http: {port: 8080, path: /status, body: '"acked":[1-9]'}
  copier: &stage
    kind: stage
    role: copier
    stats: {reader: prometheus, port: 8080}
    ready:
      - http: {port: 8080, path: /status, body: '"partitions":[1-9]'}
  filter: {<<: *stage, role: filter}
  splitter: {<<: *stage, role: splitter}
  merger: {<<: *stage, role: merger}
  sharder: {<<: *stage, role: sharder}

links:
  - {from: host, to: visits, port: 8080, label: you}
  - {from: host, to: splitter, port: 8080, label: you}
  - {from: client, to: kafka-1, port: 9092, label: visits}
  - {from: client, to: kafka-2, port: 9092, label: visits}
  - {from: client, to: kafka-3, port: 9092, label: visits}
  - {from: visits, to: kafka-1, port: 9092, label: visits}
  - {from: visits, to: kafka-2, port: 9092, label: visits}
  - {from: visits, to: kafka-3, port: 9092, label: visits}
  - {from: copier, to: kafka-1, port: 9092}
  - {from: copier, to: kafka-2, port: 9092}
  - {from: copier, to: kafka-3, port: 9092}
  - {from: filter, to: kafka-1, port: 9092}
  - {from: filter, to: kafka-2, port: 9092}
  - {from: filter, to: kafka-3, port: 9092}
  - {from: splitter, to: kafka-1, port: 9092}
  - {from: splitter, to: kafka-2, port: 9092}
  - {from: splitter, to: kafka-3, port: 9092}
  - {from: merger, to: kafka-1, port: 9092}
  - {from: merger, to: kafka-2, port: 9092}
  - {from: merger, to: kafka-3, port: 9092}
  - {from: sharder, to: kafka-1, port: 9092}
  - {from: sharder, to: kafka-2, port: 9092}
  - {from: sharder, to: kafka-3, port: 9092}
  - {from: kafka-1, to: kafka-2, port: 9092, label: replication}
  - {from: kafka-2, to: kafka-3, port: 9092, label: replication}
  - {from: kafka-3, to: kafka-1, port: 9092, label: replication}

workloads:
  # Other writers to the same topic. Their events pass through the pipeline, but are not counted.
  - name: visitors
    target: kafka://kafka-1:9092/visits
    arrival: {process: poisson, rate: 10}
    connections: 16
    timeout: 5s
    keys: {count: 300, prefix: "us-"}
    mix: [{operation: produce, acks: all}]

urls:
  - {service: visits, port: 8080, scheme: http, path: /status, label: the events that it has sent}
  - {service: splitter, port: 8080, scheme: http, path: /status, label: its status}

experiments:
  - name: decoupling
    label: lose a middle stage
    about: the splitter dies, and visits keep arriving at the first stage
    condition: The splitter stays dead for longer than any caller waits.
    needs:
      - until: errors{workload=visitors} < 1% for 3s
        within: 2m # new brokers are slow at first
    steps:
      - inject: [kill, splitter]
    window: 8s
    figure: rejected visits
    value: failed{workload=visitors}
    price_in_words: Topics need brokers, and the events wait until the stage is back.
    designs:
      - {label: call the next stage, variant: direct}
      - label: retry the call
        variant: retrying
        should: not-help
        why: A caller can only retry while its own caller waits, and the outage lasts longer.
      - label: connect with topics
        should: help
        why: A topic accepts events whether or not the next stage reads them.
  - name: dead-stage
    label: kill the splitter
    about: the stages before it keep working, and Kafka buffers their output
    condition: Both designs use topics. One splitter dies, and nothing replaces it.
    view: trend
    needs:
      - until: max(stat:lag:people{node=kafka-1}) < 150
        within: 2m # new brokers are slow at first
    steps:
      - inject: [kill, splitter]
    lasts: true
    window: 15s
    figure: events that are held up
    value: last(stat:lag:people{node=kafka-1})
    noise: 150 # a healthy stage commits only once per second
    price_in_words: Four containers do the work of one, and the shards do not keep the order of all events.
    designs:
      - label: one splitter
      - label: shard over three
        variant: sharded
        should: help
        why: A sharder divides the events among three splitters, so only the dead one's third waits in its topic.

try:
  - label: slow the splitter
    run: curl -s -X POST 'http://127.0.0.1:21112/work?each=250ms'
    about: each event takes 250 ms; watch where the lag builds up
    undo: curl -s -X POST 'http://127.0.0.1:21112/work?each=0s'
  - label: audit two topics
    run: ddsctl lab exec visits /ddsctl node events audit archive 'people=^(eu|us|asia)-'
    about: count missing and duplicate events after the copier and the filter
  - label: kill a broker
    run: ddsctl fault inject kill kafka-2
    about: every topic has a replication factor of 3

items:
  title: visits
  from: [visits, copier, filter, divider, splitter, splitter-b, splitter-c, merger, sharder]
  note: your visits, and every 41st of the others
  send:
    - label: a visit from Europe
      node: visits
      run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/send?name={name}&key=eu-{name}"]
    - label: a visit from Asia
      node: visits
      run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/send?name={name}&key=asia-{name}"]
    - label: a visit from a bot
      node: visits
      run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/send?name={name}&key=bot-{name}"]

variants:
  sharded:
    about: a second sharder divides the events among three splitters
    compose: compose.sharded.yaml
    services:
      divider: {<<: *stage, role: sharder}
      splitter-b: {<<: *stage, role: splitter}
      splitter-c: {<<: *stage, role: splitter}
  direct: &direct
    about: there are no brokers, and stand-ins for the five stages call each other over HTTP
    compose: compose.direct.yaml
    services:
      copier: &caller
        kind: tier
        role: copier
        stats: {reader: prometheus, port: 8080}
        ready:
          - http: {port: 8080, path: /healthz}
      filter: {<<: *caller, role: filter}
      splitter: {<<: *caller, role: splitter}
      merger: {<<: *caller, role: merger}
      sharder: {<<: *caller, role: sharder}
    workloads:
      - name: visitors
        target: http://copier:8080/visits
        arrival: {process: poisson, rate: 10}
        connections: 16
        timeout: 5s
        keys: {count: 300, prefix: "us-"}
        mix: [{operation: request, method: POST, body: "{key}"}]
  retrying:
    <<: *direct
    about: like direct, but the filter calls the splitter up to three times
    files: {direct/filter.yaml: direct/filter-retrying.yaml}

outcome:
  figures:
    - name: unread events
      value: stat:lag:*
      unit: events
      highest: true
      bad_if: "> 300"
      bad: "{value} events wait in Kafka"
      good: the stages keep up

views:
  - name: backlog
    title: consumer lag by stage
    widget: levels
    unit: events
    series: &backlog
      - {value: "stat:partition_lag{group=copier}", row: copier}
      - {value: "stat:partition_lag{group=filter}", row: filter}
      - {value: "stat:partition_lag{group=splitter}", row: splitter}
      - {value: "stat:partition_lag{group=merger}", row: merger}
      - {value: "stat:partition_lag{group=sharder}", row: sharder}
  - name: trend
    title: consumer lag over time
    widget: levels
    draw: history
    window: 30s
    unit: events
    series: *backlog
  - name: flow
    title: output by stage
    widget: levels
    unit: /s
    window: 5s
    series:
      - {value: "stat:stage_out_total_per_second{node=copier}", row: copier, part: forwarded}
      - {value: "stat:stage_out_total_per_second{node=filter}", row: filter, part: forwarded}
      - {value: "stat:stage_out_total_per_second{node=splitter}", row: splitter, part: forwarded}
      - {value: "stat:stage_out_total_per_second{node=merger}", row: merger, part: forwarded}
      - {value: "stat:stage_out_total_per_second{node=sharder}", row: sharder, part: forwarded}
      - {value: "stat:stage_dropped_total_per_second", row: "{node}", part: dropped}
    tones: {forwarded: good, dropped: idle}

lesson:
  - show: Five stages
    claims:
      - {text: events per second that the copier reads, expect: "avg(stat:stage_in_total_per_second{node=copier}) > 30", and: "avg(stat:stage_in_total_per_second{node=copier}) < 70"}
  - exercise: never-arrives
    question: A filter passes three of four kinds of visits. How many reach no shard?
    quantity: visits that reach no shard
    conclusion: The filter drops the bots' visits, and all other stages pass their events on.
    code: Copier, merger and filter
    view: flow
  - show: Change a stage
    code: The sharder
    view: flow
    nodes: [filter]
    window: 1s
    quantity: where two visits end
    readings:
      - {label: anna, match: 'anna: (finished: all to shard-\d)'}
      - {label: crawler, match: 'crawler: (dropped: from work)'}
    claims:
      - {text: the visit from Europe reaches a shard, prints: 'anna: finished'}
      - {text: the filter drops the bot's visit, prints: 'crawler: dropped'}
    conclusion: At each stage, one function of patterns.py decides where an event goes next.
  - exercise: who-waits
    question: The splitter, in the middle of the pipeline, dies. What do the stages before it do?
    answered_by: A dead stage
  - show: A dead stage
    experiment: decoupling
    conclusion: The upstream stages keep working at full speed, and Kafka buffers their output for the splitter.
    view: trend
    nodes: [filter, splitter, merger]
    claims:
      - {text: events per second that the filter reads, expect: "avg(stat:stage_in_total_per_second{node=filter}) > 30", and: "avg(stat:stage_in_total_per_second{node=filter}) < 70"}
      - {text: events per second that the merger reads, expect: "avg(stat:stage_in_total_per_second{node=merger}) < 1"}
    moment:
      when: ["stat:partition_lag{group=splitter} > 200", "state{node=splitter, state=down} == 1"]
      window: 1s
      mark: splitter
      main: true
      text: The splitter is dead, and its events pile up in Kafka until it is back.
  - exercise: dead-stage
    answered_by: none
  - show: The stage comes back
    code: One transaction per batch
    view: backlog
    needs:
      - inject: [kill, splitter]
      - wait: 1s
    claims:
      - {text: the archive has every visit once, prints: 'archive: [1-9]\d* expected, 0 missing \(0.0 %\), 0 duplicated, 0 unexpected; 0 without'}
      - {text: the shards have every visit of a person once, prints: 'shard-2: [1-9]\d* expected, 0 missing \(0.0 %\), 0 duplicated, 0 unexpected; 0 without'}
    moment:
      after: ["stat:partition_lag{group=splitter} > 150"]
      when: ["stat:partition_lag{group=splitter} < 100", "faults == 0"]
      window: 1s
      mark: splitter
      text: The splitter is back, and has caught up with its backlog.
  - exercise: a-topic-for-asia
    code: The splitter

answers: answers.yaml
exercises:
  - id: never-arrives
    title: Which events are dropped?
    text: |
      Equal numbers of visits have keys that start with `eu-`, `us-`, `asia-` and `bot-`. They pass through a copier, a filter that matches
      `^(eu|us|asia)-`, a splitter, a merger of all its branches, and a sharder. What percentage of these visits never reach any of the
      three shards?

      The check counts the events one by one.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            # A visit that waits in a backlog must not count as lost.
            - run: {node: visits, run: [/ddsctl, node, events, audit, --within, 60s, "shard-0,shard-1,shard-2=^(eu|us|asia)-"], timeout: 150s}
          settle: 100ms
          command:
            node: visits
            run: [/ddsctl, node, events, audit, --within, 10s, "shard-0,shard-1,shard-2"]
            timeout: 80s
            match: 'missing \((\S+) %\)'
            number: {min: 0, max: 100}
        tolerance: {absolute: 5}
    hints:
      - text: Which of the five patterns can make an event disappear?
      - text: The filter passes on events that match `^(eu|us|asia)-`. One visit in four is from a bot.
        cost: 1

  - id: who-waits
    title: A stage stops consuming
    text: |
      Each stage writes to a Kafka topic, from which the next one reads. The splitter, in the middle of the pipeline, is dead for a minute.
      Visits keep coming. What do the two stages before it do?
    predict:
      choices:
        - {key: a, text: "the filter fails, because it cannot deliver its events"}
        - {key: b, text: "the stall spreads upstream: first the filter stops, and then the copier"}
        - {key: c, text: "they slow down, so that the backlog stays small"}
        - {key: d, text: "they work at full speed, as if nothing had happened"}
    hints:
      - text: Where does the filter send its events?

  - id: dead-stage
    title: Half a batch
    text: |
      The splitter has read 60 visits and forwarded 35 of them when it is killed. Four seconds later it is restarted. A stage writes each
      batch of events, together with its input offset, in one Kafka *transaction*, which takes effect completely or not at all. It reads
      only committed events. Which of these 60 visits does the next stage, the merger, receive?
    predict:
      choices:
        - {key: a, text: "35 immediately, and all 60 when the splitter is back: 35 of them twice"}
        - {key: b, text: "35 immediately, and the other 25 when the splitter is back"}
        - {key: c, text: "none at first; all 60, each of them once, when the splitter is back"}
        - {key: d, text: "35 immediately; the other 25 are lost, because they were already read"}
    hints:
      - text: The next stage reads only committed events. Was the transaction committed?
      - text: The restarted splitter aborts the open transaction, so its offset does not advance.
        cost: 1

  - id: a-topic-for-asia
    title: A topic for Asia
    points: 3
    needs: [never-arrives]
    text: |
      Make a copy of the lab (`ddsctl lab init event-patterns ./my-event-patterns`). Give the visits from Asia their own topic, `asia`, between the
      splitter and the merger. Other people's visits go to `eu` or to `world`. No visit may get lost, so `all` and the shards must receive
      the same events as before. Start your copy with `ddsctl lab up ./my-event-patterns`.

      The check also sends visits with other numbers in their keys. It kills the splitter and counts the events.
    edit:
      files: [compose.yaml]
      settings: [services.topics.command, services.splitter.command, services.merger.command.--from]
      all: true
      checks:
        - text: the topic asia gets the visits from Asia, and no others
          steps:
            # Only visits from now on are counted.
            - run: {node: visits, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/begin"]}
            # The audits know only the hundred keys of `visits`. A later check follows these other keys, which pass through meanwhile.
            - run:
                node: kafka-1
                run:
                  - sh
                  - -ec
                  - |
                    { seq -f us-%g 0 299; for from in eu us asia; do shuf -i 0-999 -n 20 | sed "s/^/$from-/"; echo "$from-$(date +%s)"; done; } |
                      sed "s/^/check$(date +%s%N):/" | sort -u > /tmp/sent
                    awk -F : '{ print $2 "\t" $0 }' /tmp/sent |
                      kafka-console-producer --bootstrap-server kafka-1:9092 --topic visits --property parse.key=true
                timeout: 60s
          command: {node: visits, run: [/ddsctl, node, events, audit, --exact, --within, 20s, "asia=^asia-"], timeout: 60s}
        - text: eu and world get the other visits, and none from Asia
          command: {node: visits, run: [/ddsctl, node, events, audit, --exact, --within, 20s, "eu,world=^(eu|us)-"], timeout: 60s}
          within: 3s
        - text: the merger brings all three branches together
          command: {node: visits, run: [/ddsctl, node, events, audit, --exact, --within, 25s, "all=^(eu|us|asia)-"], timeout: 70s}
          within: 3s
        - text: visits with other keys take the right branch too
          command:
            node: kafka-1
            run:
              - sh
              - -ec
              - |
                # This broker has a copy of these topics, and the stages do not compress. Its files are much faster to read than a consumer.
                stored() { grep -aoh "$(head -n 1 /tmp/sent | cut -d : -f 1):[a-z]*-[0-9]*" "$@" | sort -u; }
                complain() { awk -F : -v what="$1" '{ print "the visit " $2, what; exit 1 }'; }
                stored /data/eu-[0-9]*/*.log /data/world-[0-9]*/*.log > /tmp/others
                grep :asia- /tmp/others | complain "went to eu or world"
                grep -v :asia- /tmp/sent | comm -23 - /tmp/others | complain "went neither to eu nor to world"
                stored /data/all-[0-9]*/*.log | comm -23 /tmp/sent - | complain "did not reach the topic all"
          within: 10s
        - text: no visits bypass the splitter, so the merger has nothing to read while it is dead
          figure: visits that the merger reads
          unit: /s
          steps:
            - inject: [kill, splitter]
            - wait: 4s
          expect: avg(stat:stage_in_total_per_second{node=merger}) < 5
          window: 2s
          within: 10s
        - text: every visit, except those from bots, reaches the shards exactly once, although the splitter has died
          command: {node: visits, run: [/ddsctl, node, events, audit, --exact, "shard-0,shard-1,shard-2=^(eu|us|asia)-"], timeout: 150s}
    hints:
      - text: "Three services have to know about the topic: `topics` creates it, `splitter` writes to it, and another stage has to read it."
      - text: Use `asia:1:3:2` for `topics`, `--branch "asia=^asia-"` for `splitter` (you can give it more than once), and `--from "eu,asia,world"` for `merger`.
        cost: 1

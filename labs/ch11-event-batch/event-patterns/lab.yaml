version: 1
title: Copier, filter, splitter, merger, sharder
chapter: 11
pattern: event processing patterns
summary: Five stages over Kafka topics, each with one pattern. You kill a stage, slow another one down and lose a broker, and count the events that arrive.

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
  - {from: kafka-1, to: kafka-2, port: 9092, label: copies}
  - {from: kafka-2, to: kafka-3, port: 9092, label: copies}
  - {from: kafka-3, to: kafka-1, port: 9092, label: copies}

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

try:
  - run: ddsctl lab exec visits /ddsctl node events audit archive 'people=^(eu|us|asia)-'
    about: compare two topics with the events that were acknowledged
  - run: ddsctl lab exec kafka-1 kafka-console-consumer --bootstrap-server kafka-1:9092 --topic eu --max-messages 3 --timeout-ms 20000
    about: three events from Europe
  - run: ddsctl lab show event-patterns
    about: "the guide: what to predict, do and watch, and why it happens"

exercises:
  - id: never-arrives
    title: Events that never arrive
    text: |
      The visits come in turn from Europe, the Americas, Asia, and from robots. Follow one of each through the stages in `compose.yaml`.
      What percentage of all visits never reaches any of the three shards?

      The check counts the events one by one.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          settle: 1s
          command:
            node: visits
            run: [/ddsctl, node, events, audit, --within, 15s, "shard-0,shard-1,shard-2"]
            timeout: 80s
            match: 'missing \((\S+) %\)'
            number: {min: 0, max: 100}
        tolerance: {absolute: 5}
    hints:
      - text: Which of the five patterns can make an event disappear?
      - text: The filter passes on events that match `^(eu|us|asia)-`. One visit in four is from a robot.
        cost: 1
    explanation: sealed:LRqs/QCu9iQYGH1xhXsm75zgqOlHIM50Lzy16ieTVvfhVNdg+Vkxuh4X+MtJ2WU8YjyCS09OefOmLywiOq1M5sz6jZgyq24Qr5W/F2I0UZXDgPad+KUvszszeOaeKvmzalktttaVbpB4pKzoOLDiBNXtSpC0KG13fKBwY6/gVkfpzZjyIfASEYKl5oyq/+57ifBxBcZ5NVifnaF1rWmwxyshfyvtrKqHfAsz2hXsjcVZDbUA96ScrSQ7zsePBiufgwEgvjvwqD7Bf5vaEl2UgRKSgqBY0hvU9HtFeTe1hl0jhUPL+R0rBQeKy4O53iIBHHlkackEL8coA0bCnueRugiCrqXHnqT69oYLhWEFw08QR9fGYlFmNuI25482eMGsiEJq00jVnKdz4VJiE5AeD3UCWZZoN1JhfUF2FyPHt0qOo+tY+67R0yRYRG49goj7T/lBRDN/kR8U/UUChxvuocOm7bzyNM59gP87C8/HQ6r9lVS+LElT1eK/PRIGqzbS2mHekSU9j1u8mG1d/qXm

  - id: dead-stage
    title: Half a batch
    text: |
      The splitter has read 60 visits and sent 35 of them on when it is killed. Four seconds later it is restarted. Which of these 60 visits
      does the next stage, the merger, receive?
    predict:
      choices:
        - {key: a, text: "35 immediately, and all 60 when the splitter is back: 35 of them twice"}
        - {key: b, text: "35 immediately, and the other 25 when the splitter is back"}
        - {key: c, text: "none at first; all 60, each of them once, when the splitter is back"}
        - {key: d, text: "35 immediately; the other 25 are lost, because they were already read"}
      answer: sealed:9JCEfrLCe3WrP07dUrzpQgqUf+D0vnsbz/B+xQ
    hints:
      - text: A stage writes its events and its position in one transaction. The next stage reads only committed events.
      - text: "Try it: kill the splitter a few times, and run the audit for `eu,world`."
        cost: 1
    explanation: sealed:ADizgfJLWoicfpgxNcUDUGVlHguQuV7bxgGmna7A6QU1Ep67gzq5YywjS4d8tOT8nVOFSv53D79yS4AjrwxARi7u2RTJ6IUa1RqrY46NYMoXRMZF3kSSqH8BxkuZPBMnQriqoJ2q5UlhtitFAjSyDM9zxFQX+8QumFSnQJrMcvPfG5keX+20ikjtJYG5g5SQARPy1dSHb1/bMO0s4j5Bsu1hRCVhYgYzY10jQtex6vPhpsVPjq9VnybvEDKjCFwC7iEbCX5NntkKetizxSqCkLjhp6k0Mx4BXn50IrW818PzfifLGGPH6Wan5eW35AiwG8lHOBMk3+dhowZRs6qmkcM2wPVNIM/VD/Yixs/Pfq1k6SczuBXoZgMICM1QEIveQkLjxfWmLnB2Xsh+Cs9FA9Sg7YskBySyxP65APHcE8LQwMoFgzEBSzGf3Zk9mEu9ncxaMfNTiLIfOBagzGDgGrgS4Y5xwm1iVzJ8GgW3UmxIsc7lJEBcBx+wCs/yFfNaQdzi+CGmTIAsHNQxy9pkfD5eFopjXq9TtB4wECsbtzd5Mf331n5maBJLxJaR914ln5Nw2WQlEiWFw6d5QmMBQkl/JkIGfy2ilSsDO/0yyuypb67cTzd0sCwdoPUaGyyIVXSYioyLAEIrSQl0HfIp5XX7OcHuq91IdyRR4v60

  - id: a-topic-for-asia
    title: A topic for Asia
    points: 3
    needs: [never-arrives]
    text: |
      Make a copy of the lab (`ddsctl lab init event-patterns ./my-event-patterns`). Give the visits from Asia their own topic, `asia`, between the
      splitter and the merger. No visit may get lost, so the shards must receive the same events as before. Start your copy with
      `ddsctl lab up ./my-event-patterns`.

      The check kills the splitter and counts the events.
    edit:
      files: [compose.yaml]
      all: true
      checks:
        - text: visits from Asia are in the topic asia
          command: {node: kafka-1, run: [kafka-get-offsets, --bootstrap-server, "kafka-1:9092", --topic, asia], timeout: 40s, match: 'asia:0:(\d+)', number: {min: 5}}
          within: 20s
        - text: every visit, except those from robots, reaches the shards exactly once, although the splitter dies
          steps:
            - inject: [kill, splitter]
            - wait: 2s
            - heal: true
          command: {node: visits, run: [/ddsctl, node, events, audit, --exact, "eu,asia,world=^(eu|us|asia)-", "shard-0,shard-1,shard-2=^(eu|us|asia)-"], timeout: 150s}
    hints:
      - text: "Three services have to know about the topic: `topics` creates it, `splitter` writes to it, and another stage has to read it."
      - text: Use `asia:1:3:2` for `topics`, `--branch "asia=^asia-"` for `splitter` (you can give it more than once), and `--from "eu,asia,world"` for `merger`.
        cost: 1
    explanation: sealed:zghIIzf3yIGtCNSuZpJdvFRggifMhjC12hCcOL6YjlMP1yUfjuJbxpmbl4ddQkPxIrMJGQEvIHa51e9ym5tc3jtIILZ2qf6KcPqsmlb/52Haeb6nCaGRm0+HwdPUTyKuH3BUhcLYnPTyjLEb/am+wSJ0rlVye0DGZzH/usmz8Irs6RZHRFCiWfmqNjl1OSz21HAtoYqJ6zloMK+Tij2FXzYfH5+f17SqZanVGwFsSUdgYKWpNX3u1XNHHt/K2DP2+YH61SNS45w98dhPFke8N5zqJeaM//8HrfdRU52Kr/RetgqHYk10WZwmBErjX7js5ceAQlsj4uHTv29vA6ahEG+MN+J9Z6jEikpsqnjp7fXAPWaxbajzin9PdCmEskOOASWjpkQ5hAdSckOyZuu2nSVne/T1xxZr/BkjlmBUvgRjQDpAgtZ23NDb57YFwZl3PXufjbWEG+7spHoGIxJktTojgsEwZrXPJpQNTI7HqozjTxN3HRugEZwOe+CRgXuR1kZQ9J8iKM9zyGeyhpF8AiXHC2Wzmmkf6SBd2NGo/pjTFOkoKtpjAYAq9gA+vXBAj5GNRt3LezKu2WfUxQ

version: 1
title: Sign-up as a flow of events
chapter: 11
pattern: event-driven flow
summary: A mailer loses some responses, and two readers process users' choices at different speeds. You count what goes wrong, and fix both problems with keys.

services:
  kafka-1: &broker {kind: kafka, role: broker, stats: {port: 9092}}
  kafka-2: *broker
  kafka-3: *broker
  topics: {kind: kafka-topics, stats: {off: true}}
  sign-ups: &producer
    kind: producer
    role: publisher
    stats: {reader: prometheus, port: 8080}
    ready:
      - http: {port: 8080, path: /status, body: '"acked":[1-9]'}
  choices: *producer
  mailer: &consumer
    kind: consumer
    role: subscriber
    stats: {reader: prometheus, port: 8080}
    ready:
      - http: {port: 8080, path: /status, body: '"partitions":[1-9]'}
  profiles: *consumer
  mail: &service
    kind: ledger
    role: mail
    stats: {reader: prometheus, port: 8080}
  accounts: {<<: *service, role: accounts}

links:
  - {from: host, to: sign-ups, port: 8080, label: you}
  - {from: host, to: mail, port: 8080, label: you}
  - {from: host, to: accounts, port: 8080, label: you}
  - {from: client, to: accounts, port: 8080, label: users}
  - {from: sign-ups, to: kafka-1, port: 9092, label: sign-ups}
  - {from: sign-ups, to: kafka-2, port: 9092, label: sign-ups}
  - {from: sign-ups, to: kafka-3, port: 9092, label: sign-ups}
  - {from: choices, to: kafka-1, port: 9092, label: choices}
  - {from: choices, to: kafka-2, port: 9092, label: choices}
  - {from: choices, to: kafka-3, port: 9092, label: choices}
  - {from: mailer, to: kafka-1, port: 9092}
  - {from: mailer, to: kafka-2, port: 9092}
  - {from: mailer, to: kafka-3, port: 9092}
  - {from: profiles, to: kafka-1, port: 9092}
  - {from: profiles, to: kafka-2, port: 9092}
  - {from: profiles, to: kafka-3, port: 9092}
  - {from: mailer, to: mail, port: 8080, label: letters}
  - {from: profiles, to: accounts, port: 8080, label: choices}
  - {from: kafka-1, to: kafka-2, port: 9092, label: copies}
  - {from: kafka-2, to: kafka-3, port: 9092, label: copies}
  - {from: kafka-3, to: kafka-1, port: 9092, label: copies}

workloads:
  # Users who look at their own choices.
  - name: people
    target: "http://accounts:8080/choices?about={key}&limit=1"
    arrival: {process: poisson, rate: 10}
    connections: 8
    timeout: 5s
    keys: {count: 10, prefix: "user-"}

urls:
  - {service: sign-ups, port: 8080, scheme: http, path: /status, label: the events that it has sent}
  - {service: mail, port: 8080, scheme: http, path: /counts.txt, label: letters}
  - {service: accounts, port: 8080, scheme: http, path: /counts.txt, label: choices}

try:
  - run: curl http://127.0.0.1:21122/counts.txt
    about: the number of letters, duplicates, and lost responses
  - run: ddsctl lab show signup-flow
    about: "the guide: what to predict, do and watch, and why it happens"

variants:
  careful:
    about: letters use the event's ID as their key, and all choices of a user are in one partition
    compose: compose.careful.yaml

exercises:
  - id: letters-too-many
    title: Duplicate letters
    points: 2
    text: |
      One in five responses of the service `mail` gets lost, independently of the others. The mailer repeats its request until it gets a
      response. What percentage of all letters are duplicates?

      The check counts for twenty seconds.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
            - wait: 20s
          command: {node: mail, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"duplicates_percent":([0-9.]+)', number: {min: 0, max: 100}}
        tolerance: {absolute: 8}
    hints:
      - text: If a response was lost, the letter had already been sent. The next response can get lost as well.
      - text: Each user gets 1 / (1 - 0.2) = 1.25 letters on average, and should get one.
        cost: 1
    explanation: sealed:Eeu6H8k8p2PrmUrBiKol/OcKYhAT/i+hKMMPmdfp4/vMf9x2w9eu8gE6bUibtTnNoBI6bXTm0ZXCBDh0meX5s1fnbtuZ6W1FjB4ymRlzcAolVXo8Zc1zw5Yw/9bW34SoaDqVu7eUOXn4/R6vW4emxh8wpKeXp1mLkhdKTxUju0St1y2t5fN6H8adFOKg3So93pRWNMbHVBLb3UOyHZp1Emb35u+hxvIcRH/gX1bihogYoqo6XfN5qI3im6XxVhx54AJNUQ7IWvMlCSQHwetbl3TlaE776mfwj0KuKJL9+LOYmpUvMVKDa5ZPGGLt2qhMfVaN24r/w7n79TZl/8rxSCU/3Gzx5MpsBtW437y8FmXXSodgk/pGmPOBcgEzjLUIdXvbN6evIsvipZb7EmlAjUdu43gdRK3G7M7mPVgCw8Yw/p/Fn//K8jeDXjVjGZMXJGqV30rZq9MhMLvycErgU40ebsn56PNesXgyB8uLag6vdE9OvGn3YVvuyBR9Xg12+v+y6Y+dlQi/GtDeErsEw2MqDP7pTDD1aMNTo2+RE3o

  - id: held-up
    title: A paused reader
    text: |
      User 7 chooses *no newsletter*, and a second later changes it to *weekly*. The first event goes to `profiles-1`, which is paused for
      three seconds. The second one goes to `profiles-2`, which keeps running. What is stored in `accounts` five seconds later?
    predict:
      choices:
        - {key: a, text: "weekly: the brokers deliver events in the order in which they arrived"}
        - {key: b, text: "no newsletter: it was written last, and stays until user 7 chooses again"}
        - {key: c, text: "first no newsletter, and then weekly"}
        - {key: d, text: "nothing: the two choices contradict each other"}
      answer: sealed:PBecc2HgtslR76THnFHL0WRNtsFRgWy6jp96oA
    hints:
      - text: Within which part of a topic do the brokers keep the order?
      - text: "Try it: `ddsctl fault inject pause profiles-1 --for 3s`. Then look at `back` in the output of `curl http://127.0.0.1:21123/counts.txt`."
        cost: 1
    explanation: sealed:6VNsIzBylkGMQh5tRzNW2y+92f9YfL8O22g15v4T9ScKqjf894kmNy+BS7mSy6rmtMX14ZO111Kr9MbPCFZAEILcnJKRoS7WMTqgUHS4Iy42FVMMZ+I8Fmu+DNQmjAhwYDFr8cfnmfVpqRemQQ+Kbi7tUnFtnpJ4ocAqYihLTNLzq7HZk1m1YVTulzj6+3g6pr82q6lZB3QbFzVYA/ZWADTif5ciWS4Mno5a9SctkIG2BEoAsalrvFSDAUgI5AIau/YV648evVtQyz/ikRQ4ZOzuG522wNVeEv6+PpsZ+Yy114/lUuHWXkcwgXns6RT/jEECdEAz232gi9CxBDZIp6ZppWFkBg4j0iIiAYDGEvqPFC9ASKQ9EY2YBCGeg9tBNnJEqAHXk8ysWfZp9uOK7cJ41bU

  - id: once-each
    title: One letter per user
    points: 3
    needs: [letters-too-many]
    text: |
      Make a copy of the lab (`ddsctl lab init signup-flow ./my-signup-flow`). Change it so that every user gets exactly one letter, although
      responses still get lost. The service `mail` supports the header `Idempotency-Key`. `ddsctl node kafka consumer --help` lists the
      options of the mailer. Start your copy with `ddsctl lab up ./my-signup-flow`.
    edit:
      files: [compose.yaml]
      all: true
      checks:
        - text: responses get lost, the mailer repeats its requests, and no letter is sent twice
          steps:
            - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
            - wait: 8s
          command: {node: mail, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"duplicates":0,"replayed":([0-9]+)', number: {min: 3}}
    hints:
      - text: The mail service has to recognise a repeated request. What do both requests have in common?
      - text: Add `--idempotency-key` to the mailer's command.
        cost: 1
    explanation: sealed:qOGF88B83x1LFqpjaRiov+91HmAXzxfX5xEpd10cEzAAMU1jZYnY3TpeIPUQmX6TlWhEBiqQEYGxpjGH4mFs3pvnMZblp2mUqD7Rxy96LhZdq7Nj3MmpDgNikaUCE27ASxva1MeGDAF1G4GGPLuSpxKAAjJa8gc75psEwsMk9ewrfXjnwrIxuRp0TYslERQBbIiyKaItxBjCe7DuLAioOymUrhDbsZFU+kt9aLRSDZHh594WIg9hJ+umKJgMYgdbWL+LeJNcMbC/3UhG8uHELBrelE6oqYKW3dCoicenqVhclAPlMKrXe0WP3kDWR40VSELx8MBpIhPp5bczgCv/P/+wzZTaqVKdDLacXgpTSpD7jckdx6j6yC2Ab7T9RSZVw+ugpD73Poafk2M/LC0UkmbOtZ+xH37c/MQTrFtI5N7oI7x79UHetBydX0aHtAVk3wYSMP7Q204o6ovwbGirLD+STRC7mnFyTwM

  - id: in-order
    title: Keep the latest choice
    points: 3
    needs: [held-up]
    text: |
      Change your copy so that an older choice never overwrites a newer one, even if one of the two `profiles` is paused. The check pauses
      one of them for three seconds.
    edit:
      files: [compose.yaml]
      all: true
      checks:
        - text: with one reader paused, no older choice overwrites a newer one
          steps:
            - wait: 3s
            - run: {node: accounts, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
            - wait: 1s
            - inject: [pause, profiles-1]
            - wait: 3s
            - heal: true
            - wait: 4s
          command: {node: accounts, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"records":([0-9]+),.*"back":0,', number: {min: 60}}
    hints:
      - text: Kafka keeps the order within a partition. What decides which partition an event goes to?
      - text: "`choices` does not tell the brokers the key of its events, because of the option `--unkeyed`."
        cost: 1
    explanation: sealed:hjXzp14oq2mDzFWciOCvwCVtiA2uiqC3xjr3G1AK6ZES5DbijWAuPQC1gXxnDA6KguqCuOGKRw7Kbc6krzJLZqA+e6F77lHbWHlxVYJqxQ90SkBTXPnSj2TzXgT0jH6y3u5OsC/uHsqMUoDEtDRee2AKPjG106fSLuv6KaSNn518c8wtUCwxx9+LKZFFXz+n6U1oJupMORZJhopQcrvHkjwFeHCBUpzgOYJuTxA4b0mJXEkUno75mOMb6cYWDB1Zoak0S6o1Wyf0qQJvuZIRPDzh2M83lAvSWbm2iUG0EbUPDTTB+P6r+3BgR0NyXX5sGLxiLvk0D6SMAZY5YUABkV4moVxKMSBMaXHfeU+NdpSv2n84fAr36h5tas5XWMFtu0zO2xNRNyNumy/HC7sfYETyfFKTUNwaeEDpruWGbFdRVLBwCMi5+OMFxQf/ARUqZZkpYj3ztBKkJkbv/46lPInrMQdVdx3FeLIej35LPdOwxIZFDJ1t2KvynH0RTaFHFZx64/rzCK1ku8SocnGFVy8lZiV6kejS9YlulSaVMgWiIvyxWOSIZ8WjF/M2DjZQ8vpynLpG5rI7Jm4qjh2tjefiCjxQgFnG2xhGJV4CWCZAz0CIWMiUJHzfnzuLzDSNRjpRNti8OliOGkhPbI3A

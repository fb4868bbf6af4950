version: 1
title: Idempotence and message order in a sign-up flow
chapter: 11
pattern: event-driven flow
section: "Hands On: Building an Event-Driven Flow for New User Sign-Up"
terms: [event-driven architecture, Kafka, at-least-once delivery, idempotence, idempotency key, order of messages, partition key, last write wins]
summary: An event-driven sign-up flow duplicates emails and reorders updates. You count both problems, and fix them with an idempotency key and a partition key.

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
  - {from: mailer, to: kafka-1, port: 9092, pull: true}
  - {from: mailer, to: kafka-2, port: 9092, pull: true}
  - {from: mailer, to: kafka-3, port: 9092, pull: true}
  - {from: profiles, to: kafka-1, port: 9092, pull: true}
  - {from: profiles, to: kafka-2, port: 9092, pull: true}
  - {from: profiles, to: kafka-3, port: 9092, pull: true}
  - {from: mailer, to: mail, port: 8080, label: emails}
  - {from: profiles, to: accounts, port: 8080, label: choices}
  - {from: kafka-1, to: kafka-2, port: 9092, label: replication}
  - {from: kafka-2, to: kafka-3, port: 9092, label: replication}
  - {from: kafka-3, to: kafka-1, port: 9092, label: replication}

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
  - {service: mail, port: 8080, scheme: http, path: /counts.txt, label: emails}
  - {service: accounts, port: 8080, scheme: http, path: /counts.txt, label: choices}

try:
  - label: pause a consumer
    run: ddsctl fault inject pause profiles-1 --for 3s
    about: it falls behind the other one, and then catches up
    compare: {figure: stale overwrites, value: "stat:ledger_stale_records_total_per_second{node=accounts}", unit: /s}
  - label: add both keys
    variant: careful
  - label: reset the counts
    run: curl -fsS -X POST http://127.0.0.1:21122/forget http://127.0.0.1:21123/forget > /dev/null && echo the counts start at 0 again
    about: forget the duplicates and stale overwrites so far
  - label: count duplicate emails
    run: curl -s http://127.0.0.1:21122/counts.txt | grep -E '^(records|duplicates|replayed|lost) '
    about: emails, duplicates, deduplicated retries and lost responses

variants:
  careful:
    about: emails have an idempotency key, and choices are partitioned by user
    compose: compose.careful.yaml

views:
  - name: choices
    title: consumer lag and stale overwrites
    widget: levels
    draw: history
    window: 30s
    unit: choices
    series:
      - {value: "stat:consumer_records_total_per_second{node=profiles}", row: "{node} reads", part: read, unit: /s}
      - {value: "stat:lag:choices{node=kafka-1}", row: consumer lag, part: waiting}
      - {value: "stat:ledger_back{node=accounts}", row: stale overwrites, part: overwritten, unit: times}
    tones: {read: good, waiting: warn, overwritten: bad}
  - name: letters
    title: emails and retries
    widget: levels
    of: 3 # the scale follows the counts, which the guide resets
    series:
      - {value: "stat:ledger_distinct{node=mail}", row: emails sent, part: original}
      - {value: "stat:ledger_duplicates{node=mail}", row: emails sent, part: duplicate}
      - {value: "stat:ledger_lost{node=mail}", row: lost at random, part: responses}
      - {value: "stat:ledger_duplicates{node=mail}", row: retries, part: sent again}
      - {value: "stat:ledger_replayed{node=mail}", row: retries, part: deduplicated}
    tones: {original: good, deduplicated: good, responses: warn, "*": bad}
  - name: duplicates
    title: lost responses and duplicate emails
    widget: shares
    series:
      - {value: "stat:ledger_distinct{node=mail}", row: responses, part: arrive}
      - {value: "stat:ledger_lost{node=mail}", row: responses, part: lost}
      - {value: "stat:ledger_distinct{node=mail}", row: emails, part: original}
      - {value: "stat:ledger_duplicates{node=mail}", row: emails, part: duplicate}
    tones: {arrive: cyan, lost: warn, original: good, duplicate: bad}
    note: assumes that one response per user has arrived

lesson:
  - show: Two streams
    claims:
      - {text: choices that reach accounts, expect: "rate{from=profiles,to=accounts} > 20/s", and: "rate{from=profiles,to=accounts} < 40/s"}
  - exercise: letters-too-many
    quantity: emails that are duplicates
    baseline: lost responses
    given: 20
    view: duplicates
    nodes: [mailer, mail]
    moment:
      when: ["stat:ledger_duplicates{node=mail} > 30", "stat:ledger_lost{node=mail} > 30"]
      mark: emails
      main: true
      text: The mail service loses responses, so the mailer retries, and users get duplicate emails.
  - show: Count the letters
    nodes: [sign-ups, mailer, mail]
    needs:
      # Only sign-ups from now on are counted, because the exercises make mail forget its letters.
      - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, "http://sign-ups:8080/begin"]}
      - wait: 2s
    claims:
      - {text: every user has an email, prints: 'sign-ups: [1-9]\d* acknowledged, 0 lost'}
      - {text: some users have more than one, prints: ' [1-9]\d* read more than once'}
  - show: One lost response
    view: letters
    nodes: [mailer, mail]
    claims:
      - {text: one lost response has caused one extra email, match: '(?m)^duplicates +1\s+replayed +0\s'}
    moment:
      when: ["stat:ledger_duplicates{node=mail} == 1"]
      window: 2s
      mark: emails sent
      text: One response was lost, and one user has received a second email.
  - exercise: held-up
  - show: Pause a reader
    view: choices
    nodes: [choices, profiles, accounts]
    needs:
      - run: {node: accounts, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
    window: 2s
    claims:
      - {text: choices that have overwritten a newer one, expect: "last(stat:ledger_back{node=accounts}) >= 15"}
      - {text: requests to accounts that fail, expect: "errors{from=profiles,to=accounts} < 1%"}
    moment:
      when: ["stat:ledger_back{node=accounts} > 10", "faults == 0"]
      window: 1s
      mark: stale overwrites
      text: The paused consumer has caught up, and its old choices have overwritten newer ones.
  - show: The same loss, with an idempotency key
    code: Deduplicating requests
    view: letters
    nodes: [mailer, mail]
    variant: careful
    claims:
      - {text: "one request was retried, but no email was sent twice", match: '(?m)^duplicates +0\s+replayed +1\s'}
    moment:
      when: ["stat:ledger_replayed{node=mail} == 1", "stat:ledger_duplicates{node=mail} == 0"]
      window: 2s
      mark: retries
      text: The mail service has recognized the retry by its key, and sent no duplicate.
  - exercise: once-each
    code: Sending an idempotency key
    view: duplicates
    nodes: [mailer, mail]
    moment:
      when: ["stat:ledger_replayed{node=mail} > 20", "stat:ledger_duplicates{node=mail} == 0", "stat:ledger_lost{node=mail} > 20"]
      mark: emails
      text: Responses are still lost, but the retries are recognized, and nobody gets a duplicate.
      cure: {of: letters-too-many, figure: duplicate emails, value: "stat:ledger_duplicates{node=mail}", unit: emails}
  - exercise: in-order
    code: Choosing a partition
    view: choices
    nodes: [choices, profiles, accounts]
    moment:
      after: ["faults > 0"]
      when: ["faults == 0", "stat:ledger_back{node=accounts} == 0", "stat:consumer_records_total_per_second{node=profiles} > 20"]
      text: The paused consumer is back, and no old choice has overwritten a newer one.
      cure: {of: Pause a reader, figure: overwritten choices, value: "stat:ledger_back{node=accounts}"}

answers: answers.yaml
exercises:
  - id: letters-too-many
    title: Duplicate emails
    points: 2
    text: |
      The mail service sends an email for every request, but one in five of its responses is lost at random. The mailer retries until it
      gets a response. What percentage of all emails are duplicates?

      The check counts for ten seconds.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
            - wait: 9s
          settle: 1s
          command: {node: mail, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"duplicates_percent":([0-9.]+)', number: {min: 0, max: 100}}
        tolerance: {absolute: 4.9}
    hints:
      - text: If a response was lost, the email had already been sent. The next response can get lost as well.
      - text: Each user gets 1 / (1 - 0.2) = 1.25 emails on average, and should get one.
        cost: 1

  - id: held-up
    title: A paused consumer
    text: |
      User 7 chooses *no newsletter*, and a second later changes it to *weekly*. Kafka accepts both events, in this order. They have no key,
      so they can land in any of four partitions. Just then, one of the two consumers is paused for three seconds. No event is lost, and the
      last write wins. What is stored in `accounts` five seconds later?
    predict:
      choices:
        - {key: a, text: "always weekly: the brokers deliver events in the order in which they arrived"}
        - {key: b, text: "perhaps no newsletter, and it stays until user 7 chooses again"}
        - {key: c, text: "perhaps no newsletter, but it turns into weekly when the consumer catches up"}
        - {key: d, text: "nothing: the two choices contradict each other"}
    hints:
      - text: Within which part of a topic do the brokers keep the order?
      - text: Suppose that the first event goes to the paused consumer, and the second to the other one. Which of them writes to `accounts` last?
        cost: 1

  - id: once-each
    title: One email per user
    points: 3
    needs: [letters-too-many]
    text: |
      Make a copy of the lab (`ddsctl lab init signup-flow ./my-signup-flow`). Change it so that every user gets exactly one email, although
      responses get lost as before. You cannot change the external service `mail`, but it supports the header `Idempotency-Key`.
      `ddsctl node kafka consumer --help` lists the mailer's options. Start your copy with `ddsctl lab up ./my-signup-flow`.
    edit:
      files: [compose.yaml]
      settings: [services.mailer.command.--idempotency-key]
      all: true
      checks:
        - text: responses of mail still get lost
          steps:
            - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
            - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, "http://sign-ups:8080/begin"]}
            - wait: 4s
          command: {node: mail, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"lost":([0-9]+)', number: {min: 3}}
        - text: every new user gets a letter
          command: &audit
            node: mail
            run: [/ddsctl, node, kafka, audit, --within, 40s, --producer, "http://sign-ups:8080", --ledger, "http://mail:8080/letters"]
            timeout: 70s
            match: ' [1-9]\d* acknowledged, (\d+) lost'
            number: {max: 0}
        - text: a repeated request causes no second letter
          command: {<<: *audit, match: '(\d+) read more than once'}
        - text: mail has recognised the repeated requests by their keys
          command: {node: mail, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"replayed":([0-9]+)', number: {min: 1}}
        # Without parameters, this request changes nothing.
        - text: mail behaves as before, and loses one response in five
          command: {node: mail, run: &behaviour [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/behave"], match: '"errors":0,"latency":"5ms","lose":0\.2\}'}
    hints:
      - text: The mail service has to recognise a repeated request. What do both requests have in common?
      - text: Add `--idempotency-key` to the mailer's command.
        cost: 1

  - id: in-order
    title: Keep the latest choice
    points: 3
    needs: [held-up]
    text: |
      Change your copy so that an older choice never overwrites a newer one, even if one of the two `profiles` is paused. Both consumers
      must still share the work. Do not change `accounts`, the number of users, or how often they choose.

      Start your copy again with `ddsctl lab up ./my-signup-flow`. The check pauses one of the consumers for three seconds.
    edit:
      files: [compose.yaml]
      settings: [services.choices.command.--unkeyed, services.topics.command]
      all: true
      checks:
        - text: there are still two readers
          expect: last(nodes_ready{service=profiles}) >= 2
          window: 1s
          within: 5s
        - text: the second reader has a share of the partitions
          expect: last(stat:consumer_partitions{node=profiles-2}) >= 1
          window: 1s
          within: 10s
        - text: accounts still notices if an older choice arrives after a newer one
          steps:
            - run: {node: accounts, run: [/ddsctl, node, fetch, --method, POST, --body, '{"about":"check","at":2,"number":2}', "http://127.0.0.1:8080/choices"]}
            - run: {node: accounts, run: [/ddsctl, node, fetch, --method, POST, --body, '{"about":"check","at":1,"number":1}', "http://127.0.0.1:8080/choices"]}
          command: &counts {node: accounts, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"back":(\d+)', number: {min: 1}}
        - text: with one reader paused, no older choice overwrites a newer one
          steps:
            - wait: 2s
            - run: {node: accounts, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
            - inject: [pause, profiles-1]
            - wait: 3s
            - heal: true
            - wait: 3s
          command: {<<: *counts, number: {max: 0}}
        - text: the choices still come from ten users
          command: {<<: *counts, match: '"distinct":(\d+)', number: {min: 10, max: 10}}
        - text: their choices still reach accounts
          command: {<<: *counts, match: '"records":(\d+)', number: {min: 60}}
        # Without a key, some numbers of partitions and readers keep the order by coincidence.
        - text: the order is no coincidence, because the brokers know which choices belong together
          command:
            node: kafka-1
            run:
              - sh
              - -ec
              - |
                kafka-console-consumer --bootstrap-server kafka-1:9092 --topic choices --max-messages 1 --timeout-ms 30000 --property print.key=true 2> /dev/null |
                  awk '/"number"/ { print "a new choice has the key", $1 }'
            match: the key user-
            timeout: 60s
        - text: the users still make 30 choices per second
          command: {node: accounts, run: [/ddsctl, node, fetch, "http://choices:8080/status"], match: '"rate":([\d.]+)', number: {min: 30, max: 30}}
        - text: accounts behaves as before
          command: {node: accounts, run: *behaviour, match: '"errors":0,"latency":"0s","lose":0\}'}
    hints:
      - text: Kafka keeps the order within a partition. What decides which partition an event goes to?
      - text: "`choices` does not tell the brokers the key of its events, because of the option `--unkeyed`."
        cost: 1

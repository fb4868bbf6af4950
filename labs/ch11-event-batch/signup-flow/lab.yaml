version: 1
title: Idempotence and message order in a sign-up flow
chapter: 11
pattern: event-driven flow
section: "Hands On: Building an Event-Driven Flow for New User Sign-Up"
terms: [event-driven architecture, Kafka, at-least-once delivery, idempotence, idempotency key, order of messages, partition key, last write wins, sharder, merger]
summary: An event-driven sign-up flow duplicates emails and reorders updates. You count both problems, and write the idempotency key and the partition key that fix them.

services:
  kafka-1: &broker {kind: kafka, role: broker, stats: {port: 9092}}
  kafka-2: *broker
  kafka-3: *broker
  topics: {kind: kafka-topics, stats: {off: true}}
  program: {kind: install, role: init}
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

experiments:
  - name: paused-consumer
    label: pause a consumer
    about: one of the two consumers of choices stops for 3 s, and then catches up
    condition: Ten equally active users share two consumers, and one pauses for 3 s.
    view: choices
    needs:
      - until: max(stat:lag:choices{node=kafka-1}) < 30 for 2s
    steps:
      - inject: [pause, profiles-1]
      - wait: 3s
      - heal: all
    window: 8s
    figure: choices undone by an older one
    value: increase(stat:ledger_back{node=accounts})
    total: increase(stat:ledger_records{node=accounts})
    must:
      - {expect: "rate{from=profiles,to=accounts} > 20/s", otherwise: choices are not stored}
    price_in_words: One very active user is limited to one consumer, and delays the others on that partition.
    designs:
      - label: shard at random
      - label: shard by user
        variant: by-user
        should: help
        why: All choices of a user are on one partition, so they wait for each other.
      - label: shard by event number
        variant: by-number
        should: not-help
        why: The partition is no longer random, but a user's choices still take different ways.
  - name: lost-responses
    label: send welcome emails
    about: the mail service loses one in five responses, so the mailer retries
    condition: One response in five is lost, and the mailer retries in all designs.
    view: duplicates
    needs:
      - until: max(stat:consumer_lag{node=mailer}) < 40
      - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
    window: 8s
    figure: duplicate emails
    value: increase(stat:ledger_duplicates{node=mail})
    total: increase(stat:ledger_records{node=mail})
    price:
      figure: users who get an email
      value: increase(stat:ledger_distinct{node=mail})
      better: higher
      worth: The key is free for the sender, and no email is dropped by mistake. The receiver has to remember every key.
    designs:
      - label: plain retries
      - label: add an idempotency key
        variant: careful
        should: help
        costs: same
        why: The mail service recognizes a retry by its idempotency key.
      - label: a new key per attempt
        variant: random-keys
        should: not-help
        costs: same
        why: A retry with another key looks like a new request.

try:
  - label: reset the counts
    run: curl -fsS -X POST http://127.0.0.1:21122/forget http://127.0.0.1:21123/forget > /dev/null && echo the counts start at 0 again
    about: forget the duplicates and stale overwrites so far
  - label: count duplicate emails
    run: curl -s http://127.0.0.1:21122/counts.txt | grep -E '^(records|duplicates|replayed|lost) '
    about: emails, duplicates, deduplicated retries and lost responses

variants:
  careful:
    about: emails have an idempotency key, and choices are partitioned by user
    files: {mailer.py: mailer_careful.py, choices.py: choices_careful.py}
  by-user:
    about: choices are partitioned by user
    files: {choices.py: choices_careful.py}
  by-number:
    about: choices go to the partitions in turn
    files: {choices.py: choices_numbered.py}
  random-keys:
    about: each request for an email has a new idempotency key
    files: {mailer.py: mailer_random.py}

outcome:
  figures:
    - name: undone choices
      value: "increase(stat:ledger_back{node=accounts})"
      unit: choices
      bad_if: "> 0"
      bad: "{value} {choice was|choices were} undone"
    - name: sent twice
      value: "increase(stat:ledger_duplicates{node=mail})"
      unit: emails
      bad_if: "> 0"
      bad: "{value} {email was|emails were} sent twice"
      good: no email is sent twice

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
    question: The mailer retries after each lost response. How many emails are duplicates?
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
  - show: Count the emails
    nodes: [sign-ups, mailer, mail]
    needs:
      # Only sign-ups from now on are counted, because the exercises make mail forget its emails.
      - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, "http://sign-ups:8080/begin"]}
      - wait: 2s
    claims:
      - {text: every user has an email, prints: 'sign-ups: [1-9]\d* acknowledged, 0 lost'}
      - {text: some users have more than one, prints: ' [1-9]\d* read more than once'}
  - show: One lost response
    quantity: what one lost response causes
    conclusion_if: [duplicate emails == lost responses]
    readings:
      - {label: lost responses, given: 1}
      - {label: duplicate emails, match: 'duplicates +(\d+)'}
    view: letters
    nodes: [mailer, mail]
    claims:
      - {text: one lost response has caused one extra email, match: '(?m)^duplicates +1\s+replayed +0\s'}
    moment:
      when: ["stat:ledger_duplicates{node=mail} == 1"]
      window: 2s
      mark: emails sent
      text: One response was lost, and one user has received a second email.
  - show: A sharder and a merger
    nodes: [choices, profiles, accounts]
    claims:
      - {text: choices from the first consumer, expect: "rate{from=profiles-1,to=accounts} > 5/s"}
      - {text: choices from the second consumer, expect: "rate{from=profiles-2,to=accounts} > 5/s"}
  - exercise: held-up
    question: A user's two choices go to different partitions, and one consumer pauses. Which choice is stored in the end?
    answered_by: Pause a consumer
  - show: Pause a consumer
    quantity: choices that have overwritten a newer one
    conclusion: The paused consumer has caught up, and its old choices have overwritten newer ones. They stay until these users choose again.
    view: choices
    nodes: [choices, profiles, accounts]
    needs:
      - run: {node: accounts, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
    window: 2s
    claims:
      - {text: choices that have overwritten a newer one, label: after the pause, expect: "last(stat:ledger_back{node=accounts}) >= 15"}
      - {text: requests to accounts that fail, expect: "errors{from=profiles,to=accounts} < 1%"}
    moment:
      when: ["stat:ledger_back{node=accounts} > 10", "faults == 0"]
      window: 1s
      mark: stale overwrites
      text: The paused consumer has caught up, and its old choices have overwritten newer ones.
  - show: The same loss, with an idempotency key
    quantity: what one lost response causes
    conclusion_if: [duplicate emails == 0, retries recognized by their key > 0]
    readings:
      - {label: duplicate emails, match: 'duplicates +(\d+)'}
      - {label: retries recognized by their key, match: 'replayed +(\d+)'}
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
    fixes: letters-too-many
    problem: When a response from the mail service is lost, the mailer retries, and the user gets the email again.
    experiment: lost-responses
    conclusion: Responses are still lost, but the mail service recognizes each retry by its key, so nobody gets a duplicate.
    code: Sending an idempotency key
    view: duplicates
    nodes: [mailer, mail]
    moment:
      when: ["stat:ledger_replayed{node=mail} > 20", "stat:ledger_duplicates{node=mail} == 0", "stat:ledger_lost{node=mail} > 20"]
      mark: emails
      text: Responses are still lost, but the retries are recognized, and nobody gets a duplicate.
  - exercise: in-order
    fixes: Pause a consumer
    problem: The choices of one user go to different partitions. If a consumer falls behind, its old choices overwrite newer ones.
    experiment: paused-consumer
    conclusion: A consumer was paused again. Each user's choices stay in order on one partition, so no old one overwrites a newer one.
    code: Choosing a partition
    view: choices
    nodes: [choices, profiles, accounts]
    moment:
      after: ["faults > 0"]
      when: ["faults == 0", "stat:ledger_back{node=accounts} == 0", "stat:consumer_records_total_per_second{node=profiles} > 20"]
      text: The paused consumer is back, and no old choice has overwritten a newer one.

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
      User 7 chooses *no newsletter*, and a second later changes it to *weekly*. Kafka accepts both events, in this order. The producer puts
      each of them into any of four partitions. Just then, one of the two consumers is paused for three seconds. No event is lost, and each
      choice that arrives overwrites the stored one. What is stored in `accounts` five seconds later?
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
    title: One email per sign-up
    points: 3
    needs: [letters-too-many]
    text: |
      Make a copy of the lab (`ddsctl lab init signup-flow ./my-signup-flow`). Change `mailer.py` so that each sign-up causes exactly one
      email. Responses still get lost, `mail` may be down for hours, and after a crash the mailer reads some events again. A user who leaves and
      signs up again must get another email. Keep the pauses between retries, and keep skipping an address that `mail` refuses for good.

      You cannot change `mail`, but it supports the header `Idempotency-Key`: if it has seen a key before, it repeats its response and sends
      nothing. When you are done, apply the change (`ddsctl lab apply ./my-signup-flow`).
    edit:
      files: [mailer.py]
      all: true
      checks:
        - text: after a failed request, the user gets exactly one email
          simulated: true
          command: {node: mailer, run: [python3, /app/checks.py, retries], timeout: 45s}
        - text: a restart of the mailer causes no second email
          simulated: true
          command: {node: mailer, run: [python3, /app/checks.py, restart], timeout: 45s}
        - text: no sign-up is mistaken for a retry
          simulated: true
          command: {node: mailer, run: [python3, /app/checks.py, distinct], timeout: 45s}
        # Sign-ups pile up while an earlier version of the program is down.
        - text: in the lab, the mailer catches up with the waiting sign-ups
          figure: waiting sign-ups
          expect: last(stat:consumer_lag{node=mailer}) < 100
          window: 1s
          within: 3m
        - text: responses of mail still get lost
          figure: lost responses
          steps:
            - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
            - run: {node: mail, run: [/ddsctl, node, fetch, --method, POST, "http://sign-ups:8080/begin"]}
            - wait: 6s
          command: {node: mail, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"lost":([0-9]+)', number: {min: 3}}
        - text: every new user gets an email
          figure: users without an email
          command: &audit
            node: mail
            run: [/ddsctl, node, kafka, audit, --within, 40s, --producer, "http://sign-ups:8080", --ledger, "http://mail:8080/letters"]
            timeout: 70s
            match: ' [1-9]\d* acknowledged, (\d+) lost'
            number: {max: 0}
        - text: nobody gets a second email
          figure: users with several emails
          command: {<<: *audit, match: '(\d+) read more than once'}
        - text: mail has recognized the retries by their keys
          figure: retries recognized by their key
          command: {node: mail, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"replayed":([0-9]+)', number: {min: 1}}
    hints:
      - text: The mail service has to recognize a retry. What do all requests for one sign-up have in common, and no request for another one?
      - text: A key that the mailer makes up is gone after a crash, so take it from the event. Which field differs for two sign-ups of one user?
        cost: 1
      - text: "Pass `headers={\"Idempotency-Key\": event.id}` to `request_email`, and keep the retries."
        cost: 1

  - id: in-order
    title: Keep the latest choice
    points: 3
    needs: [held-up]
    text: |
      In your copy, `choices.py` sends each choice to a random partition. Write its function `partition_for` so that an older choice never
      overwrites a newer one, even if one of the two `profiles` is paused, or `choices` restarts. With many users, all four partitions must
      still share the work.

      Then apply the change (`ddsctl lab apply ./my-signup-flow`). The check pauses one of the consumers for three seconds.
    edit:
      files: [choices.py]
      all: true
      checks:
        - text: the choices of a user cannot overtake each other
          simulated: true
          command: {node: choices, run: [python3, /app/checks.py, together], timeout: 45s}
        - text: that is also true across a restart
          simulated: true
          command: {node: choices, run: [python3, /app/checks.py, stable], timeout: 45s}
        - text: all partitions share the work
          simulated: true
          command: {node: choices, run: [python3, /app/checks.py, spread], timeout: 45s}
        - text: in the lab, there are still two consumers
          figure: ready nodes of profiles
          expect: last(nodes_ready{service=profiles}) >= 2
          window: 1s
          within: 5s
        - text: with one consumer paused, no older choice overwrites a newer one
          figure: choices that have overwritten a newer one
          steps:
            - wait: 2s
            - run: {node: accounts, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
            - inject: [pause, profiles-1]
            - wait: 3s
            - heal: true
            - wait: 3s
          command: &counts {node: accounts, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/counts"], match: '"back":(\d+)', number: {max: 0}}
        - text: the choices of all ten users reach accounts
          figure: users whose choices arrive
          command: {<<: *counts, match: '"distinct":(\d+)', number: {min: 10}}
        - text: they keep arriving
          figure: choices that have arrived
          command: {<<: *counts, match: '"records":(\d+)', number: {min: 60}}
    hints:
      - text: Kafka keeps the order only within a partition. Which choices must stay in order, and which field do they have in common?
      - text: The user is the partition key. Turn it into a number with a hash that is the same in every process, which Python's `hash` is not.
        cost: 1
      - text: "Import `zlib`, and return `zlib.crc32(choice.user.encode()) % PARTITIONS`."
        cost: 1

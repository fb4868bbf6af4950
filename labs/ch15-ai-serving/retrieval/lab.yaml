version: 1
title: Vector search for retrieval-augmented generation
chapter: 15
edition: 2
pattern: retrieval
terms: [retrieval-augmented generation, RAG, embedding, vector search, distributed search, scatter/gather, shard, recall, machine learning in production]
summary: Three shards of a vector index find passages that answer a question. You measure what happens to the answers if a shard is missing, and if the index is stale.

services:
  corpus: {kind: corpus}
  library:
    kind: library
    role: documents
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  index-1: &index
    kind: index
    role: vector index
    ready:
      - http: {port: 8080, path: /readyz}
    stats: {reader: prometheus, port: 8080}
  index-2: *index
  index-3: *index
  answers:
    kind: answers
    role: answers
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}

links:
  - {from: host, to: answers, port: 8080, label: your questions}
  - {from: host, to: library, port: 8080, label: your documents}
  - {from: client, to: answers, port: 8080, label: users}
  - {from: answers, to: index-1, port: 8080, label: vectors}
  - {from: answers, to: index-2, port: 8080, label: vectors}
  - {from: answers, to: index-3, port: 8080, label: vectors}
  - {from: index-1, to: library, port: 8080, label: documents}
  - {from: index-2, to: library, port: 8080, label: documents}
  - {from: index-3, to: library, port: 8080, label: documents}

workloads:
  # Each user remembers the second half of a verse, and searches for the whole.
  - name: users
    target: http://answers:8080/quotes/{key}
    arrival: {process: constant, rate: 2}
    connections: 100
    timeout: 5s
    keys: {distribution: uniform, count: 5000}

urls:
  - {service: answers, port: 8080, scheme: http, path: /ask/Who+was+in+the+belly+of+the+fish, label: a question}
  - {service: library, port: 8080, scheme: http, path: "/documents/Jonah1:17", label: a document}

experiments:
  - name: new-facts
    label: publish new facts
    about: the library gets ten new documents, and 15 s later a user asks for each
    condition: Both designs retrieve. Users ask after 15 s, and a refresh comes every 5 s.
    view: age
    steps:
      - run:
          node: answers
          run:
            - python3
            - -c
            - &facts |
              import json, sys, time, urllib.parse, urllib.request
              def call(url, method="GET", body=None):
                  return urllib.request.urlopen(urllib.request.Request(url, body, method=method)).read().decode()
              missed = 0
              for city in "Oslo Lisbon Dublin Naples Riga Hamburg Bergen Helsinki Tallinn Amsterdam".split():
                  document = f"http://library:8080/documents/ferry-{city}"
                  if sys.argv[1] == "publish":  # with a pier that no earlier trial has announced
                      call(document, "PUT", f"The ferry to {city} leaves from pier {int(time.time()) % 1000}".encode())
                      continue
                  answer = call("http://answers:8080/ask/" + urllib.parse.quote_plus(f"Where does the ferry to {city} leave?"))
                  missed += call(document).strip() not in [passage["text"] for passage in json.loads(answer)["passages"]]
                  call(document, "DELETE")
              print(missed)
            - publish
    window: 15s
    figure: answers that lack the fact, of 10
    command: {node: answers, run: [python3, -c, *facts, ask], timeout: 30s}
    noise: 2 # the questions are always the same
    price_in_words: Each index server keeps polling the library, and computes vectors for every change.
    designs:
      - label: read the library once
      - label: keep the index fresh
        variant: fresh
        should: help
        why: Each index server fetches the changes every few seconds, so a search finds the new documents.
  - name: dead-shard
    label: kill a shard
    about: index-2 holds a third of the verses, and users ask 10 questions per second
    condition: The dead server holds a third of the verses.
    view: found
    steps:
      - inject: [kill, index-2]
      # More users, because the figure covers the last 30 of them.
      - traffic: {workload: users, rate: 10}
    lasts: true
    settle: 3s
    window: 8s
    figure: wrong results per 100 users
    value: avg(stat:missed_percent{node=answers})
    price_in_words: Each server keeps twice as many verses in memory.
    designs:
      - label: one copy of each shard
      - {label: replicate the shards, variant: copies, should: help}

try:
  - label: ask a question
    run: curl -s http://127.0.0.1:21520/ask/Who+was+in+the+belly+of+the+fish | grep -E '"text"|servers|questions'
    about: who was in the belly of the fish?
  - label: measure recall
    run: ddsctl lab exec answers retrieval examine | tail -n 2
    about: ask 40 model-written questions, and count the right verses
  - label: require all shards
    variant: strict

variants:
  fresh:
    about: the index servers fetch the library's changes every five seconds
    files: {index.yaml: index-fresh.yaml}
  strict:
    about: a question fails unless all three shards respond
    files: {answers.yaml: answers-strict.yaml}
  copies:
    about: each shard is on two servers
    compose: compose.copies.yaml

outcome:
  figures:
    - name: wrong verses
      value: "stat:missed_percent{node=answers}"
      unit: of 100
      bad_if: "> 10"
      bad: "{value} of 100 users get a wrong verse"
      good: users find their verse

views:
  - name: found
    title: shards, responses and recall
    widget: shares
    window: 3s
    series:
      - {value: "stat:documents{node=index-*}", row: verses stored, part: "{node}"}
      - {value: succeeded, row: responses/s, part: 200 OK}
      - {value: failures, row: responses/s, part: error}
      - {value: "stat:found_percent", row: of 100 users, part: find their verse}
      - {value: "stat:missed_percent", row: of 100 users, part: wrong}
    tones: {200 OK: good, error: bad, find their verse: good, wrong: bad}
    note: the last row is scaled up from a sample of 30
  - name: responses
    title: searches by shard, and responses
    widget: shares
    unit: /s
    series:
      - {value: "outcomes{from=answers, to=index-*, outcome=ok}", row: searches, part: "{to}"}
      - {value: succeeded, row: responses, part: 200 OK}
      - {value: failures, row: responses, part: error}
    tones: {200 OK: good, error: bad}
  - name: age
    title: index age by server
    widget: levels
    draw: history
    window: 30s
    unit: s
    series:
      - {value: "stat:age_seconds", row: "{node}", part: age}

lesson:
  - show: A question
    claims:
      - {text: the answer contains the verse about the three days and three nights, prints: '"document": "Jonah1:17"'}
      - {text: percentage of the users who find their verse, expect: "last(stat:found_percent{node=answers}) > 85"}
    window: 2s
  - exercise: errors
    question: One of three index servers dies. How many requests fail?
    quantity: failed requests
    baseline: before index-2 died
    view: responses
    nodes: [answers, index-2]
    moment:
      when: ["state{node=index-2, state=down} == 1", "failures == 0", "succeeded > 0"]
      mark: responses
      text: An index server is dead, and every user still gets a response.
  - exercise: found
    question: One of three index servers is dead. How many users still find their verse?
    quantity: users who find their verse
    baseline: before index-2 died
    code: Scatter/gather
    view: found
    nodes: [answers, index-2]
    moment:
      before: ["stat:missed_percent < 4"]
      when: ["state{node=index-2, state=down} == 1", "stat:missed_percent > 15", "failures == 0", "succeeded > 0"]
      window: 8s
      mark: of 100 users
      main: true
      text: An index server is dead. Every response is OK, but many users get other verses than the one they asked for.
  - show: A removed document
    quantity: the verse Jonah1:17 after its removal
    readings:
      - {label: the library says, match: 'no such document'}
      - {label: an answer still quotes, match: '"document": "(Jonah1:17)"'}
    view: age
    claims:
      - {text: the library no longer had the verse, prints: 'no longer in the library\nno such document'}
      - {text: the answer still quoted it, prints: '"document": "Jonah1:17"'}
    moment:
      when: ["stat:age_seconds{node=index-1} > 10"]
      mark: index-1
      text: The index server read the library long ago, and knows nothing of what has changed since.
  - exercise: fresh
    fixes: A removed document
    problem: The index does not follow changes to the library, so answers still quote a document that has been removed.
    experiment: new-facts
    conclusion: Retrieval gives a model current facts, but only if the index follows the library.
    code: Refreshing the index
    view: age
  - exercise: copies
    fixes: found
    problem: When an index server dies, a third of the verses cannot be found. Their users get other verses, and no error.
    experiment: dead-shard
    conclusion: An index server is dead, but the others have replicas of its shards, so users still find their verses.
    view: found
    moment:
      when: ["state{node=index-2, state=down} == 1", "stat:missed_percent < 10", "succeeded > 0"]
      window: 8s
      mark: of 100 users
      text: An index server is dead, but the others have replicas of its shards, so users find theirs.
  - exercise: passages
    quantity: questions whose right verse is retrieved
    result: {check: 1, label: with more passages, unit: "%"}
    conclusion: More passages raise the recall above the goal of 70 %, but each one adds words that a language model has to read.
    code: Vector search
    nodes: [answers]

answers: exercise-answers.yaml
exercises:
  - id: errors
    title: A third of the index is missing
    text: |
      Each of three index servers holds one shard of the library. Each question goes to all three, and `answers` merges whichever responses
      it gets. `index-2` dies. What percentage of the users' requests fail?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [kill, index-2]
          settle: 2s
          window: 6s
          value: errors{workload=users}
          scale: 100
        tolerance: {absolute: 5}
    hints:
      - text: How many index servers must respond? See `ddsctl lab show retrieval answers.yaml`.

  - id: found
    title: Recall without a shard
    points: 2
    needs: [errors]
    text: |
      `index-2`, the only server with its third of the verses, is dead. Each user remembers the second half of a verse and searches for the
      whole. With a complete index, nearly all of them find their verse among the five passages. What percentage of the users find it now?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - until: max(stat:missed_percent{node=answers}) < 4 for 4s
            - inject: [kill, index-2]
            # More users, because the figure covers the last 30 of them.
            - &crowd {traffic: {workload: users, rate: 6}}
          settle: 5s
          window: 12s
          value: avg(stat:found_percent{node=answers})
        tolerance: {absolute: 14}
    hints:
      - text: The shards are the same size. Can a verse be found that is only on `index-2`?
      - text: Two of three shards are left.
        cost: 1

  - id: copies
    title: Replicate the shards
    points: 3
    needs: [found]
    text: |
      Change `compose.yaml` in your copy of the lab so that users still find their verses if any one of the three index servers dies. Do not add
      servers, and let none of them hold the whole library, because a larger one would not fit into their memory. Apply the change with `ddsctl lab apply ./my-retrieval`.
    edit:
      files: [compose.yaml]
      settings: [services.index-*.command]
      all: true
      checks:
        - text: together, the three index servers hold enough verses to do without any one of them
          steps:
            - &loaded-1 {until: "min(stat:documents{node=index-1}) > 0", figure: verses on index-1}
            - &loaded-2 {until: "min(stat:documents{node=index-2}) > 0", figure: verses on index-2}
            - until: min(stat:documents{node=index-3}) > 0
              figure: verses on index-3
          command:
            node: answers
            run:
              - python3
              - -c
              - &held |
                import collections, json, sys, urllib.request
                copies, held = int(sys.argv[1]), collections.Counter()
                for i in 1, 2, 3:  # a search for more passages than there are returns all that a server holds
                    found = urllib.request.urlopen(f"http://index-{i}:8080/search/99999", json.dumps([0] * 256).encode())
                    held.update(f"{name} {' '.join(text.split())}" for name, text, _ in json.load(found))
                verses = (line.split() for line in open("/corpus/kjv.txt", encoding="utf-8"))
                lacking = [verse[0] for verse in verses if held[" ".join(verse)] < copies]
                if len(lacking) > int(sys.argv[2]):
                    sys.exit(f"{len(lacking)} verses are changed, or on fewer than {copies} of the index servers, such as {', '.join(lacking[:3])}")
              - "2"
              - "20" # the learner may have changed a few documents
            timeout: 60s
        - text: index-1 does not hold the whole library
          figure: verses on index-1
          expect: max(stat:documents{node=index-1}) < 30000
          window: 1s
        - text: index-2 does not hold the whole library
          figure: verses on index-2
          expect: max(stat:documents{node=index-2}) < 30000
          window: 1s
        - text: index-3 does not hold the whole library
          figure: verses on index-3
          expect: max(stat:documents{node=index-3}) < 30000
          window: 1s
        - text: users find their verses without index-1
          figure: questions whose verse is found
          unit: "%"
          steps:
            - inject: [kill, index-1]
            - *crowd
            - wait: 5s
            # found_percent does not count users who get an error.
            - &answered {until: "errors{workload=users} < 20%", figure: failed requests, within: 5s}
          expect: avg(stat:found_percent{node=answers}) > 88
          window: 3s
        - text: users find their verses without index-2
          figure: questions whose verse is found
          unit: "%"
          steps:
            - *loaded-1
            - inject: [kill, index-2]
            - *crowd
            - wait: 5s
            - *answered
          expect: avg(stat:found_percent{node=answers}) > 88
          window: 3s
        - text: users find their verses without index-3
          figure: questions whose verse is found
          unit: "%"
          steps:
            - *loaded-2
            - inject: [kill, index-3]
            - *crowd
            - wait: 5s
            - *answered
          expect: avg(stat:found_percent{node=answers}) > 88
          window: 3s
    hints:
      - text: An index server can hold several shards, if its `command` lists them.
      - text: If each shard is on two servers, one of them can die. Three shards with two replicas each make six, and there are three servers.
        cost: 1
      - text: "`[index, 1/3, 2/3]`, `[index, 2/3, 3/3]` and `[index, 3/3, 1/3]`"
        cost: 1

  - id: fresh
    title: Refresh a stale index
    points: 3
    text: |
      Make a copy of the lab (`ddsctl lab init retrieval ./my-retrieval`) and run it in the lab's place (`ddsctl lab up ./my-retrieval`).
      Change `index.yaml` so that answers reflect each change to the library within 15 seconds, and apply the change
      (`ddsctl lab apply ./my-retrieval`). The check adds a document, asks for it, and removes it again. The library has other work, too:
      all index servers together may send it two requests per second.
    edit:
      files: [index.yaml]
      all: true
      checks:
        - text: answers show what was added and removed
          command: {node: answers, run: [retrieval, fresh], match: 'after at most', timeout: 60s}
        - text: the index servers leave the library time for its other work, with at most two requests per second
          figure: requests to the library
          unit: /s
          expect: avg(stat:polls_per_second{node=library}) <= 2
          window: 6s
    hints:
      - text: "`ddsctl lab show retrieval index.yaml` shows the only key, and what it means."
      - text: "Write `refresh: 5s`."
        cost: 1

  - id: passages
    title: How many passages?
    points: 3
    text: |
      `ddsctl lab exec answers retrieval examine` asks 40 questions that paraphrase the text. A language model wrote them and chose the
      right verses. With five passages per answer, recall is below 70 %. Change `answers.yaml` in your copy so that it is at least 70 %. But
      a language model that writes an answer has to read all passages, and each word costs money: stay below 400 words per question. The
      index must keep all verses as they are; `ddsctl lab restart retrieval` restores those that you have changed. Apply the change with
      `ddsctl lab apply ./my-retrieval`.
    edit:
      files: [answers.yaml]
      all: true
      checks:
        - text: the right verse is there for at least 70 % of the questions
          figure: questions whose verse is found
          unit: "%"
          command: {node: answers, run: [retrieval, examine], match: 'found: (\d+) %', number: {min: 70}, timeout: 60s}
        - text: there are fewer than 400 words to read
          figure: words to read
          command: {node: answers, run: [retrieval, examine], match: 'to read: (\d+) words', number: {max: 399}, timeout: 60s}
        - text: the index has all verses, with their original text
          # The guide removes one verse.
          command: {node: answers, run: [python3, -c, *held, "1", "1"], timeout: 60s}
    hints:
      - text: The last two lines of `retrieval examine` show both figures. Try some values of `passages`.
      - text: "`passages: 10`"
        cost: 1

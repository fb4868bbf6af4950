version: 1
title: "Model serving: batching, readiness and canaries"
chapter: 15
edition: 2
pattern: model serving
terms: [machine learning in production, model serving, inference, dynamic batching, throughput, readiness probe, canary release, evaluation set]
summary: Two servers run inference with a model that recognizes file types. You measure how batching affects throughput and latency, what happens while a server loads its model, and whether a smaller model is good enough.

services:
  queue:
    kind: queue
    role: queue
    ready:
      - http: {port: 8080, path: /readyz}
    stats: {reader: prometheus, port: 8080}
  model-1: &model
    kind: model
    role: model server
    ready:
      - http: {port: 8080, path: /readyz}
    stats: {reader: prometheus, port: 8080}
  model-2: *model
  store:
    kind: store
    role: model store
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {off: true}

links:
  - {from: host, to: queue, port: 8080, label: your files}
  - {from: client, to: queue, port: 8080, label: users}
  - {from: queue, to: model-1, port: 8080, label: batches}
  - {from: queue, to: model-2, port: 8080, label: batches}
  - {from: model-1, to: store, port: 8080, label: the model}
  - {from: model-2, to: store, port: 8080, label: the model}

workloads:
  - name: users
    target: http://queue:8080/files/{key}
    arrival: {process: constant, rate: 2}
    connections: 100
    timeout: 15s
    keys: {distribution: uniform, count: 60}
    answered_by: X-Model

urls:
  - {service: queue, port: 8080, scheme: http, path: /files/1, label: the type of the first file}

experiments:
  - name: model-size
    label: start a model server
    about: model-2 restarts, and downloads its model at 1 Mbit per second; then users send the 60 labelled files
    condition: The server downloads its model at only 1 Mbit per second.
    view: servers
    needs:
      - until: max(stat:in_queue{node=queue}) == 0
    steps:
      - inject: [rate, "store->model-2", --rate, 1mbit]
      - inject: [restart, model-2]
      - run:
          node: queue
          timeout: 90s
          run:
            - python3
            - -c
            - |
              import time, urllib.request
              began = time.monotonic()
              while True:
                  try:
                      urllib.request.urlopen("http://model-2:8080/readyz", timeout=2)
                      break
                  except OSError:
                      time.sleep(0.2)
              with open("/dev/shm/loading", "w") as file:
                  print(round(time.monotonic() - began, 1), file=file)
    settle: 10ms
    window: 1s
    figure: time until the server is ready
    command: {node: queue, run: [cat, /dev/shm/loading]}
    unit: s
    noise: 3 # the start of the process varies
    price:
      figure: wrong answers
      command:
        node: queue
        timeout: 1m
        run:
          - python3
          - -c
          - |
            import json, urllib.request
            files = json.load(open("/files/known.json"))
            types = [json.load(urllib.request.urlopen(f"http://localhost:8080/files/{i}"))["type"] for i in range(len(files))]
            print(round(sum(kind != file["type"] for kind, file in zip(types, files)) / len(files), 3))
      unit: "%"
      worth: Worth it only if starting servers quickly matters more than being right. Wrong answers are no errors, so only labelled files reveal them.
    designs:
      - label: the large model
      - label: use a small model
        variant: small
        should: help
        costs: more
        why: A new server has only a third as much to download, but the small model knows fewer types.
  - name: distant-servers
    label: move the servers away
    about: each call to a model server takes a second longer, and users send 6 files per second
    condition: Each call to one of two servers takes 1 s longer. Users send 6 files/s.
    view: batches
    steps:
      - inject: [delay, "queue->model-*", --delay, 1s]
      - traffic: {workload: users, rate: 6}
    lasts: true
    settle: 4s
    window: 6s
    figure: failed requests
    value: failed{workload=users}
    price_in_words: Each file waits for its whole batch, and a failed call affects all of them.
    designs:
      - label: one file per call
      - label: batch the calls
        variant: batch
        should: help
        why: A batch pays for the round trip once, however many files it has.

try:
  - label: wait for full batches
    variant: patient
  - label: release a canary
    variant: canary
  - label: evaluate the models
    run: ddsctl lab exec queue serving examine
    about: each server's accuracy on 60 labelled files

variants:
  small:
    about: both servers run the smaller model
    compose: compose.small.yaml
  batch:
    about: the queue sends up to eight files in one call
    files: {queue.yaml: queue-batch.yaml}
  patient:
    about: the queue waits up to two seconds to fill a batch of eight
    files: {queue.yaml: queue-patient.yaml}
  canary:
    about: model-2 runs a smaller model, and gets half of the files
    compose: compose.canary.yaml

views:
  - name: batches
    title: queue length and batch size
    widget: levels
    draw: history
    window: 30s
    of: 4
    series:
      - {value: "stat:in_queue{node=queue}", row: in the queue, part: waiting, unit: files, limit: 16}
      - {value: "stat:batch_size", row: "batch of {node}", part: batch, unit: per call}
      - {value: failures, row: users get errors, part: errors, unit: /s}
    tones: {waiting: warn, batch: cyan, errors: bad}
    note: the size of a batch is the mean of the last 20
  - name: servers
    title: calls by server, and responses
    widget: shares
    unit: /s
    window: 5s
    series:
      - {value: "operations{from=queue, operation=POST*}", row: calls go to, part: "{to}"}
      - {value: succeeded, row: users get, part: a result}
      - {value: failures, row: users get, part: an error}
    tones: {a result: good, an error: bad}
    note: a server gets one call at a time, so the quicker one gets more calls
  - name: models
    title: models by server
    widget: lanes
    window: 30s
    series:
      - {value: "stat:model_loaded > 0", row: "{node}", part: model loaded}
      - {value: "stat:model_loaded == 0", row: "{node}", part: no model yet}
    tones: {model loaded: good, no model yet: bad}

lesson:
  - show: Classify a file
    claims:
      - {text: the model recognizes your program as a shell script, prints: '"shell"'}
  - exercise: one-by-one
    question: Two distant servers take one file per call. How many files do they classify?
    quantity: files that are classified
    baseline: sent by users
    given: 4
    conclusion: Each server finishes only one file per round trip, so the others pile up in the queue.
    view: batches
    moment:
      when: ["stat:in_queue{node=queue} > 8", "stat:batch_size <= 2"]
      window: 2s
      mark: in the queue
      text: Each call carries a single file, so the queue fills up while the servers are far away.
  - exercise: batch
    fixes: one-by-one
    problem: Each call to a distant server carries only one file, so the servers cannot keep up with the users, and requests are rejected.
    experiment: distant-servers
    conclusion: The servers are just as far away, but each call carries several files, so they keep up with the users.
    code: Dynamic batching
    view: batches
    moment:
      when: ["stat:batch_size > 2.5", "stat:in_queue{node=queue} < 6", "faults > 0"]
      mark: in the queue
      text: The servers are just as far away, but calls now carry more files, so the queue stays short.
  - exercise: loading
    question: One of two servers fails at once while it loads. How many requests fail?
    quantity: failed requests
    view: servers
    nodes: [model-2, store]
    moment:
      when:
        - "operations{from=queue, to=model-2, operation=POST*} > 2"
        - "operations{from=queue, to=model-1, operation=POST*} < 1.5"
        - "failures > 1"
      window: 4s
      mark: users get
      main: true
      text: The server without its model fails quickly, so it takes most of the calls, and users get errors.
  - exercise: ready
    code: The readiness probe
    view: servers
    nodes: [queue, model-2]
    moment:
      when: ["faults > 0", "operations{from=queue, to=model-2, operation=POST*} < 0.2", "failures == 0", "succeeded > 0"]
      text: model-2 is loading its model again, but the queue sends the files to model-1, so no user gets an error.
  - exercise: patient
    question: Files arrive rarely, and the queue waits for a batch. What is the latency?
    quantity: median latency
    baseline: longest batch wait
    given: 2000
    view: batches
    nodes: [queue]
    moment:
      when: ["stat:in_queue{node=queue} > 0.2", "stat:in_queue{node=queue} < 0.9", "succeeded < 1"]
      window: 8s
      mark: in the queue
      text: The servers have little to do, and yet each file waits in the queue for others, which do not come.
  - show: A smaller model
    view: servers
    nodes: [model-2]
    variant: canary
    window: 4s
    claims:
      - {text: files that the small model classifies, expect: "share{workload=users,by=model-2} > 30%"}
      - {text: requests that fail, expect: "errors{workload=users} < 5%"}
  - exercise: canary
    question: The small model has never seen 3 of 10 types. How many files does it recognize?
    quantity: files that the small model recognizes
    baseline: the large model
    given: 100
    conclusion: A model cannot recognize a type that it was not trained on.
    nodes: [model-2]

answers: answers.yaml
exercises:
  - id: one-by-one
    title: One file per call
    points: 2
    text: |
      The two model servers move to another data centre, so each call from the queue takes a second longer. A server gets its next call after it has responded to the last one, and each call
      contains one file. Users send 4 files per second. How many of them succeed per second?
    predict:
      number:
        unit: files per second
        min: 0
        max: 100
        measure:
          steps:
            - inject: [delay, "queue->model-*", --delay, 1s]
            - traffic: {workload: users, rate: 4}
          settle: 3s
          window: 6s
          value: succeeded{workload=users}
        tolerance: {absolute: 0.8}
    hints:
      - text: How many calls per second can one server get?
      - text: A call takes a second, and a little more for the model. There are two servers.
        cost: 1

  - id: batch
    title: Batch the calls
    points: 4
    needs: [one-by-one]
    text: |
      Make a copy of the lab (`ddsctl lab init model-serving ./my-model-serving`) and run it in the lab's place (`ddsctl lab up ./my-model-serving`). Change `queue.yaml` so that all 4 files per second are
      classified although each call takes a second longer, and apply the change (`ddsctl lab apply ./my-model-serving`). If there are few users, a file should not wait long for others: the check also sends a
      single file every two seconds, without the delay, and expects its result within half a second. Use batches for this.
    edit:
      files: [queue.yaml]
      settings: [batch, wait, limit]
      all: true
      checks:
        - text: with the delay, the servers classify 4 files per second
          steps:
            - inject: [delay, "queue->model-*", --delay, 1s]
            - traffic: {workload: users, rate: 4}
            - wait: 3s
          expect: succeeded{workload=users} > 3/s
          window: 8s
          weight: 2
        - text: without the delay, a file that is alone does not wait
          steps:
            - heal: true
            - traffic: {workload: users, rate: 0.5}
            - wait: 2s
          expect: mean_latency{workload=users} < 500ms
          window: 11s # at least five files
        # With two files per call, the queue grows too slowly to measure it here.
        - text: the batches are large enough for 4 files per second, if a call takes more than a second
          file: {path: queue.yaml, match: '^[^#]*\bbatch\W+([3-9]|[1-9]\d)'}
    hints:
      - text: While a call is in progress, more files arrive. What would happen if the next call took all of them?
      - text: Files arrive while the servers are busy, so batches fill up without `wait`. How many files arrive in a second?
        cost: 1
      - text: "`batch: 8` is enough. Leave `wait` as it is."
        cost: 1

  - id: patient
    title: Waiting for a full batch
    points: 2
    needs: [one-by-one]
    variant: patient
    text: |
      The queue now sends a batch when it has eight files, or when its first file has waited two seconds. Inference itself takes only
      milliseconds. At night, users send only one file every four seconds. What is the median latency?
    predict:
      number:
        unit: ms
        min: 0
        max: 10000
        measure:
          steps:
            - traffic: {workload: users, rate: 0.25}
          settle: 3s
          window: 9s
          value: p50{workload=users}
          scale: 1000
        tolerance: {absolute: 600}
    hints:
      - text: When is the batch of the first file full?
      - text: The next file arrives after four seconds. The batch is sent after two.
        cost: 1

  - id: loading
    title: A server without its model
    points: 2
    variant: batch
    text: |
      Users send 4 files per second. `model-1` is in a distant data centre, so a call to it takes a second. With batches, it could still
      classify all files alone.

      `model-2` is nearby, and is restarted. Its process runs within a second or two, but it needs half a minute to download its model.
      Until then, it immediately returns an error for each file. The queue does not notice that, and gives the next files to whichever
      server is free. What percentage of the users' requests fail?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [rate, "store->model-2", --rate, 1mbit]
            - inject: [delay, "queue->model-1", --delay, 1s]
            - inject: [restart, model-2]
            - traffic: {workload: users, rate: 4}
          settle: 3s
          window: 8s
          value: errors{workload=users}
          scale: 100
        tolerance: {absolute: 15}
    hints:
      - text: How long does each server take to become free again?
      - text: An error takes a millisecond. Who gets the files that arrive while `model-1` works on one?
        cost: 1

  - id: ready
    title: Ready when the model is
    points: 3
    needs: [loading]
    text: |
      Change `queue.yaml` in your copy so that users do not notice when a model server restarts. Both servers must be used as soon as they
      can be. Apply the change with `ddsctl lab apply ./my-model-serving`. A model server's endpoints are `/healthz`, `/readyz` and
      `/metrics`.
    edit:
      files: [queue.yaml]
      settings: [ready]
      all: true
      checks:
        - text: users get results while model-2 loads its model
          steps:
            - inject: [rate, "store->model-2", --rate, 1mbit]
            - inject: [restart, model-2]
            - wait: 2s
          expect: errors{workload=users} < 8%
          window: 7s
          weight: 2
        - text: afterwards, model-2 gets files again
          steps:
            - heal: true
          expect: share{workload=users,by=model-2} > 20%
          window: 4s
          within: 30s
    hints:
      - text: Which endpoint reports whether the model is loaded? Try them with `ddsctl lab exec`, or read the log of model-2.
      - text: "Write `ready: /readyz`."
        cost: 1

  - id: canary
    title: Smaller and faster
    points: 3
    variant: canary
    text: |
      The small model is older, and was trained on fewer types: it has never seen Fortran, NumPy arrays or SQLite databases. The evaluation
      set has 60 labelled files, six each of C, CSV, ELF, Fortran, NumPy, Perl, Python, Python bytecode, shell and SQLite. The large model
      recognizes all of them. What percentage of them does the small model recognize?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          command: {node: queue, run: [serving, examine, model-2], match: '(\d+) % correct', timeout: 90s}
        tolerance: {absolute: 5}
    hints:
      - text: A model always returns one of the types that it knows. For how many of the ten types can that be right?
      - text: "`ddsctl lab exec queue serving examine`"
        cost: 1

version: 1
title: Autoscaling and Little's law
chapter: 10
pattern: dynamic scaling of workers
section: Dynamic Scaling of the Workers
terms: [autoscaling, Little's law, arrival rate, utilization, backlog, cooldown, flapping, scale to zero]
summary: An autoscaler matches a queue's workers to the rate of incoming work. You send a burst, watch the backlog drain, write the scaling rule from Little's law, and see a scaler flap.

services:
  program: {kind: install, role: init}
  cameras: {kind: ffmpeg, role: init}
  source: &service
    kind: source
    role: source
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  queue: {<<: *service, kind: workqueue, role: manager}
  worker: {<<: *service, kind: ffmpeg, role: worker}
  scaler: {<<: *service, kind: scaler, role: scaler}

links:
  - {from: host, to: queue, port: 8080, label: you}
  - {from: host, to: scaler, port: 8080, label: you}
  - {from: client, to: source, port: 8080, label: orders}
  - {from: queue, to: source, port: 8080, label: items, pull: true}
  - {from: worker, to: queue, port: 8080, label: tasks, pull: true}
  - {from: scaler, to: queue, port: 8080, label: measurements, pull: true}
  - {from: scaler, to: worker, port: 8080, label: slots}

workloads:
  # An order is the name of a camera.
  - name: orders
    target: http://source:8080/api/v1/items
    arrival: {process: poisson, rate: 1}
    connections: 4
    timeout: 5s
    keys: {distribution: sequential, count: 4, prefix: "camera-"}
    mix:
      - {operation: request, method: POST, body: "{key}"}

urls:
  - {service: queue, port: 8080, scheme: http, path: /stats.txt, label: its statistics}
  - {service: scaler, port: 8080, scheme: http, path: /state.txt, label: its state}

experiments:
  - name: burst
    label: send a burst
    about: five orders per second instead of one
    condition: Five orders arrive per second, and each occupies a slot for about 1 s.
    view: scaling
    needs:
      # Works off the previous burst, and restarts the scaler when the averages have forgotten it.
      - inject: [kill, scaler]
      - run: {node: queue, run: [/ddsctl, node, fetch, --method, PUT, "http://worker:8080/slots?n=12"]}
      - until: max(stat:workqueue_waiting{node=queue}) == 0
      - until: max(stat:workqueue_arrival_rate{node=queue}) < 2
      - run: {node: queue, run: [/ddsctl, node, fetch, --method, PUT, "http://worker:8080/slots?n=2"]}
      - heal: all
    steps:
      - traffic: {workload: orders, rate: 5}
    window: 14s
    figure: orders waiting
    value: last(stat:workqueue_waiting{node=queue})
    price:
      figure: slots, on average
      value: avg(stat:worker_slots{node=worker})
      noise: 1
      worth: A scaler is worth it if the load varies, and orders can wait while it reacts. Fixed slots cost as much on a quiet day.
    designs:
      - label: always two slots
      - label: scale by Little's law
        variant: little
        should: help
        costs: more
        why: The slots follow the arrival rate times the processing time.
      - label: always twelve slots
        variant: ample
        should: help
        costs: more
        why: There are enough slots before the burst begins, and most of them are idle at other times.

try:
  - run: ddsctl traffic set orders --rate 5
    about: five orders per second instead of one
  - label: scale on backlog alone
    variant: nervous
  - label: ask the scaler
    run: curl -s -m 3 http://127.0.0.1:21023/state.txt
    about: its current and desired slots, and what it measures
  - label: freeze the scaler
    run: ddsctl fault inject pause scaler
    about: the number of slots stays fixed, whatever the load

variants:
  little:
    about: the slots follow the arrival rate, the processing time and the backlog
    files: {scaler.py: scaler_little.py}
  nervous:
    about: one slot for each item that is waiting at the moment
    files: {scaler.py: scaler_nervous.py}
  ample:
    about: the worker always has twelve slots
    files: {scaler.py: scaler_ample.py}

items:
  title: orders
  from: [queue, worker]
  note: beyond ten per second, only named and failing items are listed
  send:
    - label: an ordinary order
      node: source
      run: [/ddsctl, node, fetch, --method, POST, --body, camera-0, "http://127.0.0.1:8080/api/v1/items?name={name}"]
    - label: an order for a missing camera
      node: source
      run: [/ddsctl, node, fetch, --method, POST, --body, camera-missing, "http://127.0.0.1:8080/api/v1/items?name={name}"]

outcome:
  figures:
    - name: waiting orders
      value: "stat:workqueue_waiting{node=queue}"
      unit: orders
      bad_if: "> 3"
      bad: "{value} orders wait for a slot"
      good: "{value} {order waits|orders wait}"

views:
  - name: slots
    title: slots and backlog
    widget: levels
    series:
      - {value: "stat:workqueue_waiting", row: orders waiting, part: waiting}
      - {value: "stat:worker_busy", row: orders in progress, part: in progress}
      - {value: "stat:worker_slots", row: slots, part: provided}
      - {value: "stat:scaler_need", row: desired slots, part: needed}
    tones: {waiting: purple, in progress: good, needed: idle}
    note: the scaler adds slots only if its rule in scaler.py desires more
  - name: scaling
    title: arrivals, backlog and slots
    widget: levels
    draw: history
    window: 40s
    series:
      - {value: "stat:workqueue_arrivals_total_per_second", row: arrival rate, part: new, unit: /s}
      - {value: "stat:workqueue_waiting", row: orders waiting, part: waiting, unit: orders}
      - {value: "stat:worker_slots", row: slots provided, part: provided, unit: slots, limit: 12}
      - {value: "stat:worker_busy", row: slots busy, part: busy, unit: slots, limit: 12}
    tones: {new: white, waiting: purple, provided: cyan, busy: good}

lesson:
  - show: One order per second
    view: slots
    claims:
      - {text: seconds that an order takes, expect: "last(stat:workqueue_processing_seconds{node=queue}) > 0.6", and: "last(stat:workqueue_processing_seconds{node=queue}) < 2"}
      - {text: slots that the scaler provides, expect: "last(stat:scaler_slots{node=scaler}) <= 4"}
  - exercise: utilisation
    question: Three orders per second take a second each. How busy are 12 slots?
    quantity: slot utilization
    view: slots
    moment:
      when: ["stat:worker_slots == 12", "stat:worker_busy > 2", "stat:worker_busy < 9"]
      window: 8s
      mark: orders in progress
      text: The worker has twelve slots, and the orders keep only some of them busy.
  - show: Little's law
    view: slots
    claims:
      - {text: "L divided by λ·W", expect: "last(stat:workqueue_little_ratio{node=queue}) > 0.75", and: "last(stat:workqueue_little_ratio{node=queue}) < 1.25"}
  - exercise: hundred-percent
    answered_by: none
  - show: Waiting time and utilization
    scenario: utilization
    figures: [Mean latency against utilization]
    conclusion: Evenly spaced requests do not wait. Random ones wait longer and longer, well before the server is busy all the time.
  - exercise: after-the-rush
    question: A burst of orders lasts ten seconds. When does the autoscaler provide the most slots?
    answered_by: A rush
  - show: A rush
    variant: little
    view: scaling
    window: 2s
    claims:
      - {text: slots just after the burst, expect: "min(stat:scaler_slots{node=scaler}) >= 5"}
    moment:
      after: ["stat:workqueue_waiting >= 1"]
      when: ["stat:worker_slots >= 5", "stat:workqueue_waiting < 1"]
      window: 2s
      mark: slots provided
      main: true
      text: The arrival rate shows the burst. The slots come late, after orders have had to wait, and are still there when the backlog is gone.
  - exercise: zero
    experiment: burst
    conclusion: The slots follow the arrival rate, so far fewer orders have to wait during a burst.
    code: The scaling rule
    view: scaling
  - exercise: nervous
    code: The cooldown
    view: scaling

answers: answers.yaml
exercises:
  - id: utilisation
    title: How busy are the slots?
    points: 2
    text: |
      The scaler is stopped, and the worker has 12 slots. Orders arrive at random, 3 per second on average, and each takes about
      one second. What is the *utilization*, the percentage of the time that the slots are busy?

      The check stops the scaler and measures.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [pause, scaler]
            - run: {node: queue, run: [/ddsctl, node, fetch, --method, PUT, "http://worker:8080/slots?n=12"]}
            - traffic: {workload: orders, rate: 3}
          # The queue reports an average over ten seconds.
          settle: 11s
          window: 5s
          value: avg(stat:workqueue_utilisation{node=queue})
          scale: 100
        tolerance: {absolute: 11}
    hints:
      - text: How many seconds of work arrive per second, and how many can be done per second?
      - text: "λ·S / c: the arrivals per second, times the processing time, divided by the number of slots."
        cost: 1

  - id: hundred-percent
    title: Why not 100 %?
    text: |
      Idle slots are wasted. So suppose there is only one slot, with random arrivals and work of constant length. Its utilization rises from
      80 % to 95 %. An item waits while the slot processes earlier items, and the slot can only catch up in its spare time. How
      much longer does an item wait on average before its work starts?
    predict:
      choices:
        - {key: a, text: "a fifth longer, like the utilization"}
        - {key: b, text: "twice as long"}
        - {key: c, text: about five times as long}
        - {key: d, text: "without limit: at 95 %, the backlog keeps growing"}
    hints:
      - text: For random arrivals and work of constant length S (a model called M/D/1), the average wait is S · ρ / (2 · (1 - ρ)), where ρ is the utilization.
      - text: "0.8 / 0.4 is 2, and 0.95 / 0.1 is 9.5."
        cost: 1

  - id: after-the-rush
    title: When does capacity peak?
    text: |
      For ten seconds, five orders arrive per second instead of one. Then the burst is over. An autoscaler decides once per second, from
      averages over ten seconds, and is slow to remove slots. When does the worker have the most slots?
    predict:
      choices:
        - {key: a, text: "in the first seconds of the burst, when the backlog appears"}
        - {key: b, text: "during the whole burst, and fewer as soon as it is over"}
        - {key: c, text: "at the end of the burst, and for many seconds after it"}
        - {key: d, text: "it makes no difference: the queue absorbs such a short burst"}
    hints:
      - text: The scaler cannot see the rate that you have set. How does it find out how many orders arrive per second?

  - id: nervous
    title: A flapping scaler
    points: 2
    text: |
      A scaler can also make things worse. Run one whose number of slots keeps going up and down under a steady load, which is called
      *flapping*. A variant of this lab has such a scaler. Find it in the guide (`ddsctl lab show queue-autoscaling`), and start it. The check
      sends three orders per second. Within 12 seconds, the scaler must change direction at least three times.
    do:
      checks:
        - text: within 12 seconds, the scaler changes direction at least three times
          figure: changes of direction
          steps:
            # An old backlog would keep any scaler at its limit.
            - traffic: {workload: orders, rate: 0}
            - until: stat:workqueue_waiting{node=queue} < 4
              figure: waiting orders
              within: 2m
            - traffic: {workload: orders, rate: 3}
            - wait: 1s
          expect: increase(stat:scaler_turns{node=scaler}) >= 3
          window: 12s
    hints:
      - text: "`ddsctl lab up` has the option `--variant`."
      - text: Run `ddsctl lab up queue-autoscaling --variant nervous`.
        cost: 1

  - id: zero
    title: Write the scaling rule
    points: 3
    needs: [utilisation]
    text: |
      Make a copy of the lab (`ddsctl lab init queue-autoscaling ./my-queue-autoscaling`). In `scaler.py`, the function `slots_needed` always
      returns 2. Write a rule that works for any arrival rate and any processing time:

      - Under a steady load, the slots are busy about 80 % of the time.
      - A backlog of 100 one-second orders is gone within a minute, even if no more arrive.
      - Half a minute after the last order, there are no slots. This is called *scale to zero*. The next order still gets a slot at once.

      Then apply the change (`ddsctl lab apply ./my-queue-autoscaling`). The check runs your program on a simulated queue, and then in the lab.
    edit:
      files: [scaler.py]
      all: true
      checks:
        - text: under a steady load, there are enough slots, and few to spare
          simulated: true
          command: {node: scaler, run: [python3, /app/checks.py, steady], timeout: 30s}
        - text: a backlog is cleared
          simulated: true
          command: {node: scaler, run: [python3, /app/checks.py, backlog], timeout: 30s}
        - text: the slots go to zero, and come back
          simulated: true
          command: {node: scaler, run: [python3, /app/checks.py, night], timeout: 30s}
        - text: in the lab, there are no slots without orders
          steps:
            - traffic: {workload: orders, rate: 0}
          # The queue's averages need ten seconds to fall, and the scaler waits for ten more. Anyone can set the worker's slots, so
          # the scaler's own decision counts too.
          command:
            node: worker
            run:
              - sh
              - -c
              - |
                none() { /program/ddsctl node fetch --until '"slots":0\b' --timeout "$1" "$2" > /dev/null 2>&1; }
                none 40s http://scaler:8080/state || { echo the scaler still wants slots; exit 1; }
                none 5s http://127.0.0.1:8080/slots || { echo the worker still has slots; exit 1; }
            timeout: 55s
        - text: in the lab, a new order is processed
          steps:
            - traffic: {workload: orders, rate: 0}
            - run: {node: queue, run: [/ddsctl, node, fetch, --method, POST, --body, camera-0, "http://source:8080/api/v1/items"]}
          command: {node: queue, run: [/ddsctl, node, fetch, --timeout, 25s, "http://127.0.0.1:8080/settled?within=20s"], match: '"settled":true,"unaccounted":0,"waiting":0', timeout: 30s}
        - text: in the lab, the slots follow a load of three orders per second
          figure: slots
          steps:
            - traffic: {workload: orders, rate: 3}
          expect: last(stat:worker_slots{node=worker}) >= 3
          window: 1s
          within: 25s
    hints:
      - text: Apply Little's law to the slots alone. How many orders are in progress on average, and how many slots does that take at 80 %?
      - text: >-
          `arrivals_per_second * processing_seconds` slots are busy. The backlog is `waiting * processing_seconds` seconds of extra work: choose a
          time in which to do it. And what does your rule return while `processing_seconds` is 0?
        cost: 1
      - text: >-
          With `seconds = load.processing_seconds or 1`, return `math.ceil((load.arrivals_per_second / 0.8 + load.waiting / 10) * seconds)`.
          That needs `import math`.
        cost: 1

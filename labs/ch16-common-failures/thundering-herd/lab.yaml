version: 1
title: Thundering herds, backoff and jitter
chapter: 16
edition: 2
pattern: thundering herd
section: The Thundering Herd
terms: [thundering herd, retry, load shedding, backoff, exponential backoff, jitter, metastable failure]
summary: A web server freezes for 20 seconds, and its users keep reloading. You measure what happens when it is back, and speed up its recovery with load shedding, backoff and jitter.

services:
  browsers: &tier
    kind: tier
    role: browsers
    ready:
      - http: {port: 8080, path: /healthz}
  web: {<<: *tier, role: web server}

links:
  - {from: client, to: browsers, port: 8080, label: users}
  - {from: browsers, to: web, port: 8080, label: page requests}
  - {from: host, to: web, port: 8080, label: your browser}

workloads:
  # Each user wants one page. This is a quarter of what the web server can handle.
  - name: users
    target: http://browsers:8080/
    arrival: {process: constant, rate: 10}
    connections: 1000
    timeout: 50s

urls:
  - {service: web, port: 8080, scheme: http, path: /, label: the web server}

experiments:
  - name: freeze
    label: freeze the server
    about: an outage of ten seconds, during which users keep reloading
    condition: The outage lasts 10 s. Users keep reloading, with three attempts each.
    view: outage
    needs: # the herd of an earlier outage has left
      - traffic: {workload: users, rate: 0}
      - until: max(stat:in_queue{node=web}) < 1
      - traffic: {workload: users, rate: 10}
    steps:
      - inject: [pause, web]
      - wait: 10s
      - heal: true
    window: 18s
    figure: users who give up
    value: failed{workload=users}
    price:
      figure: users waiting at once
      value: max(in_flight{workload=users})
      noise: 10 # they arrive at a constant rate
      worth: Backoff turns giving up into waiting. Worth it for clients that have the time, such as those in the background.
    designs:
      - label: reload at once
      - label: shed load
        variant: limited
        should: help
        costs: same
        why: The server recovers as soon as the outage ends, but the users who came during it still give up.
      - {label: shed load and back off, variant: gentle, should: help, costs: more}

try:
  - run: ddsctl fault inject pause web --for 10s
    about: an outage of ten seconds, during which users keep reloading
  - label: request a page
    run: curl -sS -m 2 http://127.0.0.1:21630/
    about: wait up to two seconds, as a user does

variants:
  limited:
    about: the web server rejects requests if forty others wait
    files: {web.yaml: web-limited.yaml}
  gentle:
    about: the server sheds load, and browsers retry with backoff and jitter
    files: {web.yaml: web-limited.yaml, browser.py: browser_jitter.py}
  no-jitter:
    about: the server sheds load, and all browsers pause for exactly 5 and 10 seconds
    files: {web.yaml: web-limited.yaml, browser.py: browser_no_jitter.py}

views:
  - name: outage
    title: queue, wasted work and pages served
    widget: levels
    draw: history
    unit: /s
    series:
      - {value: "stat:in_queue{node=web}", row: queue length, part: queue, unit: requests}
      - {value: "stat:tier_worked_total_per_second{node=web, caller=left}", row: wasted work, part: wasted}
      - {value: succeeded, row: users get pages, part: pages, unit: pages/s}
    tones: {queue: warn, wasted: bad, pages: good}
    note: "wasted: the user has reloaded the page, or left"
  - name: herd
    title: queued requests
    widget: levels
    draw: history
    unit: requests
    series:
      - {value: "stat:tier_queued{node=web, caller=left}", row: user has reloaded or left, part: wasted}
      - {value: "stat:tier_queued{node=web, caller=waits}", row: user still waits, part: useful}
      - {value: succeeded, row: users get pages, part: useful, unit: /s}
    tones: {wasted: bad, useful: good}
  - name: waves
    title: requests, and what users get
    widget: levels
    draw: history
    unit: /s
    window: 25s
    series:
      - {value: "rate{from=browsers, to=web}", row: requests to web, part: requests}
      - {value: succeeded, row: users get pages, part: pages}
      - {value: failures, row: users give up, part: failed}
    tones: {requests: blue, pages: good, failed: bad}

lesson:
  - show: A quiet day
    needs: &drained
      # The herd of an earlier outage has left.
      - traffic: {workload: users, rate: 0}
      - until: max(stat:in_queue{node=web}) < 1
        figure: requests that wait at web
      - traffic: {workload: users, rate: 10}
    claims:
      - {text: the server returns a page, prints: "web: ok"}
      - {text: requests that the server gets, expect: "rate{from=browsers,to=web} > 8/s", and: "rate{from=browsers,to=web} < 12/s"}
      - {text: users who get no page, expect: "errors{workload=users} < 1%"}
  - exercise: herd
    question: The server freezes for 20 s, and users reload. How many requests pile up?
    quantity: requests waiting for the server
    baseline: without reloads
    given: 200
    conclusion: Each reload adds a request, and the queue keeps those of users who have left.
    view: herd
    moment:
      before: ["succeeded > 3"]
      when: ["stat:tier_queued{node=web, caller=left} > 200", "stat:tier_queued{node=web, caller=waits} < 100"]
      window: 1s
      mark: user has reloaded or left
      text: The server has begun to drain its queue, but most requests in it are from users who have left or reloaded.
  - exercise: afterwards
    question: The server is back, with a long queue. How many users still get no page?
    quantity: failed requests after the server is back
    baseline: before the freeze
    view: outage
    moment:
      before: ["succeeded > 3"]
      when:
        - "state{node=web, state=ready} == 1"
        - "faults == 0"
        - "stat:tier_worked_total_per_second{node=web, caller=left} > 25"
        - "succeeded < 1"
      window: 8s
      mark: users get
      main: true
      text: The server is back and busy, but it works for users who have left, so nobody gets a page.
  - exercise: short-queue
    fixes: afterwards
    problem: After the outage, the server works through a long queue of requests whose users have left, so nobody gets a page.
    quantity: failed requests after the server is back
    baseline: an unlimited queue
    result: {check: 4, label: a short queue, unit: "%", scale: 100, before: afterwards}
    conclusion: The server rejects what it cannot serve in time, so its queue stays short, and users get their pages again.
    code: Shedding load
    view: outage
    nodes: [web]
    moment:
      when: ["faults == 0", "stat:in_queue{node=web} <= 80", "succeeded > 5"]
      mark: users get
      text: The server is back, its queue is short, and users get their pages.
  - show: A crowd without jitter
    variant: no-jitter
    view: waves
    window: 8s
    claims:
      - {text: users who give up, expect: "failed{workload=users} > 50"}
    moment:
      after: ["in_flight > 150"]
      when: ["responses{from=browsers, status=503} > 10", "in_flight < 150"] # the last wave is too brief for a rate
      mark: requests to web
      text: Users who were rejected together come back together, so the server rejects many of them again.
  - exercise: backoff
    experiment: freeze
    conclusion: The server sheds load, and the browsers spread out their retries, so hardly any user gives up.
    code: Retrying with backoff and jitter
    view: outage
    nodes: [browsers]
    moment:
      when: ["faults == 0", "stat:tier_worked_total_per_second{node=web, caller=waits} > 10", "stat:in_queue{node=web} <= 80"]
      mark: users get
      text: The server is back, its queue stays short, and it works for users who are waiting.
  - show: A crowd with jitter
    variant: gentle
    view: waves
    window: 8s
    claims:
      - {text: users who give up, expect: "failed{workload=users} < 30"}
    moment:
      after: ["rate{from=browsers} > 60"]
      when: ["rate{from=browsers} < 46", "succeeded > 22", "failures < 2"]
      window: 8s
      mark: requests to web
      text: The same crowd comes back spread over time, at a rate that the server can handle.

answers: answers.yaml
exercises:
  - id: herd
    title: The size of the herd
    points: 2
    text: |
      The web server does not respond for 20 seconds. During that time, 10 new users per second want a page. Each makes three attempts, two
      seconds apart, and then gives up. The server does not notice that a user has left. How many requests are waiting when it comes back?
    predict:
      number:
        unit: requests
        min: 0
        max: 5000
        measure:
          steps:
            - traffic: {workload: users, rate: 0}
            - until: max(stat:in_queue{node=web}) < 1
            - traffic: {workload: users, rate: 10}
            - wait: 5s
            - inject: [pause, web]
            - wait: 20s
            - heal: true
          settle: 1s
          window: 3s
          value: max(stat:in_queue{node=web})
        tolerance: {relative: 0.1}
    hints:
      - text: How many users come during the outage, and how many requests does each of them send?
      - text: 200 users came during the outage. Most of them have sent three requests, but those of the last four seconds have not.
        cost: 1

  - id: afterwards
    title: The server is back
    points: 3
    needs: [herd]
    text: |
      The web server can handle 40 requests per second, and there are 10 users per second. Ten seconds ago, it came back from an outage to a
      queue of about 540 requests. It handles them in order, and drops none. Users make three attempts of two seconds each. What percentage
      of the users still get no page?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - traffic: {workload: users, rate: 0}
            - until: max(stat:in_queue{node=web}) < 1
            - until: max(stat:in_vain_per_second{node=web}) < 1
            - traffic: {workload: users, rate: 10}
            - wait: 5s
            - inject: [pause, web]
            - wait: 20s
            - heal: true
          settle: 9s
          window: 3s
          value: errors{workload=users}
          scale: 100
        tolerance: {absolute: 15}
    hints:
      - text: How long does a new request wait behind 540 others, at 40 per second? And how long does its user wait?
      - text: New users have to wait for more than two seconds, so they reload the page twice as well. How many requests per second is that?
        cost: 1

  - id: short-queue
    title: Shed load
    points: 3
    needs: [afterwards]
    text: |
      Make a copy of the lab (`ddsctl lab init thundering-herd ./my-thundering-herd`) and run it in the lab's place (`ddsctl lab up ./my-thundering-herd`). Change `web.yaml` so that users get pages
      five seconds after the outage, and apply the change (`ddsctl lab apply ./my-thundering-herd`). The server must not get faster: leave `work` and `workers` as they are.

      The key `queue` is the number of requests that may wait. Further ones are rejected immediately. But a short burst, 48 users per second
      for two seconds, must not be rejected. You cannot change what users do, so leave `browsers.yaml` as it is.
    edit:
      files: [web.yaml]
      settings: [queue]
      all: true
      checks:
        - text: each page takes as long as before
          steps: *drained
          expect: p50{workload=users} > 95ms
          window: 2s
        - text: the queue is long enough for a short peak, so hardly any of its requests is rejected
          steps:
            - traffic: {workload: users, rate: 48}
          expect: errors{from=browsers,to=web} < 4%
          window: 2s
        - text: the server handles no more than 40 pages per second, if 60 are requested
          steps:
            - traffic: {workload: users, rate: 60}
            - wait: 1s
          expect: succeeded{workload=users} < 47/s
          window: 3s
        - text: users get pages five seconds after an outage of 10 seconds
          steps:
            - inject: [pause, web]
            - wait: 10s
            - heal: true
            - wait: 5s
          expect: errors{workload=users} < 10%
          window: 3s
        - text: the herd is the same as before, so each user sends three requests within six seconds
          figure: requests of the browsers
          unit: /s
          steps:
            - inject: [pause, web]
            - wait: 7s
          expect: avg(stat:calls_per_second{node=browsers}) > 24
          window: 3s
        - text: a page is still 100 ms of work
          file: {path: web.yaml, match: '^[^#]*\bwork\W+(100ms|0?\.10*s)\b'}
        - text: the server still has four workers
          file: {path: web.yaml, match: '^[^#]*\bworkers\W+4\b'}
        - text: the timeout of a browser is still two seconds
          file: {path: browsers.yaml, match: '^[^#]*\btimeout\W+(2(\.0*)?s|2000ms)\b'}
        - text: a browser still has three attempts
          file: {path: browsers.yaml, match: '^[^#]*\battempts\W+3\b'}
        - text: a missing page still counts as an error
          file: {path: browsers.yaml, match: '^[^#]*\boptional\W+(?i:true|y|on)', absent: true}
        - text: users still reload immediately
          file: {path: browsers.yaml, match: '^[^#]*\b(backoff|budget|limit)\W+[0.]*[1-9]', absent: true}
    hints:
      - text: A user waits for two seconds. How many requests can the server handle in that time?
      - text: "Write the line `queue: 40` into `web.yaml`."
        cost: 1

  - id: backoff
    title: Add backoff and jitter
    points: 3
    needs: [short-queue]
    text: |
      With a short queue, the server recovers quickly, but three attempts last only six seconds. Make the browser in `browser.py` pause
      before each retry, with `time.sleep`, and apply the change (`ddsctl lab apply ./my-thundering-herd`). Keep the three attempts and
      their timeout, and let the pauses grow. They must suit two situations:

      - 200 users arrive during an outage of 20 seconds. More than 90 must get their page within 15 seconds after it.
      - 300 users arrive at once. More than 200 must get their page. The server accepts 44 at once, and then 40 per second.
    edit:
      files: [browser.py]
      all: true
      checks:
        - text: a browser makes three attempts of two seconds, with growing pauses
          simulated: true
          command: {node: browsers, run: [python3, /program/checks.py, pauses], timeout: 45s}
        - text: the attempts outlast an outage of 20 seconds, and users return soon after it
          simulated: true
          command: {node: browsers, run: [python3, /program/checks.py, outage], timeout: 45s}
        - text: a crowd of 300 users does not come back all at once
          simulated: true
          command: {node: browsers, run: [python3, /program/checks.py, crowd], timeout: 45s}
        # 10 new users per second, and those who came during the outage. The bound leaves room for chance.
        - text: with the short queue in web.yaml, more than 14 users per second get a page after a real outage, of whom only 10 are new
          steps:
            - wait: 2s
            - inject: [pause, web]
            - wait: 20s
            - heal: true
          expect: succeeded{workload=users} > 14/s
          window: 15s
          weight: 2
    hints:
      - text: A user who arrives early in the outage needs an attempt left at its end. And what keeps users who fail together from returning together?
      - text: "*Exponential backoff* doubles the pause after each attempt, and *jitter* makes it random. With only two pauses, the first one must already last for seconds."
        cost: 1
      - text: "After a failed attempt, call `time.sleep(random.uniform(0, 10 * 2 ** (attempt - 1)))`. Import `random` and `time`."
        cost: 1

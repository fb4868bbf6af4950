version: 1
title: Bulkheads and graceful degradation
chapter: 16
edition: 2
pattern: optional component
terms: [graceful degradation, fallback, cascading failure, bulkhead, timeout, Little's law]
summary: A shop's pages depend on an optional recommendation service. You measure what happens when it is down and when it is slow, and write a bulkhead that protects the shop.

services:
  shop: &tier
    kind: tier
    role: web shop
    ready:
      - http: {port: 8080, path: /healthz}
  catalogue: {<<: *tier, role: required}
  recommendations: {<<: *tier, role: optional}

links:
  - {from: host, to: shop, port: 8080, label: your browser}
  - {from: client, to: shop, port: 8080, label: users}
  - {from: shop, to: catalogue, port: 8080, label: products}
  - {from: shop, to: recommendations, port: 8080, label: recommendations}

workloads:
  # Each page occupies a worker of the shop for about 40 ms, so about one of its ten workers is busy.
  - name: users
    target: http://shop:8080/
    arrival: {process: constant, rate: 20}
    connections: 200
    timeout: 3s
    answered_by: X-Missing

urls:
  - {service: shop, port: 8080, scheme: http, path: /, label: the shop}

experiments:
  - name: slow-dependency
    label: slow recommendations
    about: each response from the optional service takes four seconds longer
    condition: Recommendations take 4 s longer, or 300 ms if they are mildly slow.
    view: workers
    steps:
      - inject: [delay, "recommendations->shop", --delay, 4s]
    settle: 4s
    window: 5s
    figure: pages that fail
    value: failed{workload=users}
    price:
      figure: full pages if mildly slow
      value: share{workload=users,by=nothing}
      better: higher
      steps: # recommendations occupy six workers, which the shop could spare
        - heal: true
        - until: p50{workload=users} < 200ms
        - inject: [delay, "recommendations->shop", --delay, 300ms]
      settle: 2s
      window: 4s
      worth: A bulkhead also drops recommendations that the shop could have waited for. Worth it if the page matters more.
    designs:
      - label: one pool of workers
      - {label: add a bulkhead, variant: bulkhead, should: help, costs: more}

try:
  - label: request a page
    run: curl -sSi -m 3 http://127.0.0.1:21610/ | grep -iE '^(http|x-missing|shop)'
    about: the X-Missing header names the optional parts that were left out
  - label: kill recommendations
    run: ddsctl fault inject kill recommendations
    about: compare a dead dependency with a slow one

variants:
  bulkhead:
    about: at most four pages wait for recommendations at the same time
    files: {shop.py: shop_bulkhead.py}

views:
  - name: workers
    title: blocked workers by dependency
    widget: levels
    unit: workers
    of: 10
    window: 2s
    series:
      - {value: "stat:tier_blocked_workers{node=shop}", row: "{callee}"}
  - name: pages
    title: worker pool and pages served
    widget: lanes
    window: 30s
    series:
      - {value: "state{node=recommendations, state=ready}", row: recommendations, part: running}
      - {value: "stat:tier_blocked_workers{node=shop, callee=recommendations} >= 10", row: shop's workers, part: all blocked}
      - {value: "stat:tier_blocked_workers{node=shop, callee=recommendations} >= 3", row: shop's workers, part: some blocked}
      - {value: "stat:in_queue{node=shop} >= 0", row: shop's workers, part: mostly free}
      - {value: failures, row: users get, part: errors}
      - {value: "answered{by=recommendations}", row: users get, part: plain pages}
      - {value: "answered{by=nothing}", row: users get, part: full pages}
      - {value: in_flight, row: users get, part: nothing}
    tones: {all blocked: bad, some blocked: warn, errors: bad, nothing: bad, plain pages: warn, "*": good}
    note: blocked workers wait for recommendations; a plain page has none

lesson:
  - show: A healthy shop
    claims:
      - {text: nothing is missing on the page, prints: "X-Missing: nothing"}
      - {text: pages that users get, expect: "succeeded{workload=users} > 17/s", and: "succeeded{workload=users} < 23/s"}
  - exercise: dead
    question: An optional service dies. How many of the users' requests fail?
    quantity: failed requests
    baseline: before it died
    view: pages
    nodes: [shop, recommendations]
    moment:
      when: ["state{node=recommendations, state=down} == 1", "answered{by=recommendations} > 15", "failures < 1"]
      window: 5s
      mark: users get
      text: The recommendations are dead, and users get their pages without them.
  - exercise: slow
    question: An optional service becomes slow. How many of the users' requests fail?
    quantity: failed requests
    baseline: before the slowdown
    code: The fallback
    view: pages
    nodes: [shop, recommendations]
    moment:
      when:
        - "state{node=recommendations, state=ready} == 1"
        - "stat:tier_blocked_workers{node=shop, callee=recommendations} > 9"
        - "succeeded < 3"
        - "failures > 10"
      window: 5s
      mark: shop's workers
      main: true
      text: The recommendations are only slow, but they block all of the shop's workers, and users get errors.
  - show: The damage spreads
    view: workers
    nodes: [shop, catalogue]
    window: 4s
    claims:
      - {text: requests that wait for a shop worker, expect: "avg(stat:in_queue{node=shop}) > 35"}
      - {text: requests from the shop to the catalogue, expect: "rate{from=shop,to=catalogue} < 7/s", and: "rate{from=shop,to=catalogue} > 3/s"}
    moment:
      when:
        - "stat:tier_blocked_workers{node=shop, callee=recommendations} > 9"
        - "stat:tier_blocked_workers{node=shop, callee=catalogue} < 1"
      mark: recommendations
      text: All workers wait for the recommendations, and none is left for the catalogue.
  - exercise: bulkhead
    fixes: slow
    problem: Slow recommendations block all of the shop's workers, so users get no page at all, although recommendations are optional.
    experiment: slow-dependency
    conclusion: With a bulkhead, slow recommendations block only some of the workers, so users still get their pages.
    code: A bulkhead is a semaphore
    view: workers
    nodes: [shop]
    moment:
      when:
        - "stat:tier_blocked_workers{node=shop, callee=recommendations} < 8"
        - "stat:tier_blocked_workers{node=shop, callee=recommendations} > 0.5"
        - "failures < 1"
        - "succeeded > 15"
        - "faults{kind=delay} > 0.9"
      window: 5s
      mark: recommendations
      text: The recommendations are slow, but they block only some of the workers, so users get their pages.
  - exercise: a-second
    question: A bulkhead allows four slow calls at a time. How many pages get their result?
    quantity: pages with recommendations
    view: workers
    moment:
      when: ["stat:tier_blocked_workers{node=shop, callee=recommendations} > 3", "answered{by=recommendations} > 10", "failures < 1"]
      text: The bulkhead is full, so most pages go out without recommendations.

answers: answers.yaml
exercises:
  - id: dead
    title: The recommendations are down
    text: |
      The service `recommendations` dies, so calls to it fail at once. The shop is written for *graceful degradation*: it treats
      these calls as optional. What percentage of the users' requests fail?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [kill, recommendations]
          settle: 1s
          window: 5s
          value: errors{workload=users}
          scale: 100
        tolerance: {absolute: 5}
    hints:
      - text: Look at the call to `recommendations` in `shop.yaml` (`ddsctl lab show optional-dependency shop.yaml`).
      - text: How long does it take the shop to notice that a service is not there?

  - id: slow
    title: The recommendations are slow
    points: 3
    needs: [dead]
    text: |
      `recommendations` now takes four seconds to respond. Each of the shop's ten workers blocks on it for two seconds, and then returns the
      page without it. Up to 50 requests queue for a worker. Users request 20 pages per second, and wait three seconds. What percentage of
      their requests fail?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [delay, "recommendations->shop", --delay, 4s]
          settle: 5s
          window: 5s
          value: errors{workload=users}
          scale: 100
        tolerance: {absolute: 10}
    hints:
      - text: Each page now occupies a shop worker for two seconds. How many pages can ten workers create per second?
      - text: 5 pages per second, and users request 20. How long does a request wait if fifty others are ahead of it?
        cost: 1

  - id: bulkhead
    title: Add a bulkhead
    points: 4
    needs: [slow]
    text: |
      A *bulkhead* limits how much of a shared resource one dependency can use.

      Make a copy of the lab (`ddsctl lab init optional-dependency ./my-optional-dependency`) and run it in the lab's place
      (`ddsctl lab up ./my-optional-dependency`). Write a bulkhead into `shop.py`, and apply the change
      (`ddsctl lab apply ./my-optional-dependency`).

      However slow the recommendations are, they may hold up four of the ten workers, but no more. The other workers must keep serving
      pages. Leave the timeout as it is. When the recommendations recover, pages must have them again.
    edit:
      files: [shop.py]
      all: true
      checks:
        - text: a page needs the catalogue, survives without recommendations, and keeps its timeout
          simulated: true
          command: {node: shop, run: [python3, /program/checks.py, page], timeout: 45s}
        - text: four pages wait for slow recommendations, and the others go out without them
          simulated: true
          command: {node: shop, run: [python3, /program/checks.py, crowds], timeout: 45s}
        - text: users get their pages while the recommendations are slow
          steps:
            - inject: [delay, "recommendations->shop", --delay, 4s]
            - wait: 4s
          expect: errors{workload=users} < 5%
          window: 5s
          weight: 2
        - text: the recommendations are back when they are fast again
          steps:
            - heal: true
            - wait: 2s
          expect: share{workload=users,by=nothing} > 80%
          window: 5s
          within: 8s
    hints:
      - text: The workers need to know how many of them are in that call. What should a worker do if it would be the fifth?
      - text: A *semaphore* counts free slots. Take one before the call, but never wait for it. Give it back however the call ends.
      - text: |
          Create `slots = threading.Semaphore(4)` outside the functions. In `add_optional_part`, return at once unless
          `slots.acquire(blocking=False)` is true. Call `slots.release()` in a `finally` block.
        cost: 1

  - id: a-second
    title: Slow, but not too slow
    points: 3
    needs: [bulkhead]
    text: |
      A bulkhead allows four concurrent calls to `recommendations`, and other pages skip the call. Each call now takes 0.8 seconds, which is
      within the timeout. Users request 20 pages per second. What percentage of the pages have recommendations?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            # A call on a new connection is delayed twice, and must still end before the timeout.
            - inject: [delay, "recommendations->shop", --delay, 750ms]
          settle: 3s
          window: 8s
          value: share{workload=users,by=nothing}
          scale: 100
        tolerance: {absolute: 4}
    hints:
      - text: How many calls of 0.8 seconds can be made per second if four are in progress at any time?
      - text: Five calls per second, for 20 pages.
        cost: 1

slow-hop:
  answer: d
  misconceptions:
    a: >-
      `gateway` has the longest bar, but a bar includes the time in which a service only waits for the next one.
    b: >-
      `cart` takes hardly longer than the service that it calls, so it spends its time waiting.
    c: >-
      `orders` takes hardly longer than the service that it calls. Follow the long bars further down.
    e: >-
      `stock` begins late, but look at the length of its bar. Who kept it from beginning earlier?
  explanation: |
    `pricing` takes two seconds, and `stock`, which it calls, takes a few milliseconds. So `pricing` itself needs the rest. `gateway`, `cart` and
    `orders` only wait for it, but their own metrics show the same two seconds. An alert for slow requests would reach four teams, and three of them
    would search in vain.

head:
  solution: {number: 0.2}
  wrong_numbers: [10, ">1"]
  misconceptions:
    low: A slow request is not left out on purpose either. It has the same chance as any other.
    high: That assumes that interesting requests are preferred. What does the gateway know about a request at the moment when it chooses?
  explanation: |
    Two percent of ten is 0.2 on average, so a measurement usually finds none, and sometimes one. When the gateway decides, it does not know what will
    happen. So a slow request has the same small chance as any other one, and the traces that you need for your search are usually missing. Head
    sampling is good enough to show what a typical request looks like, and it is cheap, because nothing is sent for the other 98%.

tail:
  solution:
    edits:
      - &used {file: collector.yaml, old: "processors: []", new: "processors: [tail_sampling]"}
      - &sampler {file: collector.yaml, new: "processors:\n  tail_sampling:\n    decision_wait: 5s\n    policies:\n"}
      - &slow {file: collector.yaml, new: "      - {name: slow, type: latency, latency: {threshold_ms: 1000}}\n"}
      - &failed {file: collector.yaml, new: "      - {name: failed, type: status_code, status_code: {status_codes: [ERROR]}}\n"}
  wrong:
    - about: a random tenth of the traces
      edits:
        - *used
        - *sampler
        - {file: collector.yaml, new: "      - {name: some, type: probabilistic, probabilistic: {sampling_percentage: 10}}\n"}
      fails: the slow ones
    - about: only the slow requests
      edits: [*used, *sampler, *slow]
      fails: the failed ones
    - about: the slowest requests are left out
      edits:
        - *used
        - *sampler
        - *slow
        - *failed
        - {file: collector.yaml, old: "threshold_ms: 1000", new: "threshold_ms: 1000, upper_threshold_ms: 2500"}
      fails: however slow it is
    - about: the collector decides before a slow request has ended
      edits: [*used, *sampler, *slow, *failed, {file: collector.yaml, old: "decision_wait: 5s", new: "decision_wait: 1s"}]
      fails: waits for the last span
    - about: only the failures of stock
      edits:
        - *used
        - *sampler
        - *slow
        - file: collector.yaml
          new: |2
                  - name: failed in stock
                    type: and
                    and:
                      and_sub_policy:
                        - {name: failed, type: status_code, status_code: {status_codes: [ERROR]}}
                        - {name: stock, type: string_attribute, string_attribute: {key: service.name, values: [stock]}}
      fails: wherever it fails
  explanation: |
    The collector sees the whole trace before it decides, so it keeps exactly those that you will look for. Keep some of the normal requests, too: without them, you cannot see what is
    different about the slow ones.

    `decision_wait` starts with the first span that arrives, and should be longer than your slowest requests. If the collector decides earlier, it may
    not have seen the span that shows how long the request took. And all spans of a trace must reach the same collector. With several collectors,
    something in front of them has to route spans by trace ID.

cost:
  solution: {number: 250}
  wrong_numbers: [12.5, 50]
  misconceptions:
    low: That is nearer to what is stored. Can a service know whether a trace will be kept when it sends its span?
    high: Each service sends one span for each request, however many calls it makes or gets.
  explanation: |
    250: all of them. The collector can only decide after it has received everything. Tail sampling saves storage, but the services do the same work
    as with full tracing, the network carries the same spans, and the collector needs memory for all recent traces. Head sampling saves all of that,
    because a request that is not chosen creates no spans at all.

version: 1
short_path: true
title: HTTP caching and cache stampedes
chapter: 5
pattern: caching layer
section: "Hands On: Deploying the Caching Layer"
terms: [caching, hit rate, TTL, cache invalidation, cold cache, stampede, request coalescing, stale-while-revalidate, Varnish]
summary: Varnish caches the responses of a slow service. Measure the hit rate, cause a stampede on one slow page, and see what a cold cache costs.

services:
  cache:
    kind: varnish
    role: cache
    ready:
      - http: {port: 8080, path: /healthz}
        within: 40s
  replica-1: &replica
    kind: dictionary
    role: replica
    ready:
      - http: {port: 8080, path: /readyz}
        within: 30s
    stats: {reader: prometheus, port: 8080}
  replica-2: *replica
  replica-3: *replica
  front:
    kind: web
    role: front page
    ready:
      - http: {port: 8080, path: /readyz}
        within: 30s
    stats: {reader: prometheus, port: 8080}

links:
  - {from: host, to: cache, port: 8080, label: your browser}
  - {from: client, to: cache, port: 8080, label: all requests}
  - {from: cache, to: replica-1, port: 8080, label: misses}
  - {from: cache, to: replica-2, port: 8080, label: misses}
  - {from: cache, to: replica-3, port: 8080, label: misses}
  - {from: cache, to: front, port: 8080, label: misses}

workloads:
  # A thousand words, some much more popular than others: word number k is requested 1/k times as often as the first.
  - name: readers
    target: http://cache:8080/
    arrival: {process: poisson, rate: 200}
    connections: 400
    timeout: 5s
    keys: {distribution: zipfian, s: 1, count: 1000}
    mix: [{operation: request, path: "/{number}"}]
    answered_by: X-Cache
  # A page that everyone requests.
  - name: visitors
    target: http://cache:8080/front
    arrival: {process: poisson, rate: 50}
    connections: 100
    timeout: 3s
    answered_by: X-Cache

urls:
  - {service: cache, port: 8080, scheme: http, path: /42, label: the dictionary behind its cache}

experiments:
  - name: slow-page
    label: request a slow page
    about: 50 visitors per second want a page that takes half a second to generate
    condition: All visitors want one page. It takes 500 ms, and is cached for 2 s.
    view: front
    settle: 1s
    window: 5s # the cached page expires twice
    figure: visits that take over 100ms
    value: slower{workload=visitors,than=100ms}
    price:
      figure: page age, rounded down
      command: # it reads the visitors' copy for three seconds; if that is not replaced, it will get older
        node: cache
        run:
          - bash
          - -c
          - |
            visit() { exec 3<>/dev/tcp/127.0.0.1/8080; printf 'GET /front HTTP/1.0\r\nHost: cache:8080\r\n\r\n' >&3; cat <&3; }
            end=$((${EPOCHREALTIME/./} + 3000000))
            while ((${EPOCHREALTIME/./} < end)); do visit; sleep 0.1; done | awk '
              /^Age:/ { age = $2 + 0; if (age < oldest) replaced = 1; if (age > oldest) oldest = age }
              END { print (oldest > 0 && !replaced ? "at least " : "") oldest + 0 }'
      unit: s
      noise: 0.5 # Varnish reports whole seconds
      worth: Worth it for any page that may be a few seconds old. An account balance may not.
    designs:
      - {label: no cache, variant: "off"}
      - label: add a cache
        should: help
        costs: more
        why: Visitors wait only while the expired page is being fetched again.
      - label: serve stale pages
        variant: grace
        should: help
        costs: more
        why: Visitors get the expired page while the cache fetches a new one.

try:
  - label: empty the cache
    run: ddsctl lab exec cache varnishadm -n /var/lib/varnish ban 'req.url ~ .'
    about: the replicas can handle only 60 of the 200 lookups per second
  - label: cause a stampede
    variant: stampede
  - label: look up a number
    run: curl -sS -i http://127.0.0.1:20520/2024 | grep -i -E '^(HTTP|x-cache|age)'
    about: a hit or a miss, and the response's age in seconds; try it twice

variants:
  "off":
    about: every request bypasses the cache
    files: {cache.vcl: "off.vcl"}
  stampede:
    about: every miss fetches the page itself, even if another request is already fetching it
    files: {cache.vcl: stampede.vcl}
  grace:
    about: the cache serves an expired response while it fetches a new one
    files: {cache.vcl: grace.vcl}

outcome:
  figures:
    - name: p99 of lookups
      value: "p99{workload=readers}"
      unit: s
      bad_if: "> 250ms"
      bad: "the slowest lookups take {value}"

views:
  - name: hits
    title: cache hits and misses
    widget: shares
    unit: /s
    series:
      - {value: "answered{workload=readers}", row: lookups, part: "{by}"}
      - {value: "answered{workload=visitors}", row: front page, part: "{by}"}
    tones: {hit: good, miss: purple}
  - name: front
    title: front page visits and fetches
    widget: levels
    draw: history
    window: 30s
    series:
      - {value: "succeeded{workload=visitors}", row: visitors, part: visitors, unit: visits/s}
      - {value: "rate{from=cache, to=front}", row: page fetches, part: fetches, unit: /s}
      - {value: "waiting{from=cache, to=front}", row: concurrent fetches, part: fetches}
    tones: {visitors: good, fetches: purple}
  - name: waits
    title: requests that wait for a fetch
    widget: levels
    unit: /s
    series:
      - {value: "succeeded{workload=visitors}", row: front page visits, part: visits}
      - {value: "stat:coalesced_per_second{node=cache}", row: requests that wait, part: wait}
    tones: {visits: good, wait: purple}
    note: a few of those that wait are word lookups
  - name: queues
    title: cache misses and replica queues
    widget: levels
    draw: history
    window: 30s
    unit: /s
    series:
      - {value: "answered{workload=readers, by=hit}", row: cache hits, part: hit}
      - {value: "rate{from=cache, to=replica-*}", row: misses, part: miss}
      - {value: "waiting{from=cache, to=replica-*}", row: queued at replicas, part: queue, unit: requests}
    tones: {hit: good, miss: purple, queue: cyan}

tools:
  varnishadm: {node: cache, run: [varnishadm, -n, /var/lib/varnish]}

lesson:
  - show: A miss and a hit
    needs:
      - run: {node: cache, run: [varnishadm, -n, /var/lib/varnish, ban, "req.url == /2024"], timeout: 30s}
      - until: errors{workload=readers} < 1%
    claims:
      - {text: "the first lookup is a miss, and the second one a hit", prints: '(?is)x-cache: miss.*x-cache: hit'}
      - {text: the response is valid for 30 seconds, prints: 'max-age=30'}
      - {text: median latency of all lookups, expect: "p50{workload=readers} < 25ms"}
  - exercise: hit-rate
    question: The cache keeps each response for 30 s. How many lookups does it serve?
    quantity: cache hit rate
    view: hits
    moment:
      when: ["answered{workload=readers, by=hit} > 120", "answered{workload=readers, by=miss} < 40"]
      window: 5s
      mark: lookups
      text: The cache answers most lookups by itself, and leaves only a few to the replicas.
  - exercise: emptied
    question: The cache is emptied under load. What do users notice?
    answered_by: Empty the cache
  - show: Empty the cache
    event: The cache has been emptied.
    conclusion: Lookups miss, and queue at the replicas, but do not fail. They are slow until the cache has filled again.
    conclusion_if: [lookups that fail == 0]
    quantity: lookup latency (90th percentile)
    baseline: with a warm cache
    view: queues
    needs: [{until: "p90{workload=readers} < 200ms"}]
    claims:
      - {text: lookups that hit, expect: "share{workload=readers,by=hit} < 80%"}
      - {text: p90 latency of lookups, label: after the flush, expect: "p90{workload=readers} > 200ms"}
      - {text: lookups that fail, expect: "errors{workload=readers} < 2%"}
    moment:
      when: ["waiting{from=cache, to=replica*} > 15"]
      window: 2s
      mark: queued at replicas
      main: true
      text: The cache has been emptied. While it fills again, many more lookups go to the replicas, and have to queue there.
  - show: The cache fills again
    view: queues
    claims:
      - {text: lookups that hit, expect: "share{workload=readers,by=hit} > 80%"}
      - {text: p90 latency of lookups, expect: "p90{workload=readers} < 150ms"}
  - exercise: gathered
    question: Many visitors want one cached page. How many requests reach its origin?
    quantity: requests that reach the origin
    baseline: sent by visitors
    given: 50
    conclusion: Varnish coalesces simultaneous misses into one request to the origin.
    code: Cache lifetimes in Varnish
    view: hits
    moment:
      when: ["answered{workload=visitors, by=hit} > 30", "answered{workload=visitors, by=miss} < 3"]
      window: 8s
      mark: front page
      text: "The front page has hardly any misses: visitors who wait for somebody else's fetch count as hits."
  - exercise: grace
    fixes: gathered
    problem: Each time the front page expires, its visitors wait for up to half a second while the cache fetches it again.
    experiment: slow-page
    conclusion: With a cache, some visitors still wait for each new fetch. If it serves the stale page in the meantime, nobody does.
    view: waits
    moment:
      when: ["stat:coalesced_per_second{node=cache} < 4", "succeeded{workload=visitors} > 30", "p99{workload=visitors} < 0.1"]
      mark: requests that wait
      text: Visitors get the stale page while the new one is fetched, so they no longer wait.
  - show: A stampede
    quantity: concurrent fetches of the same page
    conclusion_if: [without it > with request coalescing]
    readings:
      - {label: with request coalescing, given: 1, unit: fetches}
      - {label: without it, value: "waiting{from=cache, to=front}", unit: fetches}
    view: front
    variant: stampede
    window: 5s
    claims:
      - {text: requests per second that reach front, expect: "stat:http_requests_total_per_second{node=front} > 4"}
    moment:
      when: ["waiting{from=cache, to=front} > 3"]
      window: 1s
      mark: concurrent fetches
      text: Every visitor who arrives while the page is being generated starts another fetch.

answers: answers.yaml
exercises:
  - id: hit-rate
    title: The hit rate
    points: 3
    text: |
      Users send 200 lookups per second. There are a thousand words, and some are much more popular than others: in any 30 seconds, users ask for
      about 800 different ones. The cache keeps each response for 30 seconds. What is its *hit rate*, the percentage of lookups that it serves itself?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - until: p90{workload=readers} < 200ms
          settle: 100ms
          window: 8s
          value: share{workload=readers,by=hit}
          scale: 100
        # All responses of a new cache expire at about the same time, so its hit rate swings around 89% at first.
        tolerance: {absolute: 9}
    hints:
      - text: How many lookups arrive in 30 seconds? How often can one word miss in that time?
      - text: At most 800 of 6,000 lookups miss.
        cost: 1

  - id: gathered
    title: Everyone wants the same page
    points: 3
    text: |
      `/front` takes half a second to generate and may be cached for two seconds. Fifty visitors per second request it, so about 25 of them find it
      missing each time. By default, Varnish runs only one fetch of a page at a time. How many requests per second reach the service `front`?
    predict:
      number:
        unit: requests/s
        min: 0
        max: 60
        measure:
          settle: 100ms
          window: 8s
          value: stat:http_requests_total_per_second{node=front}
        tolerance: {absolute: 0.3}
    hints:
      - text: Twenty-five visitors arrive while the page is being generated. Does each of them cause a request to `front`?
      - text: Varnish sends a single request, and the other visitors wait for the same response. So there is one request every 2.5 seconds.
        cost: 1

  - id: emptied
    title: A cold cache
    text: |
      A *cold cache* is one that holds nothing yet. You empty the cache while 200 lookups per second arrive, half of them for the 25 most popular
      words. The three replicas can handle only 60 per second, and up to 150 more can wait there. What do users notice?
    predict:
      choices:
        - {key: a, text: "nothing, because the popular words are back in the cache immediately"}
        - {key: b, text: "for a few seconds lookups take much longer, then everything is as before"}
        - {key: c, text: "everything stays slow from then on, because overloaded replicas never catch up"}
        - {key: d, text: "only errors, because the replicas reject the excess"}
    hints:
      - text: Half of all lookups are for the 25 most popular words. For how long do all 200 lookups per second miss?
      - text: "Try it: `ddsctl lab exec cache varnishadm -n /var/lib/varnish ban 'req.url ~ .'` empties the cache, and `ddsctl lab watch` shows the effect."
        cost: 1

  - id: grace
    title: No more waiting
    points: 3
    needs: [gathered]
    text: |
      Every 2.5 seconds, some visitors have to wait up to half a second for the front page. But it hardly matters whether the page they see is two seconds old
      or four.

      Make a copy of the lab (`ddsctl lab init caching-layer ./my-caching-layer`) and run it in the lab's place (`ddsctl lab up ./my-caching-layer`). Change only `cache.vcl`, so
      that nobody has to wait while the page is being fetched again. The front page must still be valid for two seconds, and `front` must not get more requests
      than before. Nobody may get a page that expired more than a minute ago. Apply the change (`ddsctl lab apply ./my-caching-layer`).
    edit:
      files: [cache.vcl]
      all: true
      checks:
        - text: the front page still takes half a second to generate
          file: {path: compose.yaml, match: '^[^#]*\b500ms'}
        - text: the front page is still valid for two seconds
          figure: TTL
          unit: s
          command: &validity
            node: cache
            run:
              - sh
              - -c
              - |
                varnishlog -n /var/lib/varnish -d -b -q 'BereqURL eq "/front"' -i TTL |
                  awk '$2 == "TTL" { seconds = $4 } END { print seconds + 0 }'
            timeout: 20s
            number: {min: 2, max: 2}
          within: 3s
        - text: nobody has to wait, for as long as a fetch takes
          figure: grace period
          unit: s
          command: &stale
            node: cache
            run:
              - sh
              - -c
              # The log rounds to whole seconds, so 1 means more than half a second.
              - |
                varnishlog -n /var/lib/varnish -d -b -q 'BereqURL eq "/front"' -i TTL |
                  awk '$2 == "TTL" { seconds = $5 } END { print seconds + 0 }'
            timeout: 20s
            number: {min: 1}
        - text: after a quiet night, nobody gets a page that expired more than a minute ago
          figure: grace period
          unit: s
          command: {<<: *stale, number: {max: 60}}
        - text: the front page is still fetched every few seconds
          figure: fetches of the front page
          unit: /s
          expect: stat:http_requests_total_per_second{node=front} > 0.27
          window: 8s
          within: 10s
        - text: hardly any visitor has to wait for it
          expect: slower{workload=visitors,than=100ms} < 6%
          window: 8s # several fetches; a shorter or repeated window could miss them by chance
          weight: 2
        - text: visitors get the page, and not an error
          expect: errors{workload=visitors} < 2%
          window: 8s
        - text: it is not fetched more often than before
          figure: fetches of the front page
          unit: /s
          expect: stat:http_requests_total_per_second{node=front} < 0.9
          window: 8s
        - text: a page that was fetched in the background is valid for just as long
          figure: TTL
          unit: s
          command: *validity
    hints:
      - text: Varnish can serve an expired response and fetch a new one in the background.
      - text: The setting `beresp.grace` defines for how long. `10s` is enough.
        cost: 1

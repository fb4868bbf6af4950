version: 1
title: Serverless functions and cold starts
chapter: 8
pattern: function, decorator
section: "Hands On: Adding Request Defaulting Prior to Request Processing"
terms: [serverless function, FaaS, decorator, cold start, scale to zero, provisioned concurrency, Little's law]
summary: A serverless function fills in defaults for a strict API. It runs only while it is needed, and you measure what a cold start costs.

services:
  program: {kind: install, role: init}
  functions:
    kind: functions
    role: decorator
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  api:
    kind: ledger
    role: api
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  stock:
    kind: ledger
    role: slow service
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}

links:
  - {from: host, to: functions, port: 8080, label: your orders}
  - {from: host, to: api, port: 8080, label: bypassing the decorator}
  - {from: client, to: functions, port: 8080, label: orders and price requests}
  - {from: client, to: api, port: 8080, label: complete orders}
  - {from: functions, to: api, port: 8080, label: completed orders}
  - {from: functions, to: stock, port: 8080, label: price lookups}

workloads:
  # One order in four is complete, one lacks the quantity, and two have only an item and a currency.
  - name: shoppers
    target: http://functions:8080/orders
    arrival: {process: poisson, rate: 12}
    connections: 8
    timeout: 5s
    keys: {count: 500, prefix: "item-"}
    mix: &orders
      - {operation: request, body: '{"item":"{key}","quantity":2,"shipping":"express","currency":"USD"}'}
      - {operation: request, body: '{"item":"{key}","shipping":"express","currency":"EUR"}'}
      - {operation: request, weight: 2, body: '{"item":"{key}","currency":"EUR"}'}
    answered_by: X-Function-Start
  # Similar orders without the function in between, for comparison. They have to be complete.
  - &direct
    name: direct
    target: http://api:8080/orders
    arrival: {process: poisson, rate: 12}
    connections: 8
    timeout: 5s
    keys: {count: 500, prefix: "item-"}
    mix:
      - {operation: request, body: '{"item":"{key}","quantity":1,"shipping":"standard","currency":"EUR"}'}
  - &prices
    name: prices
    target: http://functions:8080/price?item={key}
    arrival: {process: poisson, rate: 2}
    connections: 32
    timeout: 5s
    keys: {count: 500, prefix: "item-"}
    answered_by: X-Function-Start
  # One request every two seconds.
  - &rare
    name: rare
    target: http://functions:8080/cancel
    arrival: {process: constant, rate: 0.5}
    connections: 1
    timeout: 5s
    keys: {count: 500}
    mix:
      - {operation: request, body: '{"order":{number}}'}
    answered_by: X-Function-Start

urls:
  - {service: functions, port: 8080, scheme: http, path: /functions.txt, label: its running processes}
  - {service: api, port: 8080, scheme: http, path: /orders.txt, label: the API behind the function}

experiments:
  - name: incomplete-orders
    label: send incomplete orders
    about: three in four shoppers leave out a field that the API requires
    condition: Three in four orders lack a field that the API requires.
    window: 8s
    figure: rejected orders
    value: errors{workload=shoppers}
    price:
      figure: median latency
      value: p50{workload=shoppers}
      noise: 0.0015 # the median of a hundred requests
      worth: Worth a few milliseconds if you can change neither the clients nor the API.
    designs:
      - {label: straight to the API, variant: undecorated}
      - label: add the decorator
        should: help
        costs: more
        why: The function fills in the missing fields, and is one more hop for every order.
  - name: cold-starts
    label: call a rare function
    about: one call every two seconds; the host stops an idle process after 500 ms
    condition: A call comes every 2 s, and an idle process is stopped after 500 ms.
    view: warmth
    window: 10s
    figure: median latency of a rare call
    value: p50{workload=rare}
    price_in_words: You pay for a process day and night, even without any calls.
    designs:
      - label: scale to zero
      - label: keep a process warm
        variant: warm
        should: help
        why: One process keeps running between the calls, so none waits for a cold start.

try:
  - run: curl -sS -i --data '{"order":1}' http://127.0.0.1:20800/cancel | grep -E '^(HTTP|X-Function-Start|Server-Timing)'
    about: a cold or a warm start, and its duration in milliseconds
  - label: send a partial order
    run: curl -sS --data '{"item":"tea","currency":"EUR"}' http://127.0.0.1:20800/orders
    about: the decorator fills in the missing fields
  - label: bypass the decorator
    run: curl -sS --data '{"item":"tea","currency":"EUR"}' http://127.0.0.1:20801/orders
    about: the same order, straight to the API
  - label: raise the traffic
    run: ddsctl traffic set prices --rate 8
    undo: ddsctl traffic set prices --rate 2
    about: how many processes does the slow function need?
  - label: pause all traffic
    run: ddsctl traffic set --pause
    undo: ddsctl traffic set --resume
    about: watch the functions scale to zero

variants:
  warm:
    about: keeps a process of the rarely used function running, even without requests
    files: {functions.yaml: functions-warm.yaml}
  in-memory:
    about: the rarely used function loads an index when its process starts
    files: {cancel.py: cancel_memory.py}
  background:
    about: the rarely used function responds at once, and finishes its work in a thread
    files: {cancel.py: cancel_background.py}
  undecorated:
    about: the shoppers send their orders straight to the API
    workloads:
      - {<<: *direct, name: shoppers, mix: *orders}
      - *direct
      - *prices
      - *rare

outcome:
  figures:
    - name: "cold starts: orders"
      value: "answered{workload=shoppers, by=cold}"
      total: "answered{workload=shoppers}"
      window: 5s
      bad_if: "> 20%"
      bad: "{value} of orders wait for a cold start"
      good: orders find a warm process
    - name: "cold starts: rare"
      value: "answered{workload=rare, by=cold}"
      total: "answered{workload=rare}"
      window: 5s
      bad_if: "> 50%"
      bad: "{value} of rare calls need a cold start"

views:
  - name: processes
    title: processes by function
    widget: levels
    draw: cells
    unit: processes
    of: 12
    series:
      - {value: "stat:function_busy", row: "{function}", part: busy}
      - {value: "stat:function_starting", row: "{function}", part: cold start}
      - {value: "stat:function_idle", row: "{function}", part: idle}
    tones: {busy: good, cold start: warn, idle: idle}
  - name: starts
    title: cold starts over time
    widget: lanes
    window: 30s
    series:
      - {value: "answered{workload=shoppers}", row: "shoppers (frequent)", part: "{by} start"}
      - {value: "answered{workload=prices}", row: "prices (occasional)", part: "{by} start"}
      - {value: "answered{workload=rare}", row: rare, part: "{by} start"}
      # Always 0. These keep a row measured between two of its requests.
      - {value: "succeeded{workload=prices} < 0", row: "prices (occasional)", part: warm start}
      - {value: "succeeded{workload=rare} < 0", row: rare, part: warm start}
    tones: {warm start: good, cold start: warn}
  - name: warmth
    title: cold and warm starts
    widget: shares
    unit: /s
    window: 5s
    series:
      - {value: "answered{workload=shoppers|rare, by=warm}", row: "{workload}", part: warm start}
      - {value: "answered{workload=shoppers|rare, by=cold}", row: "{workload}", part: cold start}
      - {value: "succeeded{workload=rare} < 0", row: rare, part: warm start} # always 0, as above
    tones: {warm start: good, cold start: warn}
    note: a call that finds no idle process waits for a new one

lesson:
  - show: An incomplete order
    experiment: incomplete-orders
    conclusion: With the decorator, the unchanged API accepts every order.
    code: The decorator
    claims:
      - {text: the API rejected the order that came directly, prints: '"missing":\["quantity","shipping"\]'}
      - {text: it stored the one that came through the function, prints: shipping standard}
      - {text: shopper orders that fail, expect: "errors{workload=shoppers} < 2%"}
    window: 2s
  - exercise: currency
  - exercise: rare-is-cold
    question: One client calls a small function rarely, and the shoppers call a larger one often. Whose requests take longer?
    answered_by: Cold and warm
  - show: Cold and warm
    quantity: median latency by client
    view: warmth
    claims:
      - {text: the response says how the time was spent, prints: 'Server-Timing: .*start'}
      - {text: cold starts among rare requests, expect: "share{workload=rare,by=cold} > 90%"}
      - {text: their median latency, label: rare, expect: "p50{workload=rare} > 10ms"}
      - {text: cold starts among shopper requests, expect: "share{workload=shoppers,by=cold} < 10%"}
      - {text: their median latency, label: shoppers, expect: "p50{workload=shoppers} < 50ms"}
    window: 4s
    moment:
      when: ["answered{workload=rare, by=cold} > 0", "answered{workload=shoppers, by=warm} > 3"]
      window: 5s
      mark: rare
      main: true
      text: The function that is rarely called needs a new process, while the frequent one finds a warm one.
  - exercise: how-many-processes
    question: "8 requests per second take half a second each. How many processes are busy?"
    quantity: busy processes, on average
    view: processes
    moment:
      when: ["stat:function_busy{function=price} > 2"]
      window: 8s
      mark: price
      text: The traffic keeps several processes of price busy at the same time.
  - exercise: six-at-a-time
    view: processes
  - show: No traffic
    view: processes
    claims:
      - {text: no process of defaults is left, prints: '(?m)^defaults +0 '}
      - {text: no process of price is left, prints: '(?m)^price +0 '}
      - {text: no process of cancel is left, prints: '(?m)^cancel +0 '}
  - exercise: keep-one-warm
    fixes: Cold and warm
    problem: The host stops idle processes, so each call of a rarely used function has to wait for a cold start.
    experiment: cold-starts
    conclusion: A process waits for the rare requests, so none of them needs a cold start.
    code: Scaling to zero
    view: warmth
    moment:
      when: ["stat:function_idle{function=cancel} > 0.7", "answered{workload=rare, by=cold} == 0", "answered{workload=shoppers} > 3"]
      window: 5s
      mark: rare
      text: A process waits for the rare requests, so none of them needs a cold start.
  - exercise: data-in-memory
    question: A rarely called function loads an index for 1 s at its start. A lookup takes under 1 ms. How long does a request take?
    quantity: median latency of cancel
    conclusion: Every process loads the index again, and then serves a single request.
    view: warmth
  - exercise: background-work
    question: A function responds at once, and returns the items of the order in a thread. Which items get back to the stock?
    answered_by: Work in the background
  - show: Work in the background
    quantity: two cancelled orders, quiet and busy
    readings:
      - {label: response to each, match: '"(cancelled)": true'}
      - {label: items returned only for, match: 'order busy'}
    conclusion: More requests followed the order busy, and kept its process alive. After the order quiet, the host stopped the process and its thread.
    variant: background
    needs:
      - traffic: {workload: rare, rate: 0}
    claims:
      - {text: the busy process has returned the items, prints: 'order busy'}
      - text: those of the quiet order were never returned
        command: {node: stock, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/returns?order=quiet"], match: '^\[\]'}
  - exercise: sustained-load

answers: answers.yaml
exercises:
  - id: rare-is-cold
    title: Who waits longer?
    text: |
      The function `cancel` only prints a line, and the workload `rare` calls it every two seconds. The function `defaults` has to call another
      service, and the workload `shoppers` calls it twelve times per second. The host stops an idle `cancel` process after half a second, and an idle
      `defaults` process after two. Starting a process takes much longer than a call. Whose requests take longer?
    predict:
      choices:
        - {key: a, text: "neither: only the first request of each workload is slow"}
        - {key: b, text: "`shoppers`: more work, and many requests for few processes"}
        - {key: c, text: "`rare`: every one of its requests is slow"}
        - {key: d, text: "`shoppers`, except for an occasional slow request from `rare`"}
    hints:
      - text: "`ddsctl traffic show faas-decorator rare` groups the requests by the header `X-Function-Start`."
      - text: An idle process of `cancel` keeps running for half a second. Compare that with the time between two requests.
        cost: 1

  - id: how-many-processes
    title: Busy processes
    points: 3
    text: |
      A process works on one request at a time. The function `price` needs half a second per request, because it asks the service `stock`. Its traffic
      rises to 8 requests per second. How many processes are busy at the same time, on average?

      The check raises the rate and measures.
    predict:
      number:
        unit: processes
        min: 0
        max: 100
        measure:
          steps:
            - traffic: {workload: shoppers, rate: 1}
            - traffic: {workload: prices, rate: 8}
          settle: 3s
          window: 12s
          value: avg(stat:function_work_seconds_total_per_second{node=functions})
        tolerance: {absolute: 1.2}
    hints:
      - text: 8 requests arrive per second. How many seconds of work do they bring?
      - text: "Little's law: the number of requests in progress is the rate times the duration of each."
        cost: 1

  - id: six-at-a-time
    title: Keep six processes busy
    points: 2
    needs: [how-many-processes]
    text: |
      Now solve it the other way round. Set the rate of the workload `prices` so that about six processes are busy on average:
      `ddsctl traffic set faas-decorator prices --rate N`. Change nothing else.
    do:
      all: true
      checks:
        - text: more than 4.5 processes are busy on average
          figure: busy processes
          expect: avg(stat:function_work_seconds_total_per_second{node=functions}) > 4.5
          window: 5s
          within: 9s
        - text: fewer than 7.5 processes are busy on average
          figure: busy processes
          expect: avg(stat:function_work_seconds_total_per_second{node=functions}) < 7.5
          window: 5s
          within: 12s
        - text: fewer than 2 % of the requests fail
          expect: errors{workload=prices} < 2%
          window: 4s
        # The first two checks count all functions, and a stalled machine keeps processes busy as well.
        - text: enough requests for prices arrive to keep that many busy at half a second each
          expect: asked{workload=prices} > 9.5/s
          window: 12s
    hints:
      - text: Use the same law, and solve it for the rate.
      - text: Divide six by half a second.
        cost: 1

  - id: currency
    title: Another default value
    points: 3
    text: |
      The API has always required a `currency`, and clients have always sent one. A new client does not. It sends a `country` instead, or
      nothing at all, so its order `{"item":"tea"}` is rejected with status 422.

      Make a copy of the lab (`ddsctl lab init faas-decorator ./my-faas-decorator`) and change its `defaults.py`: if an order has no
      currency, use `USD` for the country `US`, and `EUR` otherwise. Keep any currency, quantity and shipping that the client has chosen. Apply your change
      (`ddsctl lab apply ./my-faas-decorator`); the API stays as it is.
    edit:
      files: [defaults.py]
      all: true
      checks:
        - text: each order gets the right currency, and keeps what the client has chosen
          simulated: true
          command: {node: functions, run: [python3, /checks/faas-decorator/checks.py, orders], timeout: 30s}
        - text: an order without a currency is accepted
          steps: # orders of an earlier attempt must not count
            - run: {node: api, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/forget"]}
          command:
            node: api
            run: [/ddsctl, node, fetch, --body, '{"item":"check-none"}', --method, POST, "http://functions:8080/orders"]
            match: number
          within: 2s
        - text: its currency is EUR
          command: {node: api, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/orders?item=check-none&limit=1"], match: '"currency":"EUR"'}
        - text: the other clients' orders still succeed
          expect: errors{workload=shoppers} < 2%
          window: 4s
    hints:
      - text: "`DEFAULTS` is a dictionary. In `{**DEFAULTS, **request[\"data\"]}`, the client's values overwrite the defaults."
      - text: "`{**DEFAULTS, \"currency\": \"USD\" if request[\"data\"].get(\"country\") == \"US\" else \"EUR\", **request[\"data\"]}`"
        cost: 2

  - id: keep-one-warm
    title: Keep one process warm
    points: 3
    needs: [rare-is-cold]
    text: |
      Users complain that cancelling an order is slow. Make sure that no request of the workload `rare` waits for a process to start. But
      when all traffic stops, at most one process may be left four seconds later, for all functions together.

      In `my-faas-decorator/functions.yaml`, each function can have `idle`, its idle timeout, and `keep`, the number of processes that never stop.
      Apply your change with `ddsctl lab apply ./my-faas-decorator`.
    edit:
      files: [functions.yaml]
      settings: [functions.*.idle, functions.*.keep]
      all: true
      checks:
        - text: no request of rare waits for a cold start
          steps:
            - traffic: {workload: rare, rate: 0.5}
          expect: share{workload=rare,by=cold} == 0
          window: 11s # at least five requests
          within: 13s
          weight: 2
        - text: without traffic, at most one process is left
          figure: processes
          steps:
            - traffic: {workload: shoppers, rate: 0}
            - traffic: {workload: prices, rate: 0}
            - traffic: {workload: rare, rate: 0}
            - wait: 4s
          expect: max(stat:function_processes{node=functions}) <= 1
          window: 2s
    hints:
      - text: Which function does `rare` call, and how much time passes between two of its requests?
      - text: "Give `cancel` either `keep: 1` or an `idle` of more than two seconds. Leave the other functions unchanged."
        cost: 2

  - id: data-in-memory
    title: Data in memory
    points: 2
    variant: in-memory
    text: |
      Not all code suits a function. `cancel` now looks each order up in an index. It loads the index into memory at the top of its file, which
      takes one second. A lookup takes less than a millisecond. As at first, the host stops an idle `cancel` process after half a second.

      A request arrives every three seconds. What is their median latency, in milliseconds?
    predict:
      number:
        unit: ms
        min: 0
        max: 10000
        measure:
          steps:
            - traffic: {workload: rare, rate: 0.33}
          settle: 1s
          window: 10s
          value: p50{workload=rare}
          scale: 1000
        tolerance: {absolute: 400}
    hints:
      - text: The index is in the memory of a process. How long does that process live?
      - text: Each request starts a new process, which runs the file from its first line.
        cost: 1

  - id: background-work
    title: Work after the response
    text: |
      Another version of `cancel` responds at once, and starts a thread that returns the order's items to the stock. That takes three seconds.
      The host stops a process half a second after its last response, and kills it if it has not exited a second later. Which items get back
      to the stock?
    predict:
      choices:
        - {key: a, text: "all: a process is not idle while one of its threads works"}
        - {key: b, text: "none: the thread ends when the function returns"}
        - {key: c, text: "only those of orders after which the process gets more requests"}
        - {key: d, text: "all, because the host repeats work that was interrupted"}
    hints:
      - text: The host sees only requests and responses. What makes it keep a process?

  - id: sustained-load
    title: When a server is cheaper
    text: |
      A provider charges 4 cents for each hour in which a function's process is busy. A server that can run one such process costs 1 cent per
      hour, busy or not. `price` needs half a second per request. Above which steady request rate is the server cheaper?
    predict:
      choices:
        - {key: a, text: "one request every two seconds"}
        - {key: b, text: "two requests per second"}
        - {key: c, text: "eight requests per second"}
        - {key: d, text: "none: a function never pays for idle time"}
    hints:
      - text: For what fraction of an hour can a process be busy for 1 cent?
      - text: "Little's law: the number of busy processes is the rate times half a second."
        cost: 1

rare-is-cold:
  answer: c
  misconceptions:
    a: That is how a service behaves, because it keeps running. Is the process of the first request still there when the second one arrives?
    b: A call to another service takes a few milliseconds. What else may a request have to wait for, and does heavy traffic make that more likely?
    d: The requests of `rare` come at fixed intervals, so chance plays no part. Each one finds the same situation.
  explanation: |
    What matters is the gap between two requests. For `rare`, it is two seconds, which is always longer than the half second for which an
    idle process of `cancel` is kept. So every request has to wait for a new process. Those of `defaults` are kept for two seconds, and the
    probability of such a gap between `shoppers` is e^(-12·2): practically never.

    A function that is called rarely is cheap, and slow every time. A function that is called often pays for its start once.

how-many-processes:
  solution: {number: 4}
  wrong_numbers: [1, 8]
  misconceptions:
    low: A process that waits for `stock` cannot take another request. It counts as busy for the whole time.
    high: A process is free again as soon as it has responded, so one process handles several requests per second.
  explanation: |
    *Little's law* says that concurrency is the arrival rate times the duration: 8 requests per second that take half a second each make 4 requests in
    progress, no matter in which order they arrive. That is an average; at times, eight processes are busy.

    The host starts as many processes as there are simultaneous requests. The limit `concurrency` therefore also limits the load: twelve
    processes can handle at most 24 requests per second, and requests start to queue well before that.

six-at-a-time:
  solution:
    commands: [ddsctl traffic set faas-decorator prices --rate 12]
  wrong:
    - about: six times half a second
      commands: [ddsctl traffic set faas-decorator prices --rate 3]
      fails: more than 4.5
    - about: as many requests as the function can handle
      commands: [ddsctl traffic set faas-decorator prices --rate 24, sleep 3]
      fails: fewer than 7.5
  explanation: |
    The answer is 12 requests per second. On a busy machine, each request takes a little longer than half a second, so more processes are
    busy at the same rate. That is why the number of busy processes is worth watching: it shows you that the work has become slower.

currency:
  solution:
    edits:
      - {file: defaults.py, old: "{**DEFAULTS, ", new: '{**DEFAULTS, "currency": "USD" if request["data"].get("country") == "US" else "EUR", '}
  wrong:
    - about: one default for all countries
      edits: [{file: defaults.py, old: '"standard"}', new: '"standard", "currency": "EUR"}'}]
      fails: the right currency
    - about: USD for every order that has a country
      edits:
        - {file: defaults.py, old: "{**DEFAULTS, ", new: '{**DEFAULTS, "currency": "USD" if "country" in request["data"] else "EUR", '}
      fails: the right currency
    - about: the rule overwrites the client's currency
      edits:
        - {file: defaults.py, old: '["data"]}', new: '["data"], "currency": "USD" if request["data"].get("country") == "US" else "EUR"}'}
      fails: the right currency
    - about: a default only for the countries in a list
      edits:
        - {file: defaults.py, old: "{**DEFAULTS, ", new: '{**DEFAULTS, "currency": "EUR" if request["data"].get("country") in (None, "DE", "PT") else "USD", '}
      fails: the right currency
  explanation: |
    The decorator knows what clients forget. The API knows what a complete order is. Neither needs to know the other's part. A rule that
    exists only for one client, or only for a transition period, fits into a dozen lines. You can deploy them in seconds and remove them
    later, and the API's own code never needs a special case.

keep-one-warm:
  solution:
    about: The host keeps one idle process running, so that a rare request need not start one.
    variant: warm
  wrong:
    - about: an idle time that is still shorter than the gap between two requests
      edits: [{file: functions.yaml, old: "idle: 500ms", new: "idle: 1s"}]
      fails: waits for a cold start
    - about: every function keeps a process
      edits: [{file: functions.yaml, old: "    idle:", new: "    keep: 1\n    idle:"}]
      fails: at most one process
  explanation: |
    Each process that you keep costs memory all the time, here about 10 MB. Cloud providers charge for such always-warm instances. AWS Lambda calls
    them *provisioned concurrency*.

    With `keep: 1`, even the first request is warm, but a second one at the same time is not. With a longer `idle`, the process stops
    after a long pause, and the first request after the pause has to wait. Which setting is better depends on the gaps between requests.

data-in-memory:
  solution: {number: 1100}
  wrong_numbers: [1, 100, "<1000"]
  misconceptions:
    low: A service loads its data once. Is the process that has loaded the index still there when the next request arrives?
    high: A request waits for its own process only. The host does not wait for the idle timeout before it responds.
  explanation: |
    A little more than a second: the start of the process, and then the index. Data in memory pays off only if many requests share it, and a
    function cannot count on its process. `keep` would hide the delay until a second request arrives at the same time. A search index or a large
    model belongs in a service, which gets no requests until it is ready.

background-work:
  answer: c
  misconceptions:
    a: The host knows nothing about threads. For it, a process is idle from the moment of its response.
    b: A thread belongs to the process, not to the call. It goes on for as long as the process lives.
    d: The host has received a successful response. How would it know that anything is left to do?
  explanation: |
    The thread survives only if other requests keep its process alive. So the code passes a load test, and loses work on a quiet night, without any
    error. AWS Lambda even freezes a process between two requests. Finish the work before you respond, or put it into a queue. Work that takes
    longer than a function's timeout needs a worker that keeps running.

sustained-load:
  answer: a
  misconceptions:
    b: At that rate, a process is busy all the time, and the function costs 4 cents per hour. When does it cost only 1?
    c: That keeps four processes busy, for 16 cents per hour. A higher price per busy hour favours the server sooner, not later.
    d: It pays nothing while it is idle, but four times as much while it is busy. What if it is busy most of the time?
  explanation: |
    At 0.5 requests per second, a process is busy for a quarter of the time, and both cost 1 cent per hour. At the 8 requests per second that you have
    measured, four processes are busy: 16 cents as functions, and 6 cents on six servers, which leaves room for bursts. Functions are cheap for rare
    or bursty work. Under sustained load, you pay extra for a scale to zero that never happens.

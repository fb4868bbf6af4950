slow-stage:
  answer: d
  misconceptions:
    a: The response to a sign-up only says that the event is on disk. Has any function run by then?
    b: That would be true for a single shared queue. But the host keeps a queue for each function.
    c: "That assumes that a process is free for every event. A function has a limit on its processes: can they keep up?"
  explanation: |
    The user waits only until the event is on disk. Emails and subscriptions have separate queues, so one stage does not hold up the other. But six
    processes complete only two requests per second, while five are needed, including the retries. So the backlog grows for as long as the service is
    slow.

    The pipeline takes the work out of the user's waiting time, but the work itself stays the same. A stage that is too slow on average
    never catches up.

at-once-errors:
  solution: {number: 64}
  wrong_numbers: [1, 36, 50, 80]
  misconceptions:
    low: The worst service does not decide alone. A sign-up fails if any of its three calls fails.
    high: The calls fail independently, and a sign-up fails only once, however many of its services are in trouble.
  explanation: |
    64%. The probabilities of success multiply: 0.5 · 0.9 · 0.8 = 0.36. So each additional service makes the result worse, and even on a good day, 28%
    fail. The latencies add up as well.

    The pipeline has the same failures, but it retries and nobody sees them. It can do that because nobody is waiting. (Some users who saw an error
    still received an email: their sign-up was half done.)

name-missing:
  solution:
    edits: [&name {file: welcome.py, old: 'user["name"]', new: 'user.get("name", "reader")'}]
    commands: ["curl -s -X POST http://127.0.0.1:20820/dead/retry"]
  wrong:
    - about: users without a name are skipped
      edits: [{file: welcome.py, old: "    letter = ", new: "    if \"name\" not in user:\n        return\n    letter = "}]
      fails: without a name gets an email
    - about: no email has a name any more
      edits: [{file: welcome.py, old: 'user["name"]', new: '"reader"'}]
      fails: still greeted
    - about: errors are ignored, so that no event is dead-lettered
      edits: [*name, {file: welcome.py, old: "status >= 400", new: "False"}]
      fails: even if mail rejects
    - about: the function is fixed, but the old events are not retried
      edits: [*name]
      fails: the dead-letter queue is empty
    - about: the old events are deleted
      edits: [*name]
      commands:
        - ddsctl lab exec functions rm /data/events.db
        - ddsctl fault inject kill functions
        - ddsctl fault heal --all
        - ddsctl lab exec mail /ddsctl node fetch --until ok --timeout 30s http://functions:8080/healthz
      fails: the earlier users
      undo: ["curl -s -X POST http://127.0.0.1:20821/forget"] # the users whose events the wrong solutions have lost
  explanation: |
    An event that always fails is a *poison message*. Retrying it forever would take capacity away from the others, so the host keeps it in the
    dead-letter queue. A bug then costs the affected users some time and nothing else, provided that a person looks at these events, fixes the
    program, and retries them.

once-each:
  solution:
    edits:
      - &subscribe {file: subscribe.py, old: "subscriber, timeout", new: 'subscriber, {"Idempotency-Key": request["id"]}, timeout'}
      - {file: welcome.py, old: ", letter)", new: ', letter, {"Idempotency-Key": request["id"]})'}
  wrong:
    - about: only subscriptions have a key
      edits: [*subscribe]
      fails: one email and one subscription
    - about: the user's name is the key
      edits: [*subscribe, {file: welcome.py, old: ", letter)", new: ', letter, {"Idempotency-Key": user.get("name", "reader")})'}]
      fails: one email and one subscription
  explanation: |
    The host had sent the request, but died before it received the response. It cannot know whether the request was handled, so it repeats
    it. The key tells the newsletter service that it has already seen this request.

    The ID of `account-made` is derived from the ID of the `sign-up` that caused it. If that event is handled twice, the events that follow have the
    same IDs again. This way, each sign-up takes effect exactly once, although each stage only guarantees at-least-once delivery.

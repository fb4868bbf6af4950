herd:
  solution: {number: 540}
  wrong_numbers: [200, 600]
  misconceptions:
    low: A user who reloads or gives up does not take the earlier request back. It stays at the frozen server.
    high: Users do not reload forever. Each one sends three requests at most, and the last users have not had time for all three.
  explanation: |
    More than 500. Of the 200 users, 160 have sent three requests, 20 have sent two, and 20 have sent one: 540. The web server could not
    notice that most of these users have left. Now it finds all of their requests at once. That is the thundering herd.

afterwards:
  solution: {number: 100}
  wrong_numbers: [0]
  misconceptions:
    low: >-
      Spare capacity only helps a user whose turn comes in time. The server works in order: who is ahead of a new user, and for how long?
  explanation: |
    Nobody gets a page. A new request waits for about 13 seconds, and its user for two. So each new user reloads the page twice, too, which makes 30 requests per second instead of 10. The server
    handles 40, so the queue gets shorter by only 10 requests per second. It takes about 46 seconds until fewer than 80 requests wait, which is two seconds of work. Then the first
    user gets a page again. An outage of 20 seconds has lasted for more than a minute.

short-queue:
  solution:
    about: The server queues only one second of work, and rejects the rest at once.
    variant: limited
  wrong:
    - about: hardly any queue
      edits: [{file: web.yaml, new: "queue: 1\n"}]
      fails: a short peak
    - about: users who never reload
      edits: [{file: browsers.yaml, old: "attempts: 3", new: "attempts: 1"}]
      fails: the herd is the same
    - about: more workers
      edits: [{file: web.yaml, old: "workers: 4", new: "workers: 20"}]
      fails: no more than 40 pages
    - about: faster pages
      edits: [{file: web.yaml, old: "work: 100ms", new: "work: 20ms"}]
      fails: each page takes
    - about: errors are hidden
      edits: [{file: browsers.yaml, old: "attempts: 3", new: "attempts: 3, optional: true"}]
      fails: still counts as an error
  explanation: |
    With a queue of 40, a request waits for one second at most, and its user is still there. The server rejects hundreds of old requests
    within a moment, which is almost no work, and then handles only requests that somebody waits for. This is called load shedding. A much
    shorter queue would also reject requests in a short burst, whose users would gladly have waited.

backoff:
  solution:
    variant: gentle
  wrong:
    - about: more attempts
      edits: [{file: browser.py, old: page.attempts, new: "12"}]
      fails: three attempts
    - about: backoff without jitter
      variant: gentle
      edits: [{file: browser.py, old: "random.uniform(0, longest)", new: longest / 2}]
      fails: a crowd
    - about: a backoff that is much shorter than the outage
      variant: gentle
      edits: [{file: browser.py, old: BACKOFF = 10, new: BACKOFF = 2}]
      fails: outlast
    - about: a backoff that is much longer than the outage
      variant: gentle
      edits: [{file: browser.py, old: BACKOFF = 10, new: BACKOFF = 60}]
      fails: outlast
  explanation: |
    With random pauses of up to 10 and 20 seconds, the same three attempts cover up to 36 seconds instead of six. So most users are still
    there when the web server is back, and it gets fewer requests during the outage.

    In this outage, users fail one after another, so the length of the pauses does the work. Jitter matters when many fail at the same
    moment, as in the crowd.

hit-rate:
  solution: {number: 87}
  wrong_numbers: [20, 80, 100, "<85"]
  misconceptions:
    low: A word misses only once, and then hits until its response expires. Compare the number of words with the number of lookups.
    high: Even a popular word expires and must be fetched again, and many rare words are not in the cache when someone wants them.
  explanation: |
    In 30 seconds, 6,000 lookups arrive, and each of the 800 words misses at most once. So about 87% hit. The exact average is 89%, and the figure swings
    around it for a while, because the responses in a new cache expire together.

    Popular words nearly always hit: the first one is requested eight hundred times in its thirty seconds. The least popular ones hit less than half
    the time. With a TTL of 60 seconds you would get 94%, with 15 seconds 83%. So the first few seconds of caching bring most of the benefit.

gathered:
  solution: {number: 0.4}
  wrong_numbers: [0, 10, 25, "<0.3", ">0.5"]
  misconceptions:
    low: The page expires again and again, and each time somebody has to fetch it.
    high: That assumes that each visitor who finds the page missing fetches it. What else could the cache do with them while a fetch is running?
  explanation: |
    One request every 2.5 s, which is 0.4 per second on average. The measurement is so short that it counts only two to four of these requests, so it
    shows between 0.25 and 0.5. The first visitor who finds no valid page triggers a fetch, and the cache remembers that this fetch is in progress.
    Visitors who arrive in the meantime wait for it instead of triggering another one. This is called *request coalescing*.

emptied:
  answer: b
  misconceptions:
    a: The popular words are back quickly, but they are only half of the lookups. Can the replicas handle the rest at first?
    c: That would be true if the load on the replicas stayed the same. What does each of their responses do to it?
    d: A replica does not reject a lookup when it is busy. There is room to wait, and the users are patient.
  explanation: |
    In the first second, more than half of the lookups miss, which is about twice as many as the replicas can handle. But each response fills the
    cache for everyone who looks up the same word, and the popular words come first. After a few seconds, fewer than 60 lookups per second reach the
    replicas, and they work through the queue that has built up. The system recovers because the load on the replicas drops by itself. If the clients
    had timed out and retried in the meantime, it might not have dropped.

grace:
  solution:
    about: The cache serves the expired page while it fetches the new one, so that nobody waits.
    variant: grace
  wrong:
    - about: the page stays valid for longer
      edits: [{file: cache.vcl, old: beresp.ttl = 2s, new: beresp.ttl = 60s}]
      fails: valid for two seconds
    - about: a grace period that is shorter than a fetch
      edits: [{file: cache.vcl, old: beresp.grace = 0s, new: beresp.grace = 400ms}]
      fails: as long as a fetch takes
    - about: old pages for ever
      edits: [{file: cache.vcl, old: beresp.grace = 0s, new: beresp.grace = 1d}]
      fails: more than a minute ago
    - about: a faster front page
      edits: [{file: compose.yaml, old: 500ms, new: 5ms}]
      fails: half a second to generate
  explanation: |
    This is also known as *stale-while-revalidate*. After the two seconds, the first visitor gets the stale page immediately and triggers a fetch in
    the background. Visitors during the next half second also get the stale page. The page is now up to 2.5 s old instead of 2 s. Serving a stale
    page because the origin is down is a different policy, *stale-if-error*. Both need a limit. Without one, the first visitor after a
    quiet night would get the previous evening's page.

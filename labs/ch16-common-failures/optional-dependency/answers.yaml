dead:
  solution: {number: 0}
  wrong_numbers: [100]
  misconceptions:
    high: The shop does not need a response from this service, and a call to a dead one fails at once. What does the shop do next?
  explanation: |
    None, or very few. Nothing accepts connections there any more, so each call fails within milliseconds, and the shop returns the page without recommendations.
    That is *graceful degradation*. This is the failure that people have in mind when they call a component optional, and the one that they test.

slow:
  solution: {number: 100}
  wrong_numbers: [0]
  misconceptions:
    low: Two seconds are less than three, but only for a page that gets a worker at once. What do the shop's ten workers do during those two seconds?
  explanation: |
    All of them. Each page occupies a worker for two seconds, so ten workers create five pages per second. Users request 20. The queue is full after a few seconds. From
    then on, a request is either rejected immediately, or it waits behind fifty others for ten seconds, and its user has left by then. The shop needs
    20 pages per second × 2 s = 40 workers (Little's law), and it has ten. The timeout limits how long a page waits, but not how many pages wait at the same time.

bulkhead:
  solution:
    about: At most four workers may wait for recommendations, and the others return the page without them.
    variant: bulkhead
  wrong:
    - about: a short timeout
      edits: [{file: shop.py, old: "call.send()  # blocks", new: "call.send(0.1)  # blocks"}]
      fails: keeps its timeout
    - about: a worker waits for a free slot
      variant: bulkhead
      edits: [{file: shop.py, old: blocking=False, new: ""}]
      fails: four pages
    - about: a failed call keeps its slot
      variant: bulkhead
      edits: [{file: shop.py, old: "finally:", new: "else:"}]
      fails: four pages
  explanation: |
    Bulkheads are named after the walls that divide a ship's hull: a leak fills one compartment, but not the ship. Slow recommendations can
    now occupy four of the ten workers. The other six are enough for 20 pages per second, because a page without recommendations takes about
    20 ms.

a-second:
  solution: {number: 25}
  wrong_numbers: [0, 20, 100]
  misconceptions:
    low: These calls are within the timeout, so each one that is made succeeds. The limit counts calls at a time, not calls per second.
    high: A response within the timeout only helps a page that may make the call. What happens to a page while four others are waiting?
  explanation: |
    A quarter. Four calls at a time that take 0.8 seconds each are five calls per second, for 20 pages. The others are shown without recommendations, immediately. So the limit has a
    price: while the recommendations are somewhat slow, most pages lack them, although the shop could have waited. A higher limit shows more recommendations and leaves fewer workers for
    the rest. When the recommendations are fast, 20 calls per second × 20 ms = 0.4 calls are in progress on average, so four are enough.

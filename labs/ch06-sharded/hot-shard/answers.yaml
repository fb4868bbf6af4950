its-share:
  solution: {number: 51, personal: "{{requests * 0.51}}"}
  wrong_numbers: [29, 33, 62, "{{requests * 0.29}}", "{{requests * 0.33}}", "{{requests * 0.62}}"]
  misconceptions:
    low: Equal numbers of pages do not mean equal numbers of requests. And the first page is not the only one on this shard.
    high: The first page is only one of many. The requests for all the others are spread over three shards.
  explanation: |
    About half: 29% for the first page, and about 22% for the other pages of the shard. The hash distributes keys and knows nothing about their
    popularity. The greater the skew, the less an even spread of keys helps.
  personal: |
    About {{requests * 0.51}}, which is half: 29% for the first page, and about 22% for the other pages of the shard. The hash distributes keys and
    knows nothing about their popularity. The greater the skew, the less an even spread of keys helps.

who-fails:
  solution: {number: 25, personal: "{{requests * 0.25}}"}
  wrong_numbers: [12, 15, 50, 100, "<18", "{{requests * 0.15}}", "{{requests * 0.5}}", "<{{requests * 0.18}}"]
  misconceptions:
    low: It is not only the requests beyond the limit that fail. A page that is ready after its user has left uses up capacity, too.
    high: The overload stays on one shard, and even that one delivers many pages in time. Users of the other shards notice nothing.
  explanation: |
    About a quarter. The hot shard's excess load is about 12% of all requests. About as many fail because their page is ready just after the user has
    given up, so it was generated for nothing. No other requests fail. The other shards have spare capacity, but they cannot use it for pages that
    they do not have. Two of the three machines are partly idle while requests queue up at the third.

    The users of the hot shard who do get a page have waited for up to two seconds. If requests arrive faster than the shard can answer them, everyone
    in the queue waits, not just the excess.
  personal: |
    About {{requests * 0.25}}, a quarter. The hot shard's excess load is about 12% of all requests. About as many fail because their page is ready
    just after the user has given up. No other requests fail. The other shards have spare capacity, but they cannot use it for pages that they do not
    have.

split-or-replicate:
  answer: b
  misconceptions:
    a: Half of the keys is not half of the work. How many machines can serve the first page after a split?
    c: Both replicas hold all pages, but each request goes to only one of them.
    d: It is the same page, but the queue for it comes from the limit of one machine. Does the page have to be on only one?
  explanation: |
    You cannot split a single key. The shard only gets rid of other keys, and these have few requests: it still gets 45% of all requests instead of 51%, which
    is still more than it can handle. A replica takes half of the requests for every key, including the first one. So split a shard that has too many keys or
    too much data, and replicate a shard that gets too many requests. The price of a replica is memory, and every write has to reach all replicas.

cool-it:
  solution:
    about: Only the hot shard gets a second replica, which halves its load without moving a key.
    edits:
      - &replica {file: compose.yaml, old: "shard-c: {", new: "shard-c: {scale: 2, "}
  wrong:
    - about: a faster machine
      edits: [{file: compose.yaml, old: 'shard-c, --workers, "1"', new: 'shard-c, --workers, "4"'}]
      fails: one more container
    - about: a replica also for a shard that is not hot
      edits: [*replica, {file: compose.yaml, old: "shard-a: {", new: "shard-a: {scale: 2, "}]
      fails: shard-a still has one
  explanation: |
    Each replica now gets a quarter of all requests, about as much as `shard-a`. You did not have to move data, and every key is still on the same shard. When
    the page is no longer popular, you can remove the replica again. This is the advantage of replicated shards: each shard can have as many replicas as the
    popularity of its keys requires, and the number can follow the load.

moved-by-consistent:
  solution: {number: 25}
  wrong_numbers: [0, 33, 75, ">30"]
  misconceptions:
    low: >-
      The new shard gets no keys of its own: each of its keys belonged to another shard before. How many does it need for a fair share?
    high: >-
      The fair share counts the new shard, too. And the old shards keep their points, so a key moves only if one of the new points is now the next one after it.
  explanation: |
    A quarter, or 1/N of the keys with N shards, including the new one. The new points take over some keys,
    and all other keys stay where they are. No method can move fewer keys, because the new shard has to get its share from
    somewhere. Your measurement can differ by a few percent, because the points are at random positions.

moved-by-modulo:
  solution: {number: 75}
  wrong_numbers: [25, 67, 100, "<70"]
  misconceptions:
    low: Keys do not only move to the new shard. A key stays only if both divisors leave the same remainder, and that is rare.
    high: Some hashes have the same remainder for both divisors, and their keys stay. Try the first few numbers.
  explanation: |
    Three quarters. Of every 12 consecutive hashes, only 3 have the same remainder modulo 3 and modulo 4, so only a quarter of the keys stay. In
    general, when N shards become N+1, only 1/(N+1) of the keys stay. So the more shards you have, the closer you get to moving everything, while a
    ring moves less and less.

ten-shards:
  answer: b
  misconceptions:
    a: Those fractions came from the numbers three and four. A fair share of ten shards is smaller, and fewer remainders agree.
    c: The new shard's share counts the new shard, too. And a few hashes have the same remainder for both divisors.
    d: Modulo hashing does not get gentler as the cluster grows. How often are the remainders modulo 9 and modulo 10 equal?
  explanation: |
    A tenth and nine tenths. Of the numbers from 0 to 89, only 0 to 8 have the same remainder for both: 9 of 90. You add shards because your service
    is growing. With modulo hashing, that step hurts more the larger you get. With the ring, it hurts less.

what-the-store-pays:
  solution: {number: 50}
  wrong_numbers: [25, 75, 100]
  misconceptions:
    low: A page that moves does not take its cached copy along. That is also true if it moves between two of the old shards.
    high: A page that stays on its shard is still a hit, and the two groups of users lose different fractions.
  explanation: |
    Half: 30 requests per second from the ring and 90 from modulo hashing, which is 120 of 240. A store behind a cache is sized for the misses of a
    normal day. If you reshard with modulo hashing, the store suddenly gets nearly all the requests that the cache used to answer. That lasts until
    every page has been requested once. Many outages have started with the words "we only added a machine".

make-it-consistent:
  solution:
    about: A hash ring replaces modulo hashing, so that only the new shard's share of the pages moves.
    variant: ring
  wrong:
    - about: four shards from the start, so that none is ever added
      edits: [{file: shards.sh, old: 'seq "$shards"', new: seq 4}]
      fails: takes over its share
    - about: the new shard gets only half of its share
      edits: [{file: shards.sh, old: "modulo 'hash $key'", new: "modulo 'hash $key consistent' | sed '/shard-[123]:/s/;/ weight=2;/'"}]
      fails: takes over its share
    - about: any shard may cache any page
      edits: [{file: shards.sh, old: "modulo 'hash $key'", new: modulo random}]
      fails: no others move
    - about: the ring is used only for three shards or more
      edits: [{file: shards.sh, old: "modulo 'hash $key'", new: "modulo \"hash \\$key $([ $shards -lt 3 ] || echo consistent)\""}]
      fails: no others move
    - about: the ring is used only for the pages of the workload
      edits:
        - file: shards.sh
          old: "way modulo 'hash $key'"
          new: "echo 'map $key $known { ~^page- $key; }'; way modulo 'hash x$known consistent'"
      fails: takes over its share
  explanation: |
    With this one word, only a quarter of the keys move when you add a shard, not three quarters. The switch itself moves most keys one last time, so
    you would do it at night. But if machines come and go by themselves, because of autoscaling or failures, no time of day is quiet. Then you need
    the ring from the start.

key-too-specific:
  solution: {number: 3}
  wrong_numbers: [1, 30]
  misconceptions:
    low: That needs all requests for the page to meet at one shard. Do two users have the same hash?
    high: The user's name only chooses the shard. A shard that has fetched the page serves it to every user.
  explanation: |
    Three, one for each shard. Requests with the same response no longer meet at one shard, so every shard ends up with a copy of every popular
    page. Three shards then hold no more different pages than one, and adding a fourth only adds misses. Leave everything out of the shard key
    that does not change the response.

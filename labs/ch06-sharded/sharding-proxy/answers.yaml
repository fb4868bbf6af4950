moved-by-consistent:
  solution: {number: 25}
  explanation: |
    A quarter, or 1/N of the keys with N shards, including the new one. The new points take over some keys,
    and all other keys stay where they are. No method can move fewer keys, because the new shard has to get its share from
    somewhere. Your measurement can differ by a few percent, because the points are at random positions.

moved-by-modulo:
  solution: {number: 75}
  explanation: |
    Three quarters. Of every 12 consecutive hashes, only 3 have the same remainder by 3 and by 4, so only a quarter of the keys stays. In general, when N
    shards become N+1, only 1/(N+1) of the keys stays. So the more shards you have, the closer you get to moving everything, while a ring moves less and less.

ten-shards:
  answer: b
  explanation: |
    A tenth and nine tenths. Of the numbers from 0 to 89, only 0 to 8 have the same remainder by both: 9 of 90. You add shards because your service is
    growing. With the remainder, that step hurts more the larger you get. With the ring, it hurts less.

what-the-store-pays:
  solution: {number: 50}
  explanation: |
    Half: 30 requests per second from the ring and 90 from the remainder, which is 120 of 240. A store behind a cache is sized for the misses of a normal day.
    If you change the divisor of the remainder, it suddenly gets nearly all the requests that the cache used to answer. That lasts until every page has been
    requested once. Many outages have started with the words "we only added a machine".

make-it-consistent:
  solution:
    edits: [{file: shards.sh, old: "modulo 'hash $key'", new: "modulo 'hash $key consistent'"}]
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
    With this one word, only a quarter of the keys moves when you add a shard, not three quarters. The switch itself moves most keys one last time, so you would do it at
    night. But if machines come and go by themselves, because of autoscaling or failures, no time of day is quiet. Then you need the ring from the start.

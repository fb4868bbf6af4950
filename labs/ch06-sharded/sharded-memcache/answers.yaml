hit-rate:
  solution: {number: 63}
  wrong_numbers: [21, 100, ">65"]
  misconceptions:
    low: The shards are not replicas. Each holds different pages, so their space adds up.
    high: >-
      A page does not stay cached once it has been read: a full shard evicts one for each new one. How many fit?
  explanation: |
    564 of 900, which is 63%. If all pages are equally popular, it does not matter which ones the cache holds: the hit rate is the fraction
    that fits. An uneven ring does not change that here, because every shard is full. It matters only if one shard has free space, which
    cannot help another one that is too full.

    In reality, pages are seldom equally popular. If a few pages get most of the requests, the same memory gives you a much better hit rate, because the cache
    keeps the pages that are requested often.

working-set:
  solution:
    commands: [ddsctl traffic set sharded-memcache readers --keys uniform --key-count 450 --key-prefix page-]
  wrong:
    - about: far fewer pages
      commands: [ddsctl traffic set sharded-memcache readers --keys uniform --key-count 200 --key-prefix page-]
      fails: about 450 pages
    - about: a few pages are much more popular than the others
      commands: [ddsctl traffic set sharded-memcache readers --keys zipfian --key-count 450 --key-prefix page-]
      fails: all equally often
    - about: half of the 450 pages get nearly all requests
      commands: [ddsctl traffic set sharded-memcache readers --keys hotset --hot-fraction 0.45 --key-count 450 --key-prefix page-]
      fails: all equally often
  explanation: |
    A working set of 450 pages fits into the space for 564. Only the ratio of working set to space matters. The same cache answers every request for
    450 pages, and misses more than a third of those for 900. A service that grows slowly will one day outgrow its cache, without anyone having
    changed anything.

a-shard-less:
  solution: {number: 42}
  wrong_numbers: [0, 30, 63, 67, ">45"]
  misconceptions:
    low: The other shards keep their keys and their pages. Only the lookups for one shard are lost, and some of those were misses before.
    high: The lost shard's keys never hit again, and the other shards were not hitting every time either.
  explanation: |
    Two thirds of 63%, which is 42%. Before, the store got 37% of 120 requests per second, about 45. Now it gets 58%, about 70. You lost a third of the cache,
    and the load on the store grew by half. It can handle 100 requests per second, so it survives the loss of one shard.

    A failed cache lookup does not fail the request as long as the store has capacity to spare. Without any cache, the store would get all 120
    requests per second. Its queue would fill up, and one request in six would fail, because of machines that "only" held copies.

eject:
  answer: c
  misconceptions:
    a: A key with a shard is not yet a page in memory. Did the two shards have any space left?
    b: The keys of the dead shard do get hits again. But where does the space for their pages come from?
    d: On a ring, only the dead shard's keys move. And even keys that move get hits again, once the caches are warm.
  explanation: |
    The two shards take over the keys, but they get no more memory. They were full already, so each page of `cache-2` evicts one of their own. They
    hold 376 of the 900 pages, which is 42%, exactly as before. Ejection turns errors into misses. It brings hits back only if the other shards have
    free space.

fourth-shard:
  solution:
    about: A fourth shard adds its memory to the cache, so that more pages fit.
    variant: four
  wrong:
    - about: more memory instead of another shard
      edits: [{file: compose.yaml, old: memory-limit=2, new: memory-limit=4}]
      fails: 8 MiB of space
    - about: the fourth shard replaces the third
      edits: [{file: twemproxy.yml, old: cache-3, new: cache-4}]
      fails: three in four requests
  explanation: |
    The hit rate is rising towards 752 of 900, which is 84%.
    Each shard adds as much as the one before, until everything fits. After that, another one adds nothing. So the question is what
    a miss costs you. Here it takes 30 ms instead of one, and adds load to the store. When you added the shard, a quarter of the keys moved to it, but their
    pages did not. So the hit rate dropped before it rose.

invalidate:
  solution:
    about: An edit saves the page and then deletes its copy. A TTL limits how long a copy can be stale if that fails.
    variant: invalidate
  wrong:
    - about: the edit replaces the cached page instead of deleting it
      variant: invalidate
      edits: [{file: app.py, old: "        cache.delete(key)", new: "        cache.set(key, page, ttl=300)"}]
      fails: the text that the store has
    - about: cached pages never expire
      variant: invalidate
      edits: [{file: app.py, old: ", ttl=300)", new: ")"}]
      fails: at most five minutes
  explanation: |
    Save first, and then delete. In the other order, a reader can cache the old text again between the two calls. Deleting is also safer than
    writing the new text into the cache, because two editors can reach the store in one order and the cache in the other.

    The store and the cache share no transaction, so two gaps remain. The delete can fail. And a reader that has fetched the old text can
    cache it just after the delete. The TTL does not close these gaps, but it limits how long the page stays stale. A shorter TTL gives you
    fresher pages, and the store more requests.

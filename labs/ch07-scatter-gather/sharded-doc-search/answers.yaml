missing:
  solution: {number: 75}
  wrong_numbers: [0, 100]
  misconceptions:
    low: The root does not need every leaf for a result. Each of the others finds the matches among its own verses.
    high: The leaves are not copies of each other. Who else has the verses of the dead one?
  explanation: |
    About 75%. The hash spreads the verses so that each leaf holds a fair sample of the text. Each leaf therefore has about a quarter of the verses
    with a common word. For a rare word, with only a few verses, the share is a matter of chance.

    Suppose one leaf held the whole New Testament instead. Then it would have all verses with `jesus`. When it dies, a query for that word
    finds nothing, and while it lives, it does all the work for that word.

stuck:
  answer: b
  misconceptions:
    a: That is what a deadline alone would do. But a root can also remember which leaf has failed.
    c: That would happen if the root waited for as long as its clients do. It has a deadline of its own, and results from three shards.
    d: That needs a second copy of the verses. Here, each verse is on one leaf only.
  explanation: |
    Without a deadline of its own, the root would wait for the slowest leaf, in this case forever. With a deadline, it responds with whatever has
    arrived by then, and reports what is missing. After three failures in a row, the root stops asking the leaf and so no longer waits for it. It
    checks once a second whether the leaf is healthy again.

    No other leaf holds the data of `leaf-2`, so the results stay partial.

whose-word:
  solution:
    commands: [ddsctl fault inject kill leaf-1]
  wrong:
    - about: a leaf that holds other words
      commands: [ddsctl fault inject kill leaf-2]
      fails: "`light` fails"
    - about: all leaves
      commands: ["for n in 1 2 3 4; do ddsctl fault inject kill leaf-$n; done"]
      fails: "`jesus`"
  explanation: |
    `leaf-1` holds `light`, so every query for that word alone fails with it. Queries that need no word from this leaf are not affected at
    all.

    If the index is partitioned by document, a dead leaf takes a little from every result. If it is partitioned by term, some queries lose everything
    and others lose nothing. Which one is better depends on how useful a partial result is.

copies:
  solution:
    about: Each shard is stored on two leaves, so that the root can ask the other one.
    variant: replicated
  wrong:
    - about: partial answers become errors
      edits: [{file: root.py, old: "if not found:", new: "if missing:"}]
      fails: whichever leaf is dead
    - about: the root avoids the leaves that the check kills
      edits: [{file: root.py, old: "[leaves[shard]]", new: "[leaves[shard | 1]]"}]
      fails: some of the shards
    - about: every leaf holds everything
      edits: [{file: root.py, old: "[leaves[shard]]", new: "leaves"}]
      fails: some of the shards
    - about: the last shard gets no replica
      edits: [{file: root.py, old: "[leaves[shard]]", new: "leaves[shard : shard + 2]"}]
      fails: whichever leaf is dead
  explanation: |
    The *replication factor*, the number of copies of each shard, is now two. If each leaf holds its own shard and its predecessor's, every shard is
    available as long as no two neighbours are dead. This doubles the memory (see `leaf_held` in the leaves' metrics), and the leaf that steps in has
    twice the work. At full load, it may be the next one to fail.

    A leaf can replace only the leaves whose data it also holds. In `doc-search`, every leaf can replace every other, because each one
    holds everything.

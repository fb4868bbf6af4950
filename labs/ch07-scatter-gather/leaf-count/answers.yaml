fifty:
  solution: {number: 39.5}
  wrong_numbers: [1, 50]
  misconceptions:
    low: A query is not an average of its leaves. It needs all of them, so each leaf is another chance to be slow.
    high: >-
      The chances do not simply add up: some queries meet two slow leaves, and count only once. Work out how likely it is that none is slow.
  explanation: |
    0.99^50 is 0.605: three queries in five are fast, and two in five (39.5%) are slow. One slow response in a hundred does not change the median of a
    single leaf, but here it almost reaches the median of all queries.

    In general, a query to n leaves is slow with probability 1 - (1 - p)^n. For small p that is almost n times p, and never more.

the-other-way:
  answer: c
  misconceptions:
    a: That is the lab as it is now, and you have measured how many of its queries are slow.
    b: A square root appears when chance averages out. Nothing averages out here, because one slow leaf is enough.
    d: Probabilities multiply if all leaves have to be slow at once. How many slow leaves does it take to make a query slow?
  explanation: |
    p is 0.0002, one in five thousand. The 99th percentile of a query to fifty leaves is about the 99.98th percentile of a single leaf.
    So a latency that nobody looks at decides how long users wait.

    Making a leaf that reliable is expensive and often impossible. It is cheaper to accept slow responses, and not to wait for them.

hedge:
  solution:
    about: If a leaf is late, the root also asks its replica, and takes the first response.
    variant: hedged
  wrong:
    - about: the second leaf is asked when the query is slow already
      edits: [{file: root.py, old: "HEDGE_AFTER = None", new: "HEDGE_AFTER = 0.45"}]
      fails: a single slow leaf
    - about: fast answers use up the budget
      variant: eager
      fails: fewer than one query in five
    - about: a short deadline cuts off the slow answers
      variant: eager
      edits: [{file: root.py, old: "DEADLINE = 3.0", new: "DEADLINE = 0.35"}]
      fails: does not give up
  explanation: |
    A shard is now slow only if both of its leaves are slow: one time in ten thousand. With fifty shards, 1 - (1 - 0.0001)^50 of the queries are slow:
    half a percent instead of 39.5%. You may measure more, because a busy machine has slow moments in which all leaves are slow together. Hedging
    helps only against delays that are independent of each other.

    It costs one extra request per slow response, so one in a hundred, and a few more at moments when nothing was really slow. Asking both leaves from
    the start would also save the time `HEDGE_AFTER`, and double the number of requests.

fewer:
  solution:
    commands: [ddsctl lab scale leaf=10]
  wrong:
    - about: a tenth fewer leaves
      commands: [ddsctl lab scale leaf=45]
      fails: few enough leaves
    - about: two leaves do all the work
      commands: [ddsctl lab scale leaf=2]
      fails: to share the work
  explanation: |
    With ten leaves, 1 - 0.99^10 = 9.6% of the queries are slow. Each leaf now has five times the documents, and five times the work per query. It
    reads for 22 ms instead of 4 ms, and every query pays for that.

    This is the trade-off in scatter/gather: with more leaves, each one does less, but the slowest of them is slower.

four-words:
  solution: {number: 28 ms}
  explanation: |
    Four lookups at the same time take as long as one: 20 ms. The two rounds of requests add the rest, usually 5 to 15 ms, and more on a
    busy machine.

    The second round is the price of distributing words: the leaves send only numbers, and only the root knows which verses are in all
    lists. It pays off when a lookup costs more than a round trip.
  personal: |
    Four lookups at the same time take as long as one: 20 ms. The two rounds of requests add twice the delay, {{delay * 2}} ms, and another 5 to 15 ms.

    The second round is the price of distributing words: the leaves send only numbers, and only the root knows which verses are in all lists. It pays off only
    if a lookup costs more than a round trip.

slowest:
  answer: b
  explanation: |
    There is no answer without the last list. With four words on four leaves, every query needs the slow leaf, so every query is as slow
    as the slowest leaf. The latency of scatter/gather is the latency of its slowest part.

    The other leaves are idle while the root waits.

dead-leaf:
  answer: c
  explanation: |
    The lab loses a quarter of its capacity, and nothing else. If a leaf does not answer, the root asks the next one. At first that can cost
    half a second per query, because the root has to wait for a timeout. After three failures in a row, it stops using the leaf.

    You paid for this in advance. Each leaf holds the whole index, so the index cannot be larger than what one leaf can hold.

hedge:
  solution:
    edits: [{file: root.yaml, old: "after: 0s, budget: 0.1", new: "after: 60ms, budget: 0.5"}]
  wrong:
    - about: too small a budget
      edits: [{file: root.yaml, old: "after: 0s, budget: 0.1", new: "after: 60ms, budget: 0.1"}]
      fails: nine out of ten
    - about: every lookup is sent twice
      edits: [{file: root.yaml, old: "after: 0s, budget: 0.1", new: "after: 1ms, budget: 1"}]
      fails: on time are sent only once
    - about: a short deadline drops the late lookups
      edits:
        - {file: root.yaml, old: "after: 0s, budget: 0.1", new: "after: 60ms, budget: 0.1"}
        - {file: root.yaml, old: "deadline: 1s", new: "deadline: 200ms"}
      fails: does not give up
  explanation: |
    When a lookup is late, the root asks a second leaf as well, and uses the first answer that arrives. The query takes the time `after`
    plus one lookup, instead of more than 300 ms. The root cancels the late request, so that the slow leaf does no useless work.

    Here this costs 25 % more requests, because a quarter of all lookups is late. The budget protects you on the day when every leaf is
    late because all of them are overloaded: without a limit, the root would then double their work.

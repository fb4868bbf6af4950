four-words:
  solution: {number: 28 ms, personal: "{{delay * 2 + 28}}"}
  wrong_numbers: [5, 80, "<20", "{{delay + 28}}", "{{delay * 5 + 80}}", "<{{delay * 2 + 20}}"]
  misconceptions:
    low: Four leaves do not make a single lookup faster, and the root needs time for its requests, too.
    high: The root does not wait for one lookup before it starts the next. How many of them are in progress at once?
  explanation: |
    Four lookups at the same time take as long as one: 20 ms. The two rounds of requests add the rest, usually 5 to 15 ms, and more on a
    busy machine.

    The second round is the price of distributing words: the leaves send only IDs, and only the root knows which verses are in all lists. It pays off
    when a lookup costs more than a round trip.
  personal: |
    Four lookups at the same time take as long as one: 20 ms. The two rounds of requests add twice the delay, {{delay * 2}} ms, and another 5 to 15 ms.

    The second round is the price of distributing words: the leaves send only IDs, and only the root knows which verses are in all lists. It pays off
    only if a lookup costs more than a round trip.

slowest:
  answer: b
  misconceptions:
    a: A mean would fit if the root could use each list on its own. Can it intersect four lists while it has only three?
    c: That is the median of the lookups. How many of the queries get by without the slow leaf?
    d: The four lookups do not queue behind each other. Each runs on its own leaf, at the same time.
  explanation: |
    There is no result without the last list. With four words on four leaves, every query needs the slow leaf, so every query is as slow as the
    slowest leaf. The latency of scatter/gather is the latency of its slowest part.

    The other leaves are idle while the root waits.

dead-leaf:
  answer: c
  misconceptions:
    a: That assumes that a word can only be looked up on one particular leaf. What does each leaf hold?
    b: That assumes that the root gives up when a lookup fails. Unlike a slow leaf, a dead one causes an error that the root can act on.
    d: That would happen if the documents were divided among the leaves. Here, only the work is divided.
  explanation: |
    The lab loses a quarter of its capacity, and nothing else. If a leaf does not respond, the root asks the next one. At first that can cost half a
    second per query, because the root has to wait for a timeout. After three failures in a row, it stops using the leaf.

    You paid for this in advance. Each leaf holds the whole index, so the index cannot be larger than what one leaf can hold.

    So a dead leaf does less harm than a slow one: the root notices a failure, but it waits patiently for a response that is merely late.

hedge:
  solution:
    about: The root starts all lookups at once, hedges the late ones, and stops waiting at the deadline.
    variant: hedged
  wrong:
    - about: the root also waits for the lookups that have missed the deadline
      variant: hedged
      edits: [{file: root.py, old: "for lookup in done}", new: "for lookup in lookups}"}]
      fails: after 1 s
    - about: a short deadline drops the late lookups instead of hedging them
      variant: parallel
      edits: [{file: root.py, old: "DEADLINE = 1.0", new: "DEADLINE = 0.06"}]
      fails: after 1 s
  explanation: |
    All lookups start at once, so a query takes as long as its slowest lookup. If one is late, the root asks a second leaf as well, and uses the
    first response. The query then takes 60 ms plus one lookup, instead of more than 300 ms.

    The deadline matters if no leaf responds in time. The result is then partial: it also has verses that lack the missing word. That is
    why a short deadline cannot replace hedging.

    Here hedging costs 25% more lookups, because a quarter of them are late. If all leaves were late because they are overloaded, it would double
    their work. So a real root limits its hedged requests with a budget, as the one in the lab `leaf-count` does.

original:
  answer: c
  misconceptions:
    a: The copier only starts the two paths. Which file do their stages read?
    b: The two paths run independently. Could the other one count cars in the blurred picture?
    d: The total is calculated from the counts, not from the pictures. The plates would stay readable for longer than necessary.
  explanation: |
    Both paths read the original, and neither knows how far the other one is. That is what a join is for. It releases a picture when both
    have reported that they are finished, and the next stage can then delete the original without asking anyone.

    A merge passes on whatever arrives, so it would delete the original when the first path is finished.

lane:
  answer: c
  misconceptions:
    a: A join holds each picture separately. Does every picture need `counted-1`?
    b: That is what the workers of a queue would do. Here, who chooses the lane, and does it know which lanes are alive?
    d: The join remembers which parts it still needs, and the original is not deleted before it has them.
  explanation: |
    A sharder sends each item to one fixed place, even if that place is dead. So half of the pictures stop, but none of them is lost. With
    a work queue, where any worker takes any item, the other worker would have handled all of them.

    Shards are useful if a worker has something that the others do not have, such as a model in memory or its own machine.

how-well:
  solution: {number: 86}
  wrong_numbers: [100]
  misconceptions:
    low: These plates are much easier than real ones. Only the dirty ones cause trouble.
    high: No picture gets lost, but that does not make the reading right. A plate with one wrong digit is wrong.
  explanation: |
    It reads all except the dirty ones. One plate in seven has mud on a digit, and is read as a different plate. Retries do not help,
    because the same picture gives the same result each time. A pipeline can process every item exactly once, and still be as wrong as its
    detector.

    In this lab, the town is still readable, so the total is correct, and everything that looks like a plate is blurred. But a list of all
    plates would contain some that do not exist.

pictures:
  solution:
    edits: [{file: total.sh, old: "{ for (i = 2;", new: '{ cars["pictures"]++; for (i = 2;'}]
  wrong:
    - about: the merge step counts all pictures itself
      edits: [{file: total.sh, old: '"$@" | sort', new: '"$@" | sed /^pictures/d | sort; echo pictures $(wc -l < /work/counts)'}]
      fails: each map step counts
    - about: pictures instead of cars
      edits: [{file: total.sh, old: "for (i = 2; i < NF; i += 2) cars[$i] += $(i + 1)", new: 'cars["pictures"]++'}]
      fails: each map step counts
    - about: pictures without cars are left out
      edits: [{file: total.sh, old: "{ for (i = 2;", new: 'NF > 1 { cars["pictures"]++; for (i = 2;'}]
      fails: each map step counts
    - about: the merge step looks the number up, and has a fixed one for other input
      edits: [{file: total.sh, old: '"$@" | sort', new: '"$@" | sed /^pictures/d | sort; [ -n "${WORK_ITEM:-}" ] && echo pictures $(wc -l < /work/counts) || echo pictures 730'}]
      fails: each map step counts
  explanation: |
    You only added one more name to the map step. The merge step adds up the numbers by name, and does not care what the names mean. That
    is why all partial results of a reduction should have the same simple format.

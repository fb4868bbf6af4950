original:
  answer: c
  misconceptions:
    a: The copier only starts the two paths. Which file do their stages read?
    b: The two paths run independently. Could the other one count cars in the blurred image?
    d: The total is calculated from the counts, not from the images. The plates would stay readable for longer than necessary.
  explanation: |
    Both paths read the original, and neither knows the other's progress. That is what a barrier is for. It releases an image when both
    have reported that they are finished, and the next stage can then delete the original without asking anyone.

    A merge passes on whatever arrives, so it would delete the original when the first path is finished.

lane:
  answer: c
  misconceptions:
    a: A join holds each image separately. Does every image need `counted-1`?
    b: That is what the workers of a queue would do. Here, who chooses the shard, and does it know which shards are alive?
    d: The join remembers which parts it still needs, and the original is not deleted before it has them.
  explanation: |
    A sharder sends each item to a fixed shard, even if that shard is down. So half of the images stop, but none of them is lost. With
    a work queue, where any worker takes any item, the other worker would have handled all of them.

    Shards are useful if a worker has something that the others do not have, such as a model in memory or its own machine.

how-well:
  solution: {number: 86}
  wrong_numbers: [100, ">88"]
  misconceptions:
    low: These plates are much easier than real ones. Only the dirty ones cause trouble.
    high: No image gets lost, but that does not make the reading right. A plate with one wrong digit is wrong.
  explanation: |
    It reads all except the dirty ones. One plate in seven has mud on a digit, and is read as a different plate. Retries do not help,
    because the same image gives the same result each time. A pipeline can process every item exactly once, and still be as wrong as its
    detector.

    In this lab, the town is still readable, so the total is correct, and everything that looks like a plate is blurred. But a list of all
    plates would contain some that do not exist.

pictures:
  solution:
    edits: [{file: total.sh, old: "{ for (i = 2;", new: '{ cars["pictures"]++; for (i = 2;'}]
  wrong:
    - about: the merge step counts all images itself
      edits: [{file: total.sh, old: '"$@" | sort', new: '"$@" | sed /^pictures/d | sort; echo pictures $(wc -l < /work/counts)'}]
      fails: each map step counts
    - about: images instead of cars
      edits: [{file: total.sh, old: "for (i = 2; i < NF; i += 2) cars[$i] += $(i + 1)", new: 'cars["pictures"]++'}]
      fails: each map step counts
    - about: images without cars are left out
      edits: [{file: total.sh, old: "{ for (i = 2;", new: 'NF > 1 { cars["pictures"]++; for (i = 2;'}]
      fails: each map step counts
    - about: the merge step looks the number up, and has a fixed one for other input
      edits: [{file: total.sh, old: '"$@" | sort', new: '"$@" | sed /^pictures/d | sort; [ -n "${WORK_ITEM:-}" ] && echo pictures $(wc -l < /work/counts) || echo pictures 730'}]
      fails: each map step counts
  explanation: |
    You only added one more name to the map step. The merge step adds up the numbers by name, and does not care what the names mean. That
    is why all partial results of a reduction should have the same simple format.

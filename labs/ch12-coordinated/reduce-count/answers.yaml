made-twice:
  answer: b
  misconceptions:
    a: "That would happen if workers added their numbers to a shared total. But each result is stored under a name: do the two names differ?"
    c: The queue only decides who works next. The results are stored by the coordinator, and the step is done again anyway.
    d: Both workers read the same part and ran the same script. Can the coordinator have two results for one step?
  explanation: |
    The name of a result says which parts of the text it covers, such as `0-4`. It contains neither the worker nor the attempt. If another
    worker repeats the step, it produces the same result under the same name. So the queue can safely hand out a step twice. It has to do
    that, because it cannot tell a dead worker from a slow one.

    If each worker added its numbers to one shared total, these words would be counted twice, and nobody would notice.

combiner:
  solution: {number: 11.3, personal: "{{megabytes * 11.7}}"}
  wrong_numbers: [2, 16, ">14", "{{megabytes * 16}}"]
  misconceptions:
    low: You expect most words of a text to be different. How often does a long text repeat `the`, `and` and `of`?
    high: The frequent words collapse into a few lines, but each rare word keeps its line, and the lines get longer.
  explanation: |
    The map steps write almost twelve times fewer bytes. The larger the parts, the more a combiner saves, because new words become rare. If
    each verse were a part, it would save almost nothing.

    A combiner is nothing new: it is the merge step, done early and close to the data. That is safe, because addition is associative and
    commutative.
  personal: |
    Almost twelve times as much: nearly {{megabytes * 12}} MB. The larger the parts, the more a combiner saves, because new words become rare.

    A combiner is nothing new: it is the merge step, done early and close to the data. That is safe, because addition is associative and
    commutative.

combine:
  solution:
    about: Each map step adds up its own words before it writes them.
    edits: [{file: count.sh, old: "sed 's/$/ 1/'", new: "uniq -c | awk '{ print $2, $1 }'"}]
  wrong:
    - about: repeated words are left out
      edits: [{file: count.sh, old: "| sort | sed", new: "| sort -u | sed"}]
      fails: a map step adds up
    - about: the counts are not sorted for the merge step
      edits: [{file: count.sh, old: "sort | sed 's/$/ 1/'", new: "awk '{ n[$1]++ } END { for (w in n) print w, n[w] }'"}]
      fails: the result is the same
    - about: only short words are added up
      edits: [{file: count.sh, old: "sed 's/$/ 1/'", new: "uniq -c | awk '{ if (length($2) < 9) print $2, $1; else while ($1--) print $2, 1 }'"}]
      fails: a map step adds up
  explanation: |
    You did not have to change the merge step, because it adds up any numbers that it gets. The map steps wrote 5.6 MB
    before, which is more than the text that they read.

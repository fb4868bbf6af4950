mean-of-means:
  solution: {number: 78}
  wrong_numbers: [0, ">85"]
  misconceptions:
    low: You expect the errors to cancel out, because the parts have the same size. Do they also have the same number of verses with this word?
    high: A mean of means always lies between the smallest and the largest mean, and several parts have short verses.
  explanation: |
    It is almost 80 % too high. Almost three quarters of these verses are in two of the parts, in long lists of short lines. Most other
    parts contain one or two of them, within long sentences, and their means have the same weight as those of the lists. Three parts
    contain none, and so have no mean.

    The error depends on how the text is divided, and on the order of the merges, because taking the mean of two values is not associative.
    Averaging all thirteen means at once would be 69 % too high.

what-merges:
  answer: c
  misconceptions:
    a: "You cannot merge the means themselves. But a worker may keep other numbers: from which two is a mean calculated?"
    b: The longest verse of all is also the longest one of its own part.
    d: It seems to need the overall mean first. But its formula can be rearranged so that it contains only sums.
  explanation: |
    The mean is the sum divided by the number of values, and you can add up both. For the longest verse, take the longer one of the two.
    The standard deviation also needs the sum of the squares. But for the median, any value may turn out to be the middle one. So you have
    to keep all of them, or accept an approximation, as in the lab `reduce-histogram`.

squares:
  solution:
    edits:
      - &format {file: sum.sh, old: '%.4f\n', new: '%.4f %d\n'}
      - &square {file: sum.sh, old: "+= NF - 1", new: "+= NF - 1; squares[wanted[i]] += (NF - 1) ^ 2"}
      - &map {file: sum.sh, old: "/ verses[w]", new: "/ verses[w], squares[w]"}
      - &add {file: sum.sh, old: "parts[$1]++", new: "parts[$1]++; squares[$1] += $5"}
      - &merge {file: sum.sh, old: "/ parts[w]", new: "/ parts[w], squares[w]"}
  wrong:
    - about: the merge step does not add up the squares
      edits: [*format, *square, *map, *merge]
      fails: the merge step adds up
    - about: the square of the sum
      edits: [*format, {file: sum.sh, old: "/ verses[w]", new: "/ verses[w], words[w] ^ 2"}, *add, *merge]
      fails: squares the length of each verse
    - about: the squares come from a table, which ends with the longest verse of this text
      edits: [*format, {file: sum.sh, old: "+= NF - 1", new: "+= NF - 1; for (n = 1; n <= 90; n++) table[n] = n * n; squares[wanted[i]] += table[NF - 1]"}, *map, *add, *merge]
      fails: squares the length of each verse
  explanation: |
    The variance is the mean of the squares minus the square of the mean. Three sums are enough to calculate it exactly, however the text
    is divided.

    If the numbers are large and differ only a little, it is better to keep the sum of the squared distances from the mean. It can be
    merged as well, and does not lose precision.

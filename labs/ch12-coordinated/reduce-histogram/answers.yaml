sharper:
  answer: b
  misconceptions:
    a: More data helps if you estimate from a sample. Here every verse is counted, and a fuller bucket is no narrower.
    c: The error is the same number of characters. But the question asks for it as a percentage of the length.
    d: Every verse was counted, but its length was not kept. What is left of it after the map step?
  explanation: |
    The counts are exact, so you always find the right bucket, however few verses it has. What you do not know is the value within the
    bucket. The same width is a smaller fraction of a long verse than of a short one. The next question measures it.

how-wide:
  solution: {number: 50}
  wrong_numbers: [25, 33, 42, "<45"]
  misconceptions:
    low: The range is a whole bucket, not the distance to its middle. Compare its width with its lower end.
    high: The range covers only the one bucket that contains the median, not those before it.
  explanation: |
    The median is between 100 and 150. The histogram tells you no more than that, and 150 is 50 % more than 100. At the 99th percentile,
    which is about 300, the same 50 characters are only 20 %.

quantiles-of-parts:
  answer: d
  misconceptions:
    a: A percentile is the value at one rank of a sorted list, so it cannot be averaged. What if one server has hardly any responses?
    b: The slowest server may send so few responses that all of them are within the slowest percent.
    c: Weights repair a mean of means, because a mean comes from a sum. Does a percentile?
  explanation: |
    A percentile does not tell you how many responses there were, or how far away the others are. If one slow server sends a tenth of all
    responses, it determines the overall 99th percentile. If it sends only one in a thousand, it does not matter. But the sixteen numbers
    are the same in both cases. So collect histograms instead, and add them up.

relative:
  solution:
    about: Each bucket is 8% wider than the one before, so that the error is the same fraction of every length.
    edits:
      - &bucket {file: histogram.sh, old: "int(length_ / 50)", new: "int(log(length_) / log(1.08))"}
      - &begins {file: histogram.sh, old: "return number * 50", new: "at = exp(number * log(1.08)); return at > int(at) ? int(at) + 1 : int(at)"}
  wrong:
    - about: many narrow buckets
      edits: [{file: histogram.sh, old: " 50", new: " 5"}]
      fails: there are at most 60 buckets
    - about: equal buckets that only fit this text
      edits: [{file: histogram.sh, old: " 50", new: " 10"}]
      fails: for another text
    - about: the merge step keeps only the lengths of this text
      edits: [*bucket, *begins, {file: histogram.sh, old: '{ verses[$1 " " $2]', new: '$1 < 600 { verses[$1 " " $2]'}]
      fails: for another text
  explanation: |
    For these short verses, buckets that are all 10 characters wide would do. But you would need 190 of them from 100 to 2,000
    characters, and response times range over many orders of magnitude. So the buckets have to grow.

    Exponential buckets have the same relative error everywhere, and few of them cover a large range: with steps of 8 %, 290 buckets reach
    from a microsecond to an hour. HdrHistogram, Prometheus's native histograms, and ddsctl's own traffic client use such buckets for
    response times. All parts that you want to merge need the same buckets.

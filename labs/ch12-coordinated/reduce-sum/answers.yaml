mean-of-means:
  explanation: |
    It is almost 80 % too high. Almost three quarters of these verses are in two of the parts, in long lists of short lines. Most other
    parts contain one or two of them, within long sentences, and their means have the same weight as those of the lists. Three parts
    contain none, and so have no mean.

    The error depends on how the text is divided, and on the order of the merges.

what-merges:
  answer: c
  explanation: |
    The mean is the sum divided by the number of values, and you can add up both. For the longest verse, take the longer one of the two.
    The standard deviation also needs the sum of the squares. But for the median, any value may turn out to be the middle one. So you have
    to keep all of them, or accept a less exact result, as in the lab `reduce-histogram`.

squares:
  explanation: |
    The variance is the mean of the squares minus the square of the mean. Three sums are enough to calculate it exactly, however the text
    is divided.

    If the numbers are large and differ only a little, it is better to keep the sum of the squared distances from the mean. It can be
    merged as well, and does not lose precision.

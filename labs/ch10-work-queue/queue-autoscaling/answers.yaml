utilisation:
  solution: {number: 25}
  wrong_numbers: [8, 100]
  misconceptions:
    low: Several orders are in progress at the same time. How many seconds of work arrive in each second?
    high: Random arrivals change when the slots are busy, but not how much work there is. All slots share that work.
  explanation: |
    Three orders arrive per second, and each needs about one second of work. So about three seconds of work arrive per second, while
    twelve could be done: 3 · 1 / 12 = 25 %.

    The book puts it differently: the number of parallel workers must be greater than the processing time divided by the time between two
    arrivals, here 1 s / 0.33 s = 3. With three slots or fewer, the backlog grows without limit. On a slow machine the work takes longer,
    and you need more slots.

hundred-percent:
  answer: c
  misconceptions:
    a: The wait does not follow the time in which the slot is busy. It follows the time that is left to catch up.
    b: Compare the idle time before and after. By what factor has it shrunk?
    d: A backlog grows without limit only if more work arrives than can be done. This slot still has some idle time.
  explanation: |
    The wait rises from 2 to 9.5 processing times. Below 100 % the backlog does not grow forever, but a slot that is almost always busy
    has no time to catch up after several orders arrived close together. That is why a scaler aims for less than 100 %: the idle time is
    the price for short waits.

    With many slots, the price is lower, because any idle slot can take the next item. One queue for ten slots is better than ten queues
    with one slot each.

after-the-rush:
  answer: c
  misconceptions:
    a: The scaler would have to know what is coming. After two seconds, how much of the burst is in its measurements?
    b: A rate can only be measured over some time, so it follows a change with a delay, in both directions.
    d: The queue keeps the orders, but the scaler sees both the arrivals and the backlog, and reacts to them.
  explanation: |
    A scaler knows only the past. Its arrival rate is an average over ten seconds, which reaches its peak just when this burst ends. Then it
    waits before it removes slots, in case the burst comes back. So orders wait at the start of a burst, and slots are idle after it.

nervous:
  solution:
    commands: [ddsctl lab up queue-autoscaling --variant nervous]
  wrong:
    - about: more orders for a fixed number of slots
      commands: [ddsctl traffic set queue-autoscaling --rate 5]
      fails: changes direction
  explanation: |
    The number of items that wait right now says little about how many will arrive. If three are waiting, the scaler provides three slots.
    A second later none are waiting, so it provides one slot, and another second later three are waiting again.

    The variant `little` has two remedies. First, it looks at numbers that change slowly: the arrival rate and the processing time,
    averaged over several seconds. Second, it adds slots at once, but removes them only after a cooldown, because too many slots cost a
    little, and too few make everyone wait.

    If a slot is a container that takes ten seconds to start, the flapping gets worse: the scaler decides about the future with
    numbers from the past.

zero:
  solution:
    variant: little
  wrong:
    - about: all slots whenever there is work
      edits: [{file: scaler.py, old: "return 2", new: "return 12 if load.arrivals_per_second or load.waiting else 0"}]
      fails: steady load
    - about: the rule assumes that every order takes a second
      edits: [{file: scaler.py, old: "return 2", new: "return int(load.arrivals_per_second / 0.8 + load.waiting / 10 + 0.99)"}]
      fails: steady load
    - about: the rule ignores the backlog
      edits: [{file: scaler.py, old: "return 2", new: "return int(load.arrivals_per_second * (load.processing_seconds or 1) / 0.8 + 0.99)"}]
      fails: backlog is cleared
    - about: one slot always stays
      edits: [{file: scaler.py, old: "return 2", new: "return int((load.arrivals_per_second / 0.8 + load.waiting / 10) * load.processing_seconds) + 1"}]
      fails: go to zero
  explanation: |
    By Little's law, λ·S orders are in progress on average, so that many slots are busy. Dividing by 0.8 leaves room for random arrivals.
    The backlog is extra work, which the rule spreads over a few seconds.

    If nothing arrives and nothing waits, the result is 0. But without a slot, no order finishes, and S is never measured again. So the rule
    needs a guess for S, or one slot for the first order. That order waits until the scaler looks again. Here that takes a second; if the
    workers are machines, it takes minutes. Serverless functions make the same trade-off, and call it a cold start.

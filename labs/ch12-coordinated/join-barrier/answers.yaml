straggler:
  answer: b
  misconceptions:
    a: That is a merge, which passes on whatever arrives. The next stage would then have to wait and combine the parts itself.
    c: Such a report would be wrong, and this barrier has no timeout after which it would settle for that.
    d: Nothing has failed. To the barrier, a frozen producer looks like one that is still working.
  explanation: |
    A join releases all parts or nothing. That is how it differs from a merge, which passes on whatever arrives. The price is that the
    slowest producer, the straggler, decides when that happens.

pile-up:
  solution: {number: 20}
  wrong_numbers: [5, 60]
  misconceptions:
    low: Three working producers do not finish three quarters of the reports. Each report needs a part from every one of them.
    high: A join stands for a whole order, however many parts it has.
  explanation: |
    Everything that arrives while a part is missing has to wait: rate times time, so 20 joins. The other three producers finished their
    parts of all of them long ago.

catch-up:
  answer: b
  misconceptions:
    a: The orders set the pace only while a producer has to wait for them. It needs far less than half a second for a part.
    c: The barrier has kept the parts that had arrived. Which work is still missing?
    d: Nobody sends orders to a producer. It asks the barrier which reports still need its part.
  explanation: |
    Each waiting report lacks only one part, and the producer delivers those as fast as it can. So the next stage receives nothing for a
    while, and then everything at once. A straggler before the join becomes a burst after it, and the next stage has to survive that.

killed-barrier:
  answer: c
  misconceptions:
    a: The journal still says that the next stage has not acknowledged it. What does the barrier do with such a join?
    b: The parts were on disk before the barrier acknowledged them, so a restart does not lose them.
    d: That would be true if the next stage stored whatever arrives. But each join comes with its name.
  explanation: |
    According to the journal, the join is complete, and the next stage has not acknowledged it. So the barrier sends it again. It cannot
    know better, and if it stayed silent, the report might be lost. That is at-least-once delivery. The receiver makes the effect
    exactly-once, because it recognises the key.

    A sender alone has to choose: it sometimes loses a message, or it sometimes sends one twice.

go-on:
  solution:
    commands: ["curl --silent --fail --request PUT 'http://127.0.0.1:21250/policy?late=release&patience=4s'"]
  wrong:
    - about: late reports are abandoned
      commands: ["curl --silent --fail --request PUT 'http://127.0.0.1:21250/policy?late=fail&patience=3s'"]
      fails: the report is released
    - about: so little patience that a slow producer is left out
      commands: ["curl --silent --fail --request PUT 'http://127.0.0.1:21250/policy?late=release&patience=450ms'"]
      fails: only about a second late
    - about: too much patience
      commands: ["curl --silent --fail --request PUT 'http://127.0.0.1:21250/policy?late=release&patience=7s'"]
      fails: within about five seconds
    - about: half a second too much
      commands: ["curl --silent --fail --request PUT 'http://127.0.0.1:21250/policy?late=release&patience=5500ms'"]
      fails: at most five seconds
  explanation: |
    Now each report arrives within your timeout, but it may cover only three quarters of the text. Whether that is better than a late report
    is not for the barrier to decide: it may be fine for an estimate, but not for an invoice. But whoever uses it has to know, and that is
    why the report contains `missing`.

    If the missing part arrives later, the barrier rejects it with status 409, because the report has already been released.

backup:
  solution:
    edits: [&two {file: compose.yaml, old: "replicas: 1", new: "replicas: 2"}]
  wrong:
    - about: the report is released without the part
      edits: [{file: compose.yaml, old: "--late, wait", new: "--late, release"}]
      fails: a report is still complete
    - about: the barrier no longer asks for the part
      edits: [{file: compose.yaml, old: "quarter-2,quarter-3,", new: "quarter-2,"}]
      fails: the four quarters
    - about: the only producer of the part moves to another service
      edits:
        - {file: compose.yaml, old: "--part, quarter-3,", new: "--part, none,"}
        - {file: compose.yaml, old: "  quarter-4:", new: "  other: {<<: *quarter, entrypoint: [/program/ddsctl, node, join, producer, --part, quarter-3, --, sh, /etc/lab/count.sh]}\n  quarter-4:"}
      fails: still does the work
    - about: two producers know the result for one word, and count nothing
      edits: [*two, {file: compose.yaml, old: "quarter-3, --, sh, /etc/lab/count.sh", new: 'quarter-3, --, echo, "92"'}]
      fails: reports on any word
  explanation: |
    Both producers ask for work on the third part, and both do it. The barrier records the first result, and tells the other producer that
    it already has this part. The price is a container that does everything a second time.

    MapReduce does this only for the last parts of a job, which it starts a second time on other machines. These backup tasks cost only
    a few percent more work. It must be safe to produce a part twice, with the same result both times.

retry:
  solution:
    about: A failed part is retried after half a second, unless its failure is permanent or its third.
    edits:
      - &retry
        file: release.py
        old: |2
              if join.failures and policy.late != "release":
                  return ABANDON  # the report cannot become complete
        new: |2
              for failure in join.failures:
                  if failure.permanent or failure.attempts >= 3:
                      if policy.late != "release":
                          return ABANDON  # the report cannot become complete
                  elif failure.seconds >= 0.5:
                      failure.retry()
  wrong:
    - about: it retries without a pause
      edits: [*retry, {file: release.py, old: "elif failure.seconds >= 0.5:", new: "else:"}]
      fails: after a pause
    - about: it retries for ever
      edits: [*retry, {file: release.py, old: " or failure.attempts >= 3", new: ""}]
      fails: gives up
    - about: a report with a failed part ignores the timeout
      edits: [*retry, {file: release.py, old: 'if policy.late == "wait" or', new: 'if join.failures or policy.late == "wait" or'}]
      fails: gives up
  explanation: |
    A straggler is silent, so the barrier needs a timeout to notice it. A failed part is reported, so the barrier can act at once. A
    *transient* failure, such as a full disk, may pass, and a retry then saves the work of the other three producers. A permanent failure
    comes from the order itself, and each retry only takes time from other orders.

    The limit matters because a producer cannot always tell which kind of failure it has. MapReduce and Spark also retry a task a few times,
    and then fail the whole job.

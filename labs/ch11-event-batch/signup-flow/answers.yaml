letters-too-many:
  solution: {number: 20}
  wrong_numbers: [0, 25, "<18"]
  misconceptions:
    low: A lost response does not mean a lost email. The mailer sends it again, and the response to that retry can get lost, too.
    high: You may have compared the duplicates with the users. The question asks for their share of all emails, including the duplicates.
  explanation: |
    20 %, the same as the percentage of lost responses. Each lost response causes exactly one extra email, and nothing else does. In
    `curl http://127.0.0.1:21122/counts.txt`, the numbers `duplicates` and `lost` are equal, except while the mailer is repeating a request.

    None of the programs has a bug. Without a response, you can repeat the request and risk a second email, or not repeat it and risk
    that there is none.

held-up:
  answer: b
  misconceptions:
    a: A topic is not a single log. Within which part of it do the brokers keep the order?
    c: Catching up means storing old events late. The newer event was stored long ago, and nobody sends it again.
    d: "`accounts` does not compare choices. It keeps whichever arrives last."
  explanation: |
    Events are in order within a partition, but not between two partitions. These two events can be in different partitions. If
    the paused consumer has the first one, the older choice overwrites the newer one. Nothing fails, nothing is lost, and only user 7 will
    notice.

once-each:
  solution:
    about: Each attempt carries the event's ID as an idempotency key, so that the mail service recognizes a retry.
    variant: careful
  wrong:
    - about: a new key for each attempt
      edits: [{file: mailer.py, old: "headers={}", new: 'headers={"Idempotency-Key": time.time_ns()}'}]
      fails: after a failed request
    - about: no retries
      edits: [{file: mailer.py, old: "time.sleep(random.uniform(0, pause))", new: return}]
      fails: after a failed request
    - about: the mailer makes up a key for each event
      edits:
        - {file: mailer.py, old: "while True:", new: "key = time.time_ns()\n    while True:"}
        - {file: mailer.py, old: "headers={}", new: 'headers={"Idempotency-Key": key}'}
      fails: a restart of the mailer
    - about: the user is the key
      edits: [{file: mailer.py, old: "headers={}", new: 'headers={"Idempotency-Key": event.user}'}]
      fails: mistaken for a retry
  explanation: |
    The event's ID is the same for every attempt. So `mail` can return its first response again instead of sending another email.
    `replayed` counts these responses, and there are as many as were lost.

    The key has to come from the event. A random key is too specific: the mailer has forgotten it when it reads the event again after a crash.
    The user is too general: `mail` would take a second sign-up for a retry, and send nothing.

in-order:
  solution:
    about: The user becomes the partition key, so that one consumer reads all choices of a user in order.
    variant: careful
  wrong:
    - about: the choice's number is the key
      edits: [{file: choices.py, old: "random.randrange(PARTITIONS)", new: "choice.number % PARTITIONS"}]
      fails: cannot overtake
    - about: a hash that differs in each process
      edits: [{file: choices.py, old: "random.randrange(PARTITIONS)", new: "hash(choice.user) % PARTITIONS"}]
      fails: across a restart
    - about: one partition for everything
      edits: [{file: choices.py, old: "random.randrange(PARTITIONS)", new: "0"}]
      fails: share the work
  explanation: |
    With the user as the partition key, all choices of a user are in the same partition. One consumer reads them, and stores them in the order in
    which they were made. They may all be late, but the last one is still the last. The order between different users is lost, but nobody
    needs it. Kafka's client libraries do the same if you give a record a key: the producer hashes it to choose the partition.

    If events cannot arrive in order, the receiving service can protect itself: each event contains the time when it was created, and the
    service ignores events that are older than the stored value. This rule is called *last write wins*.

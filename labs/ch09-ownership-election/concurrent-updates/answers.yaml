too-late:
  solution:
    commands:
      - &late |-
        url=http://127.0.0.1:20931/numbers/stock; old=$(curl -si -X PUT -d 12 $url | grep -i '^etag' | tr -dc 0-9); curl -s -X PUT -d 10 $url; curl -s -X PUT -d 9 -H "If-Match: \"$old\"" $url
  wrong:
    - about: a write without a condition
      commands:
        - &set curl -s -X PUT -d 10 http://127.0.0.1:20931/numbers/stock
        - curl -s -X PUT -d 9 http://127.0.0.1:20931/numbers/stock
      fails: the stock is 10
    - about: the rejected write is repeated without its condition
      commands: [*late, *set]
      fails: forced one since
    - about: a version that no client can have read yet
      commands:
        - *set
        - |-
          curl -s -X PUT -d 9 -H 'If-Match: "999999999"' http://127.0.0.1:20931/numbers/stock
      fails: an older version
    - about: a low version that the stock never had
      commands:
        - *set
        - |-
          curl -s -X PUT -d 9 -H 'If-Match: "1"' http://127.0.0.1:20931/numbers/stock
      fails: really had
  explanation: |
    A version that grows with each write turns "set it to 9" into "set it to 9 if it is still what I have seen". A client that is rejected
    has lost nothing. It reads again, checks whether its change still makes sense, and tries again.

    HTTP has supported this since 1997, with the headers `ETag` and `If-Match` and the status 412 for a condition that does not hold.

how-many-are-lost:
  solution: {number: 84}
  wrong_numbers: [0, 100]
  misconceptions:
    low: "You expect collisions to be rare accidents. But these clients never pause: what are the others doing between one client's read and its write?"
    high: Not every write is lost. Of those that have read the same value, how many have an effect?
  explanation: |
    Eight or nine out of ten. While one replica is between reading and writing, the other eleven clients' requests read the same counter. The
    last write wins, and the others are lost.

    Nothing failed while this happened. Every request got status 200, no log mentions it, and each replica is correct by itself. You
    notice it only if you count.

what-it-costs:
  solution: {number: 5.5}
  wrong_numbers: [0.5, 66]
  misconceptions:
    low: An attempt that is repeated can fail again, and each further client is another rival.
    high: "Whenever attempts collide, one of them wins. So the work does not explode: it grows with the number of rivals."
  explanation: |
    Usually four to seven per increment, so most of the work on a hot counter is wasted. Optimistic concurrency is free without contention
    and expensive with it, so it suits data that rarely has conflicts.

    If conflicts are frequent, you have two options. You can shard the counter, for example into one per replica, and add them up when you
    read. Or you can send all increments to a single owner, which has nobody to conflict with. That is what the locks and leases of this
    chapter are for.

lose-nothing:
  solution:
    about: A replica writes only if the counter is unchanged since it read it, and otherwise starts again.
    variant: compare
  wrong:
    - about: the replica checks the version itself, and then writes
      variant: compare
      edits:
        - file: tally.py
          old: "if write_if(name, value + amount, version):"
          new: "if read(name)[1] == version:\n            write(name, value + amount)"
      fails: whenever a rival writes
    - about: it gives up after three attempts
      variant: compare
      edits: [{file: tally.py, old: "while True:", new: "for _ in range(3):"}]
      fails: whenever a rival writes
    - about: it also retries if it does not know whether the write has happened
      variant: compare
      edits:
        - file: tally.py
          old: "if write_if(name, value + amount, version):"
          new: |-
            try:
                        written = write_if(name, value + amount, version)
                    except ConnectionError:
                        continue
                    if written:
      fails: response is lost
  explanation: |
    etcd compares and writes in one step, so no rival can come between the two. After a conflict, nothing was written, and it is safe to
    start again with a new read. The loop needs no limit of its own: each conflict means that another increment has succeeded. A timeout is
    different, because the write may have happened.

    The history shows more than the final sum. Each read must also be plausible: at least the increments that were certainly complete before
    it, and at most those that may have happened by its end. If an increment's response was lost when the replica died, the counter may or
    may not contain it; both are correct. But no acknowledged increment may be missing.

hand-over:
  solution:
    commands: [ddsctl lab exec admin etcdctl put locks/vault/next contender-3]
  wrong:
    - about: the owner's key is overwritten
      commands: [ddsctl lab exec admin etcdctl put --ignore-lease locks/vault/owner contender-3]
      fails: contender-3 owns
      undo: [ddsctl lab exec admin etcdctl put --ignore-lease locks/vault/owner contender-1]
    - about: the other contenders are killed
      commands: [ddsctl fault inject kill contender-2, ddsctl fault inject kill contender-1, sleep 4]
      fails: released the lock
      undo: [ddsctl lab exec vault /ddsctl node contender take contender-1]
    - about: the other contenders are stopped for a moment
      commands: [ddsctl fault inject stop contender-2, ddsctl fault inject stop contender-1, ddsctl fault heal --all, sleep 2]
      fails: named as the next owner
      undo: [ddsctl lab exec vault /ddsctl node contender take contender-1]
  explanation: |
    The owner sees that another contender was named, and deletes the key that represents the lock. The others hold back, and the named
    contender takes it. The vault is unused for only 100 to 200 ms, because the owner cooperates.

holder-dies:
  solution: {number: 3 s, personal: "{{orders * 2.75}}"}
  wrong_numbers: [0, 1000, "<2000", ">3500", "{{orders}}", "<{{orders * 2}}", ">{{orders * 3.5}}"]
  misconceptions:
    low: A killed owner cannot release the lock, and etcd does not watch its process. What has to happen before the key disappears?
    high: The other contenders read the key ten times per second. Does the lease start at the crash, or earlier?
  explanation: |
    Between 2 and 3.5 seconds: the TTL, minus the age of the last renewal, plus up to half a second until etcd notices the expiry.
    The others find out almost at once, because they read the key ten times per second. The lab measures until the new owner uses the vault, which adds a few tenths of a second.

    So the TTL determines how long failover takes. A shorter lease makes it faster, but it needs more renewals and
    makes it more likely that an owner loses the lock while it is still alive.
  personal: |
    Between {{orders * 2}} and {{orders * 3.5}} orders, because the gap is between 2 and 3.5 seconds: the TTL, minus the age of the last
    renewal, plus up to half a second until etcd notices the expiry.

    So the TTL determines how long failover takes. A shorter lease makes it faster, but it needs more renewals and makes it more likely
    that an owner loses the lock while it is still alive.

ever-two:
  answer: d
  misconceptions:
    a: The lock decides what is stored in etcd. Does the vault ever ask etcd?
    b: A lost key would do it, but you are looking for the fault in the lock service. Does the owner take part when its lease expires?
    c: Nothing here compares the times of two machines. Only etcd's clock decides when the lease expires.
  explanation: |
    etcd knows who owns the lock. A contender only knows who owned it when it last asked. After a pause, that knowledge can be out of date.

two-owners:
  solution:
    commands:
      - ddsctl lab exec vault /ddsctl node contender take contender-1; sleep 2
      - ddsctl fault inject pause contender-1 --for 6s
      - sleep 4
  wrong:
    - about: a contender that only waits is paused
      commands:
        - ddsctl lab exec vault /ddsctl node contender take contender-1
        - ddsctl fault inject pause contender-2 --for 5s
      fails: two owners
    - about: an old token is sent by hand
      commands:
        - for n in 1 2; do curl -s -X POST 'http://127.0.0.1:20911/use?owner=contender-2&token=1'; sleep 0.5; done
      fails: has lost the lock
      undo: ["curl -s -X POST http://127.0.0.1:20911/reset"]
  explanation: |
    For a paused owner, no time has passed. Its lock was valid when it last checked, and its next step is to use the vault. Meanwhile, the
    lease has expired and another contender has the lock. A long garbage collection or a machine that swaps has the same effect.

look-at-the-clock:
  answer: c
  misconceptions:
    a: Right before is not at the same instant. How long can a process take from one line to the next?
    b: The owner only measures a duration on its own clock, so the other clocks play no part.
    d: etcd ran without a fault when you made two owners. The comparison does not involve it either.
  explanation: |
    Checking the clock makes two owners less likely, and it helps if an owner is only cut off from etcd: see the lab
    `etcd-leases`. But the step from "I may" to "it is done" takes time in the process, in the kernel and on the network. Nothing that the
    owner does beforehand can limit that time. Only the resource can help, because it sees the order in which the requests arrive.

fence-it:
  solution:
    about: The vault remembers the largest fencing token that it has seen, and rejects writes with a smaller one.
    variant: fencing
  wrong:
    - about: an owner may use its token only once
      variant: fencing
      edits: [{file: vault.py, old: token < newest, new: token <= newest}]
      fails: writes for the current owner
    - about: the write is outside the mutex
      variant: fencing
      edits: [{file: vault.py, old: "        write(owner, token)\n", new: "    write(owner, token)\n"}]
      fails: concurrent requests
    - about: the check is outside the mutex
      variant: fencing
      edits:
        - file: vault.py
          old: |2
                with mutex:  # the check and the write must be one atomic step
                    if token < newest:
                        raise Refused(f"token {token} is older than {newest}")
                    newest = token
          new: |2
                if token < newest:
                    raise Refused("stale token")
                with mutex:
                    newest = max(newest, token)
      fails: concurrent requests
  explanation: |
    The vault never asks etcd who owns the lock. That would be just another check that can be out of date a moment later. It remembers a
    single number, the largest token that it has seen, and rejects smaller ones. The old owner learns from the rejection that it has lost
    the lock.

    The comparison and the write are one atomic step, or the same race would return inside the vault. A local mutex is safe here, because it
    never expires. A real resource also stores the number with its data, so that it survives a restart.

    The token has to grow with each owner. A random number does not do that, but etcd's revision does, because every write in the cluster
    increases it.

release-it:
  solution:
    about: etcd deletes the key only if it is still the one that this owner has created.
    edits:
      - file: lock.py
        old: "    etcd.delete(LOCK)\n"
        new: |2
              mine = Compare(LOCK, created=token)
              etcd.txn(when=[mine], then=[Delete(LOCK)])
  wrong:
    - about: the owner reads the key, and then deletes it
      edits:
        - file: lock.py
          old: "    etcd.delete(LOCK)\n"
          new: |2
                lock = etcd.get(LOCK)
                if lock and lock.created == token:
                    etcd.delete(LOCK)
      fails: a late release
    - about: the transaction compares the name
      edits: [{file: lock.py, old: "    etcd.delete(LOCK)\n", new: "    etcd.txn(when=[Compare(LOCK, value=NAME)], then=[Delete(LOCK)])\n"}]
      fails: a late release
    - about: the lock is left to expire
      edits: [{file: lock.py, old: "    etcd.delete(LOCK)\n", new: ""}]
      fails: frees it at once
  explanation: |
    A release is a write like any other, and can arrive late. If it deletes the next owner's key, a third contender takes the lock. The
    second one does not even notice, because its lease is still alive.

    So etcd has to check and delete in one atomic step, with something that identifies this one lock: the revision that created the key,
    or its lease. Revoking the lease works too, because that deletes only the keys that are still attached to it.

need-an-election:
  answer: b
  misconceptions:
    a: A standby cannot begin before the dead owner's lease has expired. Is that sooner than a restart?
    c: Only the owner works, and the standbys wait. Does an election add any capacity?
    d: Without etcd, no standby can acquire the lock. The election adds a dependency here.
  explanation: |
    After a crash, a restart is about as fast as a failover, because both wait for the old lease. One such crash per day still leaves an
    availability above 99.99 %.

    Standbys pay off if a restart is slow. By default, Kubernetes waits five minutes before it moves a Pod off a machine that does not
    respond. An upgrade, too, stops a singleton until the new version has started. If you can afford these outages, as most background jobs
    can, run a singleton and save yourself the election. If two copies must never overlap, you still need the lock and the fencing check.

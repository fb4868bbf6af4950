cut-off:
  solution: {number: 750}
  wrong_numbers: [0, 3000, "<500"]
  misconceptions:
    low: The next contender cannot begin when the owner gives up, because it does not hear about that. What is it waiting for?
    high: This owner is not dead, and it can still reach the vault. Does it stop at the moment of the cut?
  explanation: |
    About 0.5 to 1 second: half a second between giving up and the expiry, and up to half a second until etcd notices the expiry. Until it gave
    up, the old owner kept working. The gap between its last use and the new owner's first must never become negative. So it has to be
    larger than anything that can go wrong, such as clock drift or a slow request.

    A dead owner, in contrast, stops at once, and then the vault is unused for almost the whole TTL.

etcd-away:
  answer: b
  misconceptions:
    a: You know that etcd is dead, but the owner only hears silence. What else could this silence mean?
    c: A contender becomes the owner by creating a key. Where would it do that?
    d: That assumes that a lease runs out while etcd is down. Does etcd know for how long it was gone?
  explanation: |
    To the owner, "etcd is dead" looks the same as "I am cut off, and the others are not". In the second case it would be wrong to
    continue. So it stops, although nobody else can take over: it gives up availability for safety.

    etcd has stored the lease on disk. When it is back, it cannot know how long it was down, so the lease starts again with its full TTL.
    Only after that has expired does another contender get the vault.

without-a-clock:
  solution:
    commands:
      - &take ddsctl lab exec vault /ddsctl node contender take contender-1
      - ddsctl fault inject cut 'contender-1<->etcd'
  wrong:
    - about: a contender that does not own the vault is cut off
      commands: [*take, "ddsctl fault inject cut 'contender-2<->etcd'"]
      fails: two owners
    - about: the owner is paused, and learns the truth as soon as it continues
      commands: [*take, sleep 1, ddsctl fault inject pause contender-1 --for 5s, sleep 8]
      fails: keeps using the vault
    - about: the lock is deleted by hand, so no lease expires
      commands: [*take, ddsctl lab exec etcd /ddsctl node etcd-client del locks/vault/owner, sleep 3]
      fails: renew its lease
      undo: [ddsctl lab restart etcd-leases contender-1]
  explanation: |
    The old owner keeps using the vault for as long as it is cut off, and so does the new one. Only etcd could tell the old owner that it
    has lost the lease, and it cannot reach it.

    A lease is a promise with two sides. The service gives the resource to nobody else before the lease has expired, *and the owner stops
    before it has expired*, by its own clock, without being told. One half is worth nothing without the other.

longer-lease:
  solution:
    edits: [{file: compose.yaml, old: &lease "--ttl, 3s, --give-up, 2500ms", new: "--ttl, 8s, --give-up, 7s"}]
  wrong:
    - about: no safety margin
      edits: [{file: compose.yaml, old: *lease, new: "--ttl, 8s, --give-up, 8s"}]
      fails: gives up at least 500 ms early
    - about: an owner that outlasts its lease
      edits: [{file: compose.yaml, old: *lease, new: "--ttl, 8s, --give-up, 20s"}]
      fails: gives up at least 500 ms early
    - about: a lease that survives only an outage right after a renewal
      edits: [{file: compose.yaml, old: *lease, new: "--ttl, 5s, --give-up, 4500ms"}]
      fails: just before a renewal
    - about: a long lease whose owner gives up too soon after a renewal is due
      edits: [{file: compose.yaml, old: *lease, new: "--ttl, 9s, --give-up, 5900ms"}]
      fails: just before a renewal
    - about: one contender has a lease of a minute
      edits:
        - {file: compose.yaml, old: *lease, new: "--ttl, 8s, --give-up, 7s"}
        - {file: compose.yaml, old: "hostname: contender-3", new: "hostname: contender-3, command: [node, contender, --ttl, 60s, --give-up, 50s]"}
      fails: dies just after a renewal
  explanation: |
    With `--ttl 8s` and `--give-up 7s`, the owner has more than four seconds left when the outage starts, and can renew in time. That has a
    price: after a crash, the vault is unused for up to 8.5 seconds instead of 3.5. No TTL is right for both. It depends on which
    happens more often, and on what it costs.

    A longer lease also needs fewer renewals: one every 2.7 s instead of one per second. With ten thousand owners, the renewals are etcd's
    main load.

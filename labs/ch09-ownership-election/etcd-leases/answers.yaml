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

    The lab can measure any value in that range, because it depends on when etcd next looks for expired leases.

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

    etcd has stored the lease on disk. When it is back, it cannot know how long it was down, so the lease starts again with its full TTL,
    plus a second for an election. Only after that has expired does another contender get the vault.

without-a-clock:
  solution:
    about: The owner notes when it sent the last renewal that succeeded, and stops half a second before that lease can end.
    variant: careful
  wrong:
    - about: the owner counts from the response
      variant: careful
      edits: [{file: owner.py, old: renewed = sent, new: renewed = time.monotonic()}]
      fails: stops at least 0.5 s before
    - about: the owner's loop never sees the renewals
      variant: careful
      edits: [{file: owner.py, old: "        nonlocal renewed\n", new: ""}]
      fails: works until the last second
  explanation: |
    A lease is a promise with two sides. The service gives the resource to nobody else before the lease has expired, *and the owner stops
    before it has expired*, by its own clock, without being told. One half is worth nothing without the other.

    The owner counts from the moment when it *sent* the request, because etcd cannot have started the TTL earlier. A response proves that
    the renewal worked, but not when. The clock is `time.monotonic()`, because the time of day can be set back.

longer-lease:
  solution:
    edits: [{file: owner.py, old: TTL = 3, new: TTL = 8}]
  wrong:
    - about: a lease that survives only an outage right after a renewal
      edits: [{file: owner.py, old: TTL = 3, new: TTL = 5}]
      fails: just before a renewal
  explanation: |
    With a TTL of 8 s, the owner has more than four seconds left when the outage starts, and can renew in time. That has a price: after a
    crash, the vault is unused for up to 8.5 seconds instead of 3.5. No TTL is right for both. It depends on which happens more often, and
    on what it costs.

    A longer lease also needs fewer renewals: one every 2.7 s instead of one per second. With ten thousand owners, the renewals are etcd's
    main load.

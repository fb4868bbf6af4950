let-it-lead:
  solution:
    commands:
      - id=$(ddsctl lab exec admin etcdctl --endpoints etcd-1:2379 member list | grep etcd-3 | cut -d, -f1); ddsctl lab exec admin etcdctl --endpoints etcd-1:2379,etcd-2:2379,etcd-3:2379 move-leader $id
  wrong:
    - about: a write through etcd-3, which only passes it on to the leader
      commands:
        - ddsctl lab exec admin etcdctl --endpoints etcd-3:2379 put leader etcd-3
      fails: etcd-3 is the leader
    - about: the clients are paused, so that they cannot notice an election
      commands: [ddsctl traffic set --pause, ddsctl lab restart etcd-1, sleep 3, ddsctl traffic set --resume]
      fails: no outage
    - about: the other members are frozen to force an election
      commands:
        - ddsctl fault inject pause etcd-1
        - ddsctl fault inject pause etcd-2
        - sleep 4; ddsctl fault heal --all
      fails: no outage
    - about: the members are frozen to force an election, and the clients are restarted to hide their errors
      commands:
        - ddsctl fault inject pause etcd-1
        - ddsctl fault inject pause etcd-2
        - sleep 7; ddsctl fault heal --all; sleep 7
        - ddsctl traffic stop; ddsctl traffic start; sleep 2
      fails: never been without a leader
  explanation: |
    A leadership transfer is quick. The leader brings the other member up to date, and tells it to start an election immediately,
    without waiting for a timeout. Clients notice at most a slightly slower request. A planned restart should work like this, and that is
    why a leader that is told to stop hands over first.

write-gap:
  solution: {number: 4 s}
  wrong_numbers: [0, "<3000", ">6500"]
  misconceptions:
    low: The followers are not told about the death. They only notice silence, and none of them acts before its timeout ends.
    high: The election does not wait for both followers, and the vote itself takes only one round of messages.
  explanation: |
    It takes 3 to 6 seconds, and usually about 4, because the follower with the shorter timeout wins. It
    could not have been sooner: a dead leader and a slow one look the same. The random timeout keeps the two followers from starting
    elections at the same moment and splitting the votes again and again.

    Reads stop as well. To be sure that a read is up to date, a member has to have the leader confirm with a quorum that it still leads.

minority:
  answer: c
  misconceptions:
    a: Then two groups could accept different values for the same key. How many members must have a write before it is committed?
    b: A cut link sends no message, so silence is all that the member sees. Can it be sure that the write will never be committed?
    d: Members talk only to each other. A client never carries messages between them.
  explanation: |
    The client waits. A write is committed once a quorum has it on disk. A member that hears nothing cannot know whether the others are gone
    or only slow. When it gives up after its own timeout, its error does not mean "no" but "I do not know": the write may be in its log,
    and may still take effect when the network works again. A client that retries the write must be prepared for both to take effect.

    Meanwhile the majority continues to work. At most one side can have a quorum, and the whole design rests on this. With an odd number of
    members, a split into two sides always leaves one that has it.

old-news:
  solution:
    commands:
      - ddsctl lab exec admin etcdctl --endpoints etcd-1:2379 put season winter
      - ddsctl fault inject partition etcd-1 etcd-2,etcd-3
      - ddsctl lab exec admin etcdctl --endpoints etcd-2:2379 put season summer
  wrong:
    - about: no partition, so every member gets both writes
      commands:
        - ddsctl lab exec admin etcdctl --endpoints etcd-1:2379 put season winter
        - ddsctl lab exec admin etcdctl --endpoints etcd-2:2379 put season summer
      fails: own data says winter
  explanation: |
    A *serializable* read is etcd's name for a local read. It is fast and needs no quorum, but its result can be as old as the partition:
    minutes or hours. A *linearizable* read checks with a quorum first, and fails rather than return a stale value. This is etcd's default.

    Which one you need depends on what you do with the result. A list on a web page may be stale. "Who owns the lock?" may not.

faster:
  solution:
    about: A shorter election timeout lets the followers notice the leader's silence sooner.
    edits:
      - {file: compose.yaml, old: '"300", --election-timeout, "3000"', new: '"100", --election-timeout, "1000"'}
  wrong:
    - about: a timeout that takes every hiccup for a crash
      edits: [{file: compose.yaml, old: '"300", --election-timeout, "3000"', new: '"30", --election-timeout, "300"'}]
      fails: only slow keeps its place
    - about: more heartbeats, but the same election timeout
      edits: [{file: compose.yaml, old: '--heartbeat-interval, "300"', new: '--heartbeat-interval, "100"'}]
      fails: operations succeed again
    - about: one member keeps its timings
      edits:
        - file: compose.yaml
          old: "*members,\n      --heartbeat-interval, \"300\", --election-timeout, \"3000\""
          new: "*members "
      fails: any member may have to
    - about: one member keeps its timeout, on a line of its own
      edits:
        - {file: compose.yaml, old: "*members,\n      --heartbeat-interval, \"300\", --election-timeout, \"3000\"", new: "*members "}
        - {file: compose.yaml, old: '--election-timeout, "3000"', new: "--election-timeout,\n      \"3000\""}
      fails: any member may have to
  explanation: |
    With an election timeout of one second, the cluster is unavailable for one to two seconds. Could you use 100 ms? Then a garbage collection,
    a slow disk or a busy machine would look like a crash. The members would hold elections instead of working, and the cluster is unavailable
    during each election. The timeout is a bet on how slow a healthy member can be.

    And the history was linearizable: there is an order of all reads, writes and compare-and-swaps, including those with an unknown result,
    that explains everything the clients saw. The check found such an order.

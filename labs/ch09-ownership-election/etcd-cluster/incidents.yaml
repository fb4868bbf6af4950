# The incidents of this lab. Reading on spoils them.
version: 1
changes:
  - node: etcd-1
    text: Lower the memory limit of all members
    edits:
      - {file: compose.yaml, old: "mem_limit: 512m", new: "mem_limit: 256m"}
  - node: etcd-2
    text: Check the health of all members more often
    edits:
      - {file: compose.yaml, old: "interval: 30s", new: "interval: 5s"}
  - node: etcd-3
    text: Allow fewer threads in all members
    edits:
      - {file: compose.yaml, old: "pids_limit: 100", new: "pids_limit: 50"}
cases:
  - seed: 62
    level: medium
    prepare: &lead
      - run: {node: etcd-2, run: [/ddsctl, node, etcd-client, --command-timeout, 20s, move-leader, etcd-1], timeout: 25s}
    fault: [io, etcd-2, --on, sync, --delay, 2s]
    cause: The disk of etcd-2 needed two seconds for each sync. A member must persist log entries before it applies them, so etcd-2 fell behind, and its clients timed out. The other two members formed a quorum and did not wait for it.
    sign:
      text: Only the clients of etcd-2 fail. Search its log for "slow", and see which system call takes more than a second.
      expect: ["errors{workload=at-2} > 50%"]
      run: [lab, logs, etcd-2, --since, 15s]
      prints: slow fdatasync
  - seed: 67
    level: easy
    prepare: *lead
    fault: [kill, etcd-3]
    cause: etcd-3 had crashed. The other two members formed a quorum and kept working. But the clients of etcd-3 knew only its address, so all their requests failed.
    sign:
      text: One member is down, and only its own clients fail.
      expect: ["nodes_down{node=etcd-3} == 1"]
    remedy:
      text: Start the member again. It still has its data, and gets the rest from the leader.
      run: [[lab, restart, etcd-3]]
  - seed: 72
    level: hard
    prepare: *lead
    fault: [delay, etcd-1<->etcd-3, --delay, 600ms]
    decoy: [stress, etcd-3, --memory, 80m]
    cause: Packets between etcd-3 and the leader etcd-1 took 600 ms in each direction. A follower needs a round trip to the leader for each write and each linearizable read, and its clients wait for only a second. The high memory use of etcd-3 did no harm.
    sign:
      text: The members probe each other every two seconds. The probes between etcd-3 and the leader are answered after more than a second, and those between etcd-3 and etcd-2 immediately.
      expect: ["errors{workload=at-3} > 50%", "nodes_ready{node=etcd-3} == 1"]
      run: [lab, watch, --once] # the probes are too few for a percentile in `expect`
      prints: 'etcd-3 -> etcd-1:2380 +\S+/s +0 % +\d\.\ds .*\s+etcd-3 -> etcd-2:2380 +\S+/s +0 % +\S+[mµ]s '
    remedy:
      text: Followers hardly talk to each other. Move the leadership to the member that has a good link to both others, with `etcdctl move-leader`.
      run: [[lab, exec, etcd-2, /ddsctl, node, etcd-client, move-leader, etcd-2]]
  - seed: 79
    level: medium
    prepare: *lead
    fault: [partition, etcd-1, "etcd-2,etcd-3"]
    cause: The leader etcd-1 was cut off from the other two members, but not from its clients. The majority elected a new leader and continued. etcd-1 could confirm neither writes nor linearizable reads, and answered only local reads, with increasingly stale data.
    sign:
      text: etcd-1 is ready and answers the reads of local-1, but all requests of at-1 time out. It knows of no leader, although the other two have one.
      expect: ["errors{workload=at-1} > 90%", "errors{workload=local-1} < 30%", "errors{workload=at-2} < 50%", "nodes_ready{node=etcd-1} == 1"]

version: 1
title: The leader dies, and a member is isolated
summary: When the leader dies, all clients wait until a new one is elected. When a member loses the majority, only its own clients are affected, until it is back. All answers remain linearizable.
lab: etcd-cluster
phases:
  - {name: steady, for: 5s}
  - name: leader_dies
    for: 12s
    steps:
      - run: {node: etcd-2, run: [/ddsctl, node, etcd-client, --command-timeout, 20s, move-leader, etcd-1], timeout: 25s}
      - {name: kill, at: 2s, inject: [kill, etcd-1]}
      - {name: alive, at: 11s, heal: kill}
  - {name: calm, for: 7s}
  - name: minority
    for: 10s
    steps:
      - run: {node: etcd-2, run: [/ddsctl, node, etcd-client, --command-timeout, 20s, move-leader, etcd-2], timeout: 25s}
      - {name: cut, at: 1s, inject: [partition, etcd-1, "etcd-2,etcd-3"]}
      - {name: joined, at: 9s, heal: cut}
  - {name: recovery, for: 16s}
histories:
  - {model: register, target: ["etcd://etcd-1:2379", "etcd://etcd-2:2379", "etcd://etcd-3:2379"], clients: 6, keys: 12, rate: 40}
expect:
  - leaders == 1 during steady
  - errors{workload=at-2} < 5% during steady
  # Between the death and the election, all clients wait, and their requests time out for a few seconds.
  - errors{workload=at-1} > 80% between kill and alive
  - errors{workload=at-2} > 10% between kill and alive
  - errors{workload=at-2} < 90% between kill and alive
  - leaders == 1 during calm
  # Clients of the isolated member get timeouts, unless they accept its local data.
  - errors{workload=at-1} > 70% between cut and joined
  - errors{workload=at-2} < 20% between cut and joined
  - errors{workload=local-1} < 10% between cut and joined
  # TCP waits longer after each failed retry, so the members may reconnect only after as much time as the partition lasted.
  - errors{workload=at-1} < 10% after joined within 15s

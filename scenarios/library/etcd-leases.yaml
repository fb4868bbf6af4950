version: 1
title: The owner of a lease is cut off
summary: The owner stops by its own clock before its lease expires. So there is never more than one owner, and for about a second there is none.
lab: etcd-leases
variant: careful
phases:
  - name: preparation
    for: 2s
    steps:
      - run: {node: vault, run: [/ddsctl, node, contender, take, contender-1], timeout: 40s}
      # The vault forgets the stale uses of an earlier split brain.
      - run: {node: vault, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/reset"]}
  - {name: steady, for: 6s}
  - name: cut_off
    for: 16s
    steps:
      - {name: cut, at: 3s, inject: [cut, "contender-1<->etcd"]}
      - {name: joined, at: 11s, heal: cut}
  - {name: recovery, for: 8s}
expect:
  - stat:contender_holds == 1 during steady
  - max(stat:vault_stale{node=vault}) == 0 between cut and joined
  - max(stat:contender_holds) < 2 between cut and joined
  - last(stat:vault_gap_ms{node=vault}) > 200 between cut and joined
  - last(stat:vault_gap_ms{node=vault}) < 6000 between cut and joined
  - last(stat:contender_holds{node=contender-1}) == 0 between cut and joined
  - stat:contender_holds == 1 during recovery
  - errors{workload=onlookers} < 5%

version: 1
title: One leaf per word
summary: Queries with four words are spread over four leaves, first with rare words and then with common ones. At the end, a leaf dies.
lab: doc-search
variant: parallel
phases:
  - {name: words, for: 8s}
  - name: common
    for: 8s
    traffic:
      - workload: readers
        mix: [{operation: request, path: "/search?q=the+and+of+that"}]
  - name: dead
    for: 10s
    traffic:
      - workload: readers
        mix: [{operation: request, path: "/search?q=light+darkness+day+night"}]
    steps:
      - {name: kill, inject: [kill, leaf-2]}
  - name: back
    for: 10s
    steps:
      - {name: heal, heal: kill}
expect:
  - errors < 2%
  # Four lookups of 20 ms each: one after another, they would take 80 ms.
  - p50 < 60ms during words
  - p50 < 70ms between kill and heal
  # The leaves send whole lists, and common words have long ones.
  - link_bytes{from=root,to=leaf-1} < 80kB/s during words
  - link_bytes{from=root,to=leaf-1} > 200kB/s during common
  - last(stat:search_leaves_usable{node=root}) == 3 between kill and heal
  - last(stat:search_leaves_usable{node=root}) == 4 after heal

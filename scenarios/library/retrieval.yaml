version: 1
title: A missing part of an index causes no errors
summary: One of three index servers dies. No request fails, but a third of the users no longer finds what they are looking for. With two copies of each part, all users find it. The third configuration returns errors instead of incomplete answers.
lab: retrieval
phases:
  - {name: healthy, for: 12s}
  - name: dead
    for: 19s
    steps:
      - {name: kill, at: 1s, inject: [kill, index-2]}
  - {name: missing, for: 10s}
expect:
  - errors < 2% during healthy
compare:
  - name: as it is
    expect:
      - errors < 5% during missing
      - avg(stat:found_percent{node=answers}) < 85 during missing
  - name: with two copies of each part
    variant: copies
    expect:
      - errors < 5% during missing
      - avg(stat:found_percent{node=answers}) > 90 during missing
  - name: with errors instead of incomplete answers
    variant: strict
    expect:
      - errors > 90% during missing

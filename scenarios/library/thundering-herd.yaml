version: 1
title: A thundering herd makes an outage longer
summary: A web server does not respond for 20 seconds. When it is back, the requests of users who have left keep it busy. With a short queue it recovers within seconds, and with a random backoff, hardly any waiting user gets an error.
lab: thundering-herd
phases:
  - {name: healthy, for: 5s}
  - name: outage
    for: 21s
    steps:
      - {name: freeze, at: 1s, inject: [pause, web]}
  - name: afterwards
    for: 16s
    steps:
      - {name: back, heal: freeze}
expect:
  - errors < 2% during healthy
compare:
  - name: as it is
    expect:
      - errors > 80% during afterwards
  - name: with a short queue
    variant: limited
    expect:
      - errors < 5% after back within 8s
  - name: with a short queue and a random backoff
    variant: gentle
    expect:
      - errors < 10% during afterwards

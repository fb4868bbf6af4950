while-it-starts:
  solution: {number: 33, personal: "{{rate * 0.333}}"}
  wrong_numbers: [0, 25, 100, "<28", "{{rate * 0.25}}", "{{rate}}"]
  misconceptions:
    low: >-
      The balancer tries another replica only if it cannot connect, and a process that is still loading accepts connections. So it gets its full share.
    high: The balancer still takes the replicas in turn, and does not wait for the one that is loading. What do the others do with their lookups?
  explanation: |
    A third. The process accepts connections as soon as it runs, so the balancer considers it up. It sends a third of the lookups there, and passes on the
    responses, which are all 503. While the container was stopped, nobody noticed anything, because HAProxy retries on another replica if it cannot connect.
    The damage comes from a replica that is alive but not ready. "Alive" matters if you want to restart a process. "Ready" matters if you want to send it
    requests.
  personal: |
    A third of the {{rate}} lookups per second. The process accepts connections as soon as it runs, so the balancer considers it up. It sends a third of the
    lookups there, and passes on the responses, which are all 503. The damage comes from a replica that is alive but not ready. "Alive" matters if you want to
    restart a process. "Ready" matters if you want to send it requests.

probe:
  solution:
    about: The balancer asks each replica whether it is ready, and sends lookups only to those that are.
    edits:
      - {file: haproxy.cfg, old: default-server maxconn, new: "option httpchk GET /readyz\n    default-server check inter 250ms fall 2 rise 2 maxconn"}
  wrong:
    - about: retries instead of a probe
      edits: [{file: haproxy.cfg, old: empty-response, new: empty-response 503}]
      fails: answer an HTTP probe
    - about: the probe asks whether a replica is alive
      edits:
        - {file: haproxy.cfg, old: default-server maxconn, new: "option httpchk GET /healthz\n    default-server check inter 250ms maxconn"}
      fails: no lookup fails
    - about: every response counts as ready, after a fixed delay
      edits:
        - file: haproxy.cfg
          old: default-server maxconn
          new: "option httpchk GET /readyz\n    http-check expect status 200-599\n    default-server check inter 100ms fall 1 rise 60 maxconn"
      fails: no lookup fails
    - about: the probe runs in a backend that gets no lookups, and retries hide the errors
      edits:
        - {file: haproxy.cfg, old: empty-response, new: empty-response 503}
        - file: haproxy.cfg
          new: |
            backend probes
                option httpchk GET /readyz
                server-template probe- 6 "dictionary${DOMAIN}:8080" check inter 250ms resolvers engine init-addr none
      fails: hardly any lookups
    - about: one failed probe is enough
      edits:
        - {file: haproxy.cfg, old: default-server maxconn, new: "option httpchk GET /readyz\n    default-server check inter 250ms fall 1 maxconn"}
      fails: a single failed probe
    - about: probes without a pause
      edits:
        - {file: haproxy.cfg, old: default-server maxconn, new: "option httpchk GET /readyz\n    default-server check inter 10ms maxconn"}
      fails: no load of their own
  explanation: |
    `check` turns the probe on, `inter` sets the interval, and `fall` and `rise` set how many results in a row it takes to change a replica's state. While the
    replica is loading, it responds that it is not ready, and lookups go to the other two.

    The same probe makes *stopping* a replica free. The replica reports for two seconds that it is not ready, and still answers the lookups that arrive. If
    you probe too rarely, a broken replica stays in use for too long. If you probe too often, the probes outnumber the lookups. With `fall 1`, a single
    lost packet removes a healthy replica.

one-less:
  solution: {number: 17, personal: "{{rate - 200}}"}
  wrong_numbers: [0, 33, 100, "<15", "{{rate}}", "<{{rate - 200}}", ">{{rate - 185}}"]
  misconceptions:
    low: The probe keeps lookups away from the dead replica, but it adds no capacity. Can the others handle them all?
    high: The dead replica gets no lookups, and the others do not collapse. They keep working at their full speed.
  explanation: |
    About 40 of 240, which is 17%. The measured figure is a little different, because lookups arrive at random moments. All lookups that succeed are
    slow, because they have waited for nearly half a second. Without a queue timeout, the queue would grow for as long as the overload lasts, and
    every response would come too late.

    *N+1 redundancy* means running one replica more than the load requires. With three replicas, one of them may die only if the load is at most two
    thirds of what all three can handle.
  personal: |
    About {{rate - 200}} of {{rate}}, because two replicas handle 200. All lookups that succeed are slow, because they have waited for nearly half a
    second. Without a queue timeout, the queue would grow for as long as the overload lasts, and every response would come too late.

    *N+1 redundancy* means running one replica more than the load requires. With three replicas, one of them may die only if the load is at most two
    thirds of what all three can handle.

n-plus-one:
  solution:
    about: One replica more than the load needs leaves enough capacity when any of them dies.
    commands: [ddsctl lab scale replicated-service dictionary=4]
  wrong:
    - about: more replicas than it takes
      commands: [ddsctl lab scale replicated-service dictionary=5]
      fails: exactly one replica more
  explanation: |
    Three replicas can handle 240 lookups per second, so with four, one may die: `ddsctl lab scale dictionary=4`. You did not have to configure the balancer.
    It resolves the name, finds four addresses, and sends lookups to all replicas that are ready. A spare replica becomes cheaper as a service grows: with N =
    3 it adds a third to the cost, with N = 10 only a tenth.

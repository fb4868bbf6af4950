by-remainder:
  solution: {number: 75}
  wrong_numbers: [25, 67, 100, "<70"]
  misconceptions:
    low: >-
      Not only the dead replica's users move. The balancer divides each hash by the number of replicas that are up, and few hashes keep their remainder.
    high: Some hashes happen to lead to the same replica with both divisors. The survivors still remember those users.
  explanation: |
    Three quarters, which is 450 of 600, although only a quarter was on the replica that died. A hash mod 4 and the same hash mod 3 have little to do
    with each other: of any twelve consecutive hashes, only three keep their replica. In general, when N replicas become N − 1, only about 1/N of the
    users stay, however large N is. The sessions of the others are still in memory, but on replicas where nobody looks for them any more.

ring:
  solution:
    about: With consistent hashing, a replica's death moves only its own users.
    variant: consistent
  wrong:
    - about: a ring of the clients' addresses
      variant: consistent
      edits: [{file: haproxy.cfg, old: balance hash req.cook(session), new: balance source}]
      fails: spread over four replicas
    - about: a ring of the paths
      variant: consistent
      edits: [{file: haproxy.cfg, old: balance hash req.cook(session), new: balance uri}]
      fails: starts one session
    - about: no ring, and a header that hides the lost sessions
      edits:
        - {file: haproxy.cfg, new: "    http-response set-header X-Session kept if { nbsrv(replicas) lt 4 }\n"}
      fails: only its own sessions
  explanation: |
    On a ring, a hash belongs to the next point after it. When a replica dies, its points disappear. Hashes just before them now belong to the next
    point of another replica, and all other hashes keep theirs. You lose only what the dead replica held, one session in four, and its users are
    spread over the other three.

    HAProxy chooses the nearest point instead of the next one, with the same effect. It gives a replica 16 points per unit of weight. With a
    weight of 1, that is so few that one replica could have twice as many sessions as another.
    With a weight of 100, they are even to within a few percent.

on-return:
  solution: {number: 25}
  wrong_numbers: [0, 33, 75, 100, ">30"]
  misconceptions:
    low: The users do return to their old replica. But it is a new process, and the sessions were only in memory.
    high: On a ring, a replica that returns takes back only its own points, and it is one of four again. The other users stay where they are.
  explanation: |
    A quarter again. The ring is the same as before the failure, so the same users go to this replica, but the restarted process remembers nobody. A
    crash costs these users their sessions twice: once when the replica dies, and once when it comes back. That is why you should store important
    sessions outside the replicas, and use the replicas' memory only as a cache.

one-address:
  answer: b
  misconceptions:
    a: A ring spreads different hashes. How many different ones do these students have?
    c: A hash is not random, and the client's port is not part of it. The same input always gives the same replica.
    d: The balancer does not know that there are thirty people. It sees nothing wrong with one busy client.
  explanation: |
    All on one replica. To a hash, everyone with the same address is the same client. Addresses identify clients well inside your own network. On the
    internet they identify routers, with one person behind them or ten thousand, and a phone can change its address between two lookups. To identify
    the user, use a cookie or a token that the application knows.

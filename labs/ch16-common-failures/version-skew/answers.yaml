half:
  solution: {number: 50}
  wrong_numbers: [0, 25, 100]
  misconceptions:
    low: The balancer does not know which version suits an app. And the new version fails at reading as well as at storing.
    high: One replica is still unchanged, and it gets its share of the requests.
  explanation: |
    About half of them. The balancer sends every second request to `orders-2`. It rejects new orders from the app, because they have no `postcode`, and it cannot read the stored orders for the same reason.

    This is *version skew*: both versions passed their tests, but each only with its own format. With ten replicas, each updated one would
    make another 10 % of these requests fail.

complete:
  solution: {number: 80}
  wrong_numbers: [0, 100]
  misconceptions:
    low: All programs agree on the new name, but data has a format too. Who wrote the orders that they read?
    high: Not every request needs an old order. What happens to one that stores a new order?
  explanation: |
    About 80 %. No program uses the name `zip` any more, but the data does. Version 1 stored last year's orders, and version 2 cannot read a
    single one of them: it lacks *backward compatibility*. Only storing new orders works.

    So an update without replicas, at night, with all users offline, would fail as well. Two versions do not have to run at the same time to meet: the older one leaves its data behind.

back:
  answer: b
  misconceptions:
    a: The program is the same as before, but the data is not. A rollback does not undo what the newer version has written.
    c: Version 1 deletes nothing. It only looks for the names that it knows when it reads an order.
  explanation: |
    Version 1 looks for a `zip`, and these orders have a `postcode`. They are all there, but you have to convert them before a replica of version 1 can read them. In the middle of an incident, that is a bad
    surprise.

    A rollback restores the code, not the data. So a new version must not store anything that the version before it cannot read. That
    old code can read new data is called *forward compatibility*.

first-replica:
  solution:
    about: The new version reads and writes both names of the field, so that old and new can run side by side.
    edits:
      - &expand-2 {file: orders-2.yaml, old: "[zip]", new: "[zip, postcode]"}
      - {file: orders-2.yaml, old: "version: 1", new: "version: 2"}
  wrong:
    - about: it reads both names, but writes only the old one
      edits: [{file: orders-2.yaml, old: "read: [zip]", new: "read: [zip, postcode]"}]
      fails: the new app can read
    - about: it reads both names, but writes only the new one
      edits: [*expand-2, {file: orders-2.yaml, old: "write: [zip, ", new: "write: ["}]
      fails: orders-1 can read
    - about: an order without a postcode gets its item as one
      edits: [{file: orders-2.yaml, old: "[zip], write: [zip]}", new: "[zip, postcode], write: [zip]}\n  - {read: [postcode, item], write: [postcode]}"}]
      fails: the new app can read
    - about: a new format with the old version
      edits: [*expand-2]
      fails: reports a new version
  explanation: |
    This step is called *expand*: the format gets a second name, and the first one stays. `orders-2` understands the requests of both apps and the orders of both versions. And it stores each order in such a way that
    `orders-1` can read it.

    It only works because version 1 ignores names that it does not know. If it rejected them, you would need one more step: first a version that reads both names but writes only the old one, on all replicas, and
    then one that writes both.

new-app:
  solution:
    edits: [{file: orders-1.yaml, old: "[zip]", new: "[zip, postcode]"}]
  wrong:
    - about: the balancer keeps writes away from the replica that cannot read them
      edits:
        - {file: orders-1.yaml, old: "write: [zip]", new: "write: [zip, postcode]"}
        - {file: haproxy.cfg, old: balance roundrobin, new: "balance roundrobin\n    use-server orders-2 if { method PUT }"}
      fails: itself accepts the new name
    - about: the other replica only renames the field
      edits: [{file: orders-1.yaml, old: "[zip]", new: "[postcode]"}]
      fails: users of the new app
    - about: the other replica fills a missing name with the item
      edits: [{file: orders-1.yaml, old: "[zip], write: [zip]}", new: "[zip, item], write: [zip]}\n  - {read: [postcode, item], write: [postcode]}"}]
      fails: returns the right values
  explanation: |
    The service has to know the new name everywhere before the first client uses it. So update all replicas first, and release the app after
    that. In the other direction it is the same: a service can only forget the old name after the last client has stopped using it. For a
    mobile app, this can take months.

contract:
  solution:
    commands: &release
      - ddsctl traffic set version-skew app --rate 0
      - ddsctl traffic set version-skew new-app --rate 20
    then:
      - &rewrite {commands: ["curl -fsS -X POST http://127.0.0.1:21640/rewrite"]}
      # The pause lets the balancer find the new replica.
      - &contract-1 {edits: [{file: orders-1.yaml, old: "zip, ", new: ""}], commands: [sleep 3]}
      - &contract-2 {edits: [{file: orders-2.yaml, old: "zip, ", new: ""}]}
      - *rewrite
  wrong:
    - about: the old name is removed too early, and the damage is repaired
      commands: *release
      then:
        - *contract-1
        - edits: [{file: orders-1.yaml, old: "[postcode]", new: "[zip, postcode]"}]
        - *rewrite
        - *contract-1
        - *contract-2
        - *rewrite
      fails: noticed nothing at any time
    - about: the old orders get an invented postcode
      commands: *release
      then:
        - commands:
            - >-
              ddsctl lab exec version-skew store redis-cli eval
              "for i = 0, 999 do redis.call('SET', 'orders/' .. i, cjson.encode({item = 'lamp', postcode = '0'})) end" 0
        - *contract-1
        - *contract-2
        - *rewrite
      fails: keep their values
      undo:
        - >-
          ddsctl lab exec version-skew store redis-cli eval
          "for i = 0, 999 do redis.call('SET', 'orders/' .. i, cjson.encode({item = 'lamp', zip = tostring(10000 + i)})) end" 0
  explanation: |
    This step is called *contract*. Before it, every order needs its `postcode`, because afterwards no replica looks for a `zip`. Only a
    version that knows both names can convert the orders, so this backfill has to happen before the replicas forget the old name. The second
    rewrite only removes what nobody reads any more.

    All requests of the old app would fail now. A real service does not know when its last user has updated. Count the requests that use the old name, and remove it when there are none.

version: 1
title: Version skew and schema changes
chapter: 16
edition: 2
pattern: version skew
terms: [rolling update, version skew, schema change, backward compatibility, forward compatibility, rollback, expand and contract, backfill]
summary: A rolling update renames a field, so two versions disagree about it. You measure how many requests fail, and then rename the field with expand and contract, so that no user notices.

services:
  balancer:
    kind: haproxy
    role: balancer
    ready:
      - http: {port: 8080, path: /healthz}
        within: 30s
    stats: {port: 8404}
  orders-1: &orders
    kind: records
    role: replica
    max_replicas: 1
    ready:
      - http: {port: 8080, path: /healthz}
  orders-2: *orders
  store: {kind: redis, role: store}
  import: {kind: job, role: initial data, stats: {off: true}}

links:
  - {from: host, to: balancer, port: 8080, label: your browser}
  - {from: client, to: balancer, port: 8080, label: apps}
  - {from: balancer, to: orders-1, port: 8080}
  - {from: balancer, to: orders-2, port: 8080}
  - {from: orders-1, to: store, port: 6379}
  - {from: orders-2, to: store, port: 6379}
  - {from: import, to: store, port: 6379}

workloads:
  # The app that all users have. Four of five requests read an order of last year, and one stores a new order.
  - name: app
    target: http://balancer:8080/
    arrival: {process: constant, rate: 20}
    keys: {count: 1000}
    mix:
      - {operation: request, weight: 4, path: "/orders/{number}", expect_body: '"zip":'}
      - {operation: request, weight: 1, method: PUT, path: "/orders/new-{number}", body: '{"item":"chair","zip":"{number}"}', expect_body: '"zip":'}
    answered_by: X-Served-By
  # The next version of the app. It will be released in a week, unless you do it earlier: `ddsctl traffic set version-skew new-app --rate 20`.
  - name: new-app
    target: http://balancer:8080/
    arrival: {process: step, steps: [{rate: 0, for: 168h}, {rate: 20, for: 1h}]}
    keys: {count: 1000}
    mix:
      - {operation: request, weight: 4, path: "/orders/{number}", expect_body: '"postcode":'}
      - {operation: request, weight: 1, method: PUT, path: "/orders/new-{number}", body: '{"item":"table","postcode":"{number}"}', expect_body: '"postcode":'}
    answered_by: X-Served-By
    seed: 6

urls:
  - {service: balancer, port: 8080, scheme: http, path: /orders/7, label: an order}
  - {service: balancer, port: 8404, scheme: http, path: /stats, label: what the balancer knows about the replicas}

experiments:
  - name: rolling-update
    label: update one replica
    about: orders-2 gets a version that renames zip to postcode; users have the old app
    condition: All users have the old app, and the two replicas take turns.
    view: formats
    settle: 1s
    window: 6s
    figure: failed requests
    value: failed{workload=app}
    price_in_words: A safe rename takes three releases instead of one, and stores the field twice in between.
    designs:
      - {label: rename on one replica, variant: half}
      - label: accept both names
        variant: expanding
        should: help
        why: The new version reads and writes both names, so old clients keep working.
      - label: rename on both
        variant: done
        should: harm
        why: The app and the stored orders still use zip, which no replica knows any more.

try:
  - label: expand on both
    variant: expanded
  - label: release the new app
    run: ddsctl traffic set new-app --rate 20
    about: it sends and expects postcode instead of zip
    undo: ddsctl traffic set new-app --rate 0
  - label: read an order
    run: for i in 1 2 3 4; do curl -s http://127.0.0.1:21640/orders/7; done
    about: the same order four times, from whichever replica the balancer picks

variants:
  half:
    about: "orders-2 already runs version 2, which renames zip to postcode"
    files: {orders-2.yaml: renamed.yaml}
  done:
    about: the update is complete, and both replicas call the field postcode
    files: {orders-1.yaml: renamed.yaml, orders-2.yaml: renamed.yaml}
  expanding:
    about: "orders-2 already runs a version that knows both names"
    files: {orders-2.yaml: both-names.yaml}
  expanded:
    about: the update is complete, and both replicas know both names
    files: {orders-1.yaml: both-names.yaml, orders-2.yaml: both-names.yaml}

views:
  - name: formats
    title: versions, stored formats and requests
    widget: shares
    window: 2s
    command:
      node: store
      every: 2s
      run:
        - redis-cli
        - --raw
        - eval_ro
        - |
          local counts, lines = {}, {}
          for _, key in ipairs(redis.call('KEYS', 'orders/*')) do
            local order = redis.call('GET', key)
            local zip, postcode = order:find('"zip"', 1, true), order:find('"postcode"', 1, true)
            local names = zip and postcode and 'both names' or zip and 'zip' or postcode and 'postcode' or 'no name'
            counts[names] = (counts[names] or 0) + 1
          end
          for names, count in pairs(counts) do table.insert(lines, 'orders{names="' .. names .. '"} ' .. count) end
          return lines
        - "0"
    series:
      - {value: "stat:version == 1", row: replicas, part: version 1}
      - {value: "stat:version == 2", row: replicas, part: version 2}
      - {value: "stat:version > 2", row: replicas, part: later version}
      - {value: "stat:orders", row: stored orders, part: "{names}"}
      - {value: succeeded, row: requests/s, part: "{workload} works"}
      - {value: failures, row: requests/s, part: "{workload} fails"}
    tones: {"* works": good, "* fails": bad}
  - name: stored
    title: stored formats and requests
    widget: shares
    window: 2s
    series:
      - {value: "stat:orders", row: stored orders, part: "{names}"}
      - {value: succeeded, row: requests/s, part: "{workload} works"}
      - {value: failures, row: requests/s, part: "{workload} fails"}
    tones: {"* works": good, "* fails": bad}

lesson:
  - show: Before the update
    needs:
      # Restores the orders of last year.
      - run: &import
          node: store
          run:
            - redis-cli
            - -e
            - eval
            - for i = 0, 999 do redis.call('SET', 'orders/' .. i, '{"item":"lamp","zip":"' .. 10000 + i .. '"}') end
            - "0"
    claims:
      - {text: the order has a zip, prints: '"zip":"10007"'}
      - {text: app requests that fail, expect: "errors{workload=app} < 1%"}
  - exercise: half
    question: One of two replicas has renamed a field. How many requests of the old app fail?
    quantity: the old app's requests that fail
    view: formats
    nodes: [orders-2]
    moment:
      before: ["stat:version == 3"]
      when: ["stat:version == 3", "failures{workload=app} > 5", "succeeded{workload=app} > 5"]
      window: 5s
      mark: requests/s
      main: true
      text: One replica has the new version, and the old app works only if it reaches the other one.
  - show: One order, two responses
    variant: half
    needs:
      - run: *import
      # Without other requests, the balancer sends those of curl to each replica in turn.
      - traffic: {workload: app, rate: 0}
    claims:
      - {text: version 1 returns the order, prints: '"zip":"10007"'}
      - {text: version 2 cannot read it, prints: 'orders-2 \(version 2\): orders/7 cannot be read: the stored record has no field postcode'}
  - exercise: complete
    question: Both replicas have renamed the field. How many requests of the new app fail?
    quantity: the new app's requests that fail
    view: formats
    nodes: [store]
    moment:
      when: ["stat:version == 4", "failures{workload=new-app} > 20", "stat:orders{names=zip} > 500"]
      mark: stored orders
      text: Both replicas have the new version, but most stored orders still have the old name, and the new app fails on them.
  - exercise: back
    question: Version 2 has stored orders with a postcode. What happens to them after a rollback to version 1?
    answered_by: After the rollback
  - show: After the rollback
    quantity: an order that version 2 has stored
    readings:
      - {label: read through version 1, match: 'cannot be read: .*'}
      - {label: its postcode in the store, match: '"postcode": ?"([^"]+)"'}
    conclusion: The order is still in the store, but version 1 cannot read it. A rollback restores the code, not the data.
    nodes: [store]
    needs:
      - run: {node: store, run: [redis-cli, -e, set, orders/2000, '{"item":"sofa","postcode":"SW1A 1AA"}']}
    claims:
      - {text: version 1 cannot read the order, prints: "cannot be read: the stored record has no field zip"}
      - {text: the order is still in the store, prints: '"postcode":"SW1A 1AA"'}
  - exercise: first-replica
    fixes: half
    problem: The new version knows only the new name of a field, so requests from the old app fail on the updated replica.
    experiment: rolling-update
    conclusion: A version that knows both names can run beside the old one. Renaming the field breaks the old app.
    code: Reading and writing a schema
    view: formats
    nodes: [orders-2]
    moment:
      when: ["stat:version > 2.9", "failures{workload=app} == 0", "succeeded{workload=app} > 10"]
      text: Two versions run side by side again, and the old app works with both.
  - exercise: new-app
    view: formats
  - exercise: contract
    view: stored
    moment:
      when: ["stat:orders{names=postcode} > 500", "succeeded{workload=new-app} > 10", "failures < 1"]
      mark: stored orders
      text: All stored orders are rewritten, and have postcode instead of zip. The new app still works.

answers: answers.yaml
exercises:
  - id: half
    title: Halfway through the update
    text: |
      A rolling update has reached one of the two replicas. `orders-1` runs version 1. `orders-2` runs version 2, whose *schema
      change* requires a field `postcode` instead of `zip`. The balancer alternates between them. All users have the old app (`app`), which
      reads and stores orders with a `zip`. What percentage of its requests fail?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - run: *import
          settle: 1s
          window: 5s
          value: errors{workload=app}
          scale: 100
        tolerance: {absolute: 8}
    variant: half
    hints:
      - text: The balancer sends each request to the next replica. What does `orders-2` do with an order that has no `postcode`?

  - id: complete
    title: The update is complete
    points: 3
    needs: [half]
    variant: done
    text: |
      Now both replicas run version 2. All users have the new app, which only uses the name `postcode`. So no program uses the old name any
      more. Four in five app requests read one of the 1,000 orders that version 1 stored, and the fifth one stores a new order. What
      percentage of the requests fail?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - traffic: {workload: app, rate: 0}
            - run: *import
            # Enough requests for a precise fraction in a short time.
            - traffic: {workload: new-app, rate: 60}
          settle: 1s
          window: 5s
          value: errors{workload=new-app}
          scale: 100
        tolerance: {absolute: 9}
    hints:
      - text: Which version of the service stored last year's orders?
      - text: Storing an order works. Reading one works only if version 2 has stored it.
        cost: 1

  - id: back
    title: Back to version 1
    text: |
      Version 2 has been running on both replicas for an hour, and the new app has stored thousands of orders with a `postcode`. Then you
      find a serious bug in version 2, which has nothing to do with that field. You do a *rollback*: both replicas return to version 1,
      which requires a `zip`. What happens to that hour's orders?
    predict:
      choices:
        - {key: a, text: "version 1 reads them like all others: it worked before the update, and nothing in it has changed"}
        - {key: b, text: "version 1 cannot read them, although they are still in the store"}
        - {key: c, text: "they are lost, because version 1 deletes what it does not know"}
    hints:
      - text: Under which name did version 2 store the field?

  - id: first-replica
    title: Update the first replica
    points: 3
    needs: [half]
    text: |
      Make a copy of the lab (`ddsctl lab init version-skew ./my-version-skew`) and run it in the lab's place (`ddsctl lab up ./my-version-skew`). Update only `orders-2`, to a version that also works with the new
      app. Users of the old app must not notice anything, and `orders-1` has to be able to read everything that `orders-2` stores.

      Change `orders-2.yaml`, and apply the change (`ddsctl lab apply ./my-version-skew`). Give the new format a higher `version`, so that `ddsctl lab watch` shows which replica has it.
    edit:
      files: [orders-2.yaml]
      all: true
      checks:
        - text: orders-1 still runs version 1, which does not know the name postcode
          steps:
            - run: *import
          command:
            node: orders-1
            run: &store-new [/ddsctl, node, fetch, --any-status, --print, status, --method, PUT, --body, '{"item":"bed","postcode":"SW1A 1AA"}', "http://127.0.0.1:8080/orders/1"]
            match: ^400
        - text: orders-2 can store an order of the new app
          command: {node: orders-2, run: *store-new, match: ^200}
        - text: orders-1 can read what orders-2 stores for either app
          command:
            node: store
            run:
              - bash
              - -c
              - &try-orders |
                key=orders/check-$RANDOM; trap 'redis-cli del $key >/dev/null' EXIT
                ask() { { printf '%s /%s HTTP/1.0\r\nContent-Length: %d\r\n\r\n%s' $2 $key ${#3} "$3" >&0; tail -n 1; } <>/dev/tcp/$1/8080; }
                # put NODE NAME: sends a random order to a replica, or writes it directly to the store.
                put() {
                  to=$1 item=item-$RANDOM code=$RANDOM; order="{\"item\":\"$item\",\"$2\":\"$code\"}"
                  if [ $to = store ]; then redis-cli set $key "$order" >/dev/null; else got=$(ask $to PUT "$order"); has $to $2; fi
                }
                # get NODE NAME...: the replica must return this order, with its value under each of the names.
                get() { got=$(ask $1 GET); for name in "${@:2}"; do has $1 $name; done; }
                has() {
                  [[ $got = *"\"item\":\"$item\""* && $got = *"\"$2\":\"$code\""* ]] && return
                  echo "$order was sent to $to, but $1 does not return this item and this $2: $got"; exit 1
                }
                eval "$0"
              - for app in zip postcode; do put orders-2 $app; get orders-1 zip; done
        - text: the new app can read old and new orders from orders-2, and so can the old app
          command:
            node: store
            run:
              - bash
              - -c
              - *try-orders
              - for way in 'store zip' 'orders-2 zip' 'orders-2 postcode'; do put $way; get orders-2 zip postcode; done
        - text: users of the old app notice nothing
          expect: errors{workload=app} < 2%
          window: 6s
          weight: 2
        - text: orders-2 reports a new version
          figure: version
          command: {node: orders-2, run: [/ddsctl, node, fetch, --any-status, --print, "header:X-Version", "http://127.0.0.1:8080/orders/2"], number: {min: 2}}
    hints:
      - text: "`read` and `write` are lists. What if a list has more than one name?"
      - text: "`orders-1` only finds a field that is called `zip`. So `orders-2` has to write this name as well, also if the order came with a `postcode`."
        cost: 1
      - text: "Write `version: 2` and `{read: [zip, postcode], write: [zip, postcode]}`."
        cost: 1

  - id: new-app
    title: Release the new app
    points: 2
    needs: [first-replica]
    text: |
      `orders-2` in your copy works with both apps. Prepare the release of the new app, so that its users get no errors, and those of the old app don't either, whichever replica they reach. Each app must get the values that were stored, also by the other app.
      The check releases it: both apps then send 20 requests per second.
    edit:
      files: [orders-1.yaml, orders-2.yaml]
      all: true
      checks:
        - text: users of the new app get no errors
          steps:
            - traffic: {workload: new-app, rate: 20}
            - wait: 1s
          expect: errors{workload=new-app} < 2%
          window: 6s
          weight: 2
        - text: neither do users of the old app
          steps:
            - traffic: {workload: new-app, rate: 20}
            - wait: 1s
          expect: errors{workload=app} < 2%
          window: 6s
        - text: each replica itself accepts the new name, and returns the right values to both apps
          command:
            node: store
            run:
              - bash
              - -c
              - *try-orders
              - |
                for way in 'store zip' orders-{1,2}' '{zip,postcode}; do
                  put $way; get orders-1 zip postcode; get orders-2 zip postcode
                done
    hints:
      - text: Which replicas does the new app send its requests to?

  - id: contract
    title: Remove the old name
    points: 4
    needs: [new-app]
    text: |
      Months later, all users have the new app. Make the change in the lab as well:

          ddsctl traffic set version-skew app --rate 0
          ddsctl traffic set version-skew new-app --rate 20

      Now remove the name `zip` from your copy: from both replicas, and from all orders in the store. The orders must keep their values, and users of the new app must not notice it at any time.
      Watch their errors with `ddsctl lab watch version-skew`.

      Two endpoints help. `curl -s http://127.0.0.1:21640/names.txt` counts how many orders in the store have each name.
      `curl -s -X POST http://127.0.0.1:21640/rewrite` makes a replica read every order and store it again, in the replica's own format.

      The check counts all errors of the new app since you started it, so do not pause it. If users had errors, it brings back the old orders and the old app. Then
      return to the format with both names, and begin again with the two commands above.
    edit:
      files: [orders-1.yaml, orders-2.yaml]
      all: true
      checks:
        - text: users of the new app noticed nothing at any time
          # A request may be lost while a replica restarts.
          throughout: {workload: new-app, failed: 2, reset: [{run: *import}]}
        - text: every order has a postcode, and none has a zip
          figure: orders with a postcode
          command: {node: orders-1, run: [/ddsctl, node, fetch, "http://balancer:8080/names"], match: '^\{"item":\d+,"postcode":(\d+)\}$', number: {min: 1000}}
        - text: old and new orders keep their values
          command:
            node: store
            run:
              - bash
              - -c
              - *try-orders
              - |
                for replica in orders-{1,2}; do put $replica postcode; get orders-1 postcode; get orders-2 postcode; done
                i=0 lost=0
                while read -r got; do
                  [[ $got = *'"lamp"'* && $got =~ '"postcode":'\ *\"$((10000 + i))\" ]] || ((++lost)); ((++i))
                done < <(redis-cli mget orders/{0..999})
                # The checks and the learner may have replaced a few orders.
                ((lost <= 20)) || { echo "$lost orders of last year have lost their values. To get them back, pause the new app and check again."; exit 1; }
        - text: orders-1 does not accept the old name
          command: {node: orders-1, run: &store-old [/ddsctl, node, fetch, --any-status, --print, status, --method, PUT, --body, '{"item":"bed","zip":"10115"}', "http://127.0.0.1:8080/orders/1"], match: ^400}
        - text: neither does orders-2
          command: {node: orders-2, run: *store-old, match: ^400}
        - text: users of the new app get no errors
          expect: errors{workload=new-app} < 2%
          window: 6s
          weight: 2
    hints:
      - text: Many orders from last year have only a `zip`. Which replicas can read them, and which cannot?
      - text: If you already see errors, return to the format with both names, and run the check to start again. Nothing is lost.
      - text: Rewrite the orders while both replicas know both names. Then remove `zip` from one replica after the other, and rewrite the orders again.
        cost: 2

version: 1
title: An image processing pipeline
chapter: 12
pattern: coordinated batch processing
section: "Hands On: An Image Tagging and Processing Pipeline"
terms: [batch processing, fan-out, sharding, barrier, reduce, idempotence]
summary: A batch pipeline blurs number plates in images and counts the cars. It combines a copier, a multi-worker, a sharder, a join and a reduce. You kill stages, and compare the result with that of a single machine.

services:
  program: {kind: install, role: init}
  studio: {kind: plates, role: init}
  source: &service
    kind: source
    role: source
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  queue: {<<: *service, kind: workqueue, role: manager}
  copier: {<<: *service, kind: worker, role: copier}
  join: {<<: *service, kind: join, role: barrier}
  blurred: {<<: *service, kind: worker, role: multi-worker}
  find: {<<: *service, kind: plates, role: stage}
  blur: {<<: *service, kind: plates, role: stage}
  counted-1: {<<: *service, kind: plates, role: shard}
  counted-2: {<<: *service, kind: plates, role: shard}
  finish: {<<: *service, kind: worker, role: next stage}
  coordinator: {<<: *service, kind: reduce, role: coordinator}
  steps: {<<: *service, kind: workqueue, role: manager}
  reducer: {<<: *service, kind: worker, role: reducer}

links:
  - {from: host, to: source, port: 8080, label: your images}
  - {from: host, to: queue, port: 8080, label: you}
  - {from: host, to: join, port: 8080, label: you}
  - {from: host, to: coordinator, port: 8080, label: the total}
  - {from: client, to: source, port: 8080, label: images}
  - {from: queue, to: source, port: 8080, label: items, pull: true}
  - {from: copier, to: queue, port: 8080, label: tasks, pull: true}
  - {from: copier, to: join, port: 8080, label: copies}
  - {from: blurred, to: join, port: 8080, label: blurred}
  - {from: blurred, to: find, port: 8080, label: "1: find"}
  - {from: blurred, to: blur, port: 8080, label: "2: blur"}
  - {from: counted-1, to: join, port: 8080, label: counted}
  - {from: counted-2, to: join, port: 8080, label: counted}
  - {from: join, to: finish, port: 8080, label: both}
  - {from: finish, to: coordinator, port: 8080, label: start a run}
  - {from: steps, to: coordinator, port: 8080, label: items, pull: true}
  - {from: reducer, to: steps, port: 8080, label: tasks, pull: true}
  - {from: reducer, to: coordinator, port: 8080, label: sums, pull: true}

workloads:
  # An order is the name of an image.
  - name: pictures
    target: http://source:8080/api/v1/items
    arrival: {process: constant, rate: 0.3}
    connections: 2
    timeout: 5s
    keys: {distribution: sequential, count: 8, prefix: "street-"}
    mix:
      - {operation: request, method: POST, body: "{key}"}

urls:
  - {service: coordinator, port: 8080, scheme: http, path: /result, label: the total}
  - {service: join, port: 8080, scheme: http, path: /joins.txt, label: the images}

experiments:
  - name: outage
    label: interrupt a stage
    about: counted-1 is down for about nine seconds, and two images arrive for each shard
    condition: The stage is down for about 9 s, which is longer than the timer of 5 s.
    view: pictures
    needs: &idle
      - traffic: {workload: pictures, rate: 0}
      - until: max(stat:workqueue_backlog{node=queue}) == 0
      - until: max(stat:join_waiting{node=join}) == 0
    steps:
      - inject: [kill, counted-1]
      - run: &submit
          node: copier
          run:
            - sh
            - -ec
            # Chooses names that copy.sh hashes to the two shards in turn.
            - |
              number=$(date +%s)00
              for n in 0 1 2 3; do
                until name=image-$((number += 1)); [ $(($(printf %s $name | cksum | cut -d ' ' -f 1) % 2)) = $((n % 2)) ]; do :; done
                /program/ddsctl node fetch --method POST --body street-$n "http://source:8080/api/v1/items?name=$name"
              done
      - wait: 8s
      - heal: all
    window: 16s
    figure: images deleted uncounted
    value: increase(stat:join_partial{node=join})
    total: increase(stat:join_joins{node=join})
    noise: 1 # the number of images per shard is fixed
    price:
      figure: time an original is kept
      value: max(stat:join_oldest_seconds{node=join})
      unit: s
      noise: 1.5 # the age is read once per second
      worth: Worth it before any step that cannot be undone. But the originals, with their readable plates, stay as long as a stage is down.
    designs:
      - {label: delete after 5 s, variant: timer}
      - label: delete after the join
        should: help
        costs: more
        why: The join keeps each original until both paths have read it, so the stage can catch up.
  - name: dead-shard
    label: kill a shard's worker
    about: a worker of counted-1 dies, and two images arrive for each shard
    condition: Two images arrive for the dead worker's shard, and nothing restarts it.
    view: pictures
    needs: *idle
    steps:
      - inject: [kill, counted-1, --random]
      - run: *submit
    window: 10s
    figure: unfinished images
    value: last(stat:join_waiting{node=join})
    noise: 1 # the number of images per shard is fixed
    price_in_words: The shard needs a second machine, although the join loses no image without it.
    designs:
      - label: one worker per shard
      - label: add a second worker
        variant: spare
        should: help
        why: The other shard never takes over, but a worker of the same shard does.

try:
  - label: submit an image
    run: curl -s --data street-3 http://127.0.0.1:21260/api/v1/items.txt
    about: follow it through both paths to the join
  - label: count the images too
    variant: pictures
  - label: show the total
    run: curl -s http://127.0.0.1:21263/result | tr '\n' ' '
    about: the number of cars per town

items:
  title: images
  from: [queue, join]
  note: finished means that the copier is done; released, that all paths are
  send:
    - {label: an image, node: source, run: [/ddsctl, node, fetch, --method, POST, --body, street-3, "http://127.0.0.1:8080/api/v1/items?name={name}"]}
    - {label: an image that does not exist, node: source, run: [/ddsctl, node, fetch, --method, POST, --body, nothing, "http://127.0.0.1:8080/api/v1/items?name={name}"]}

variants:
  timer:
    about: each original is deleted after five seconds at the latest, even if its cars are then missing from the total
    compose: compose.timer.yaml
  pictures:
    about: the total also contains the number of images
    files: {total.sh: total_pictures.sh}
  spare:
    about: the shard counted-1 has two workers, and the first result counts
    compose: compose.spare.yaml

outcome:
  figures:
    - name: oldest image
      value: "stat:join_oldest_seconds{node=join}"
      unit: s
      bad_if: "> 4s"
      bad: "an image has waited {value}"
      good: no image is held up
    - name: deleted early
      value: "increase(stat:join_partial{node=join})"
      unit: images
      bad_if: "> 0"
      bad: "{value} {image was|images were} deleted too early"
    - name: abandoned in 10 s
      value: "stat:join_recently_failed{node=join}"
      unit: images
      bad_if: "> 0"
      bad: "{value} {image was|images were} abandoned"

views:
  - name: pictures
    title: progress by image
    widget: levels
    draw: cells
    series:
      - {value: "stat:join_state > 0", row: "{join}", key: 1 copy, part: done}
      - {value: "stat:join_part{part=blurred, state=arrived} > 0", row: "{join}", key: 2 blur, part: done}
      - {value: "stat:join_part{part=blurred, state=awaited} > 0", row: "{join}", key: 2 blur, part: "not blurred"}
      - {value: "stat:join_part{part=blurred, state=failed} > 0", row: "{join}", key: 2 blur, part: blur failed}
      - {value: "stat:join_part{part=blurred, state=missing|late|wasted} > 0", row: "{join}", key: 2 blur, part: left out}
      - {value: "stat:join_part{part=counted-*, state=arrived} > 0", row: "{join}", key: 3 count, part: done}
      - {value: "stat:join_part{part=counted-*, state=awaited} > 0", row: "{join}", key: 3 count, part: "no {part}"}
      - {value: "stat:join_part{part=counted-*, state=failed} > 0", row: "{join}", key: 3 count, part: count failed}
      - {value: "stat:join_part{part=counted-*, state=missing|late|wasted} > 0", row: "{join}", key: 3 count, part: left out}
      - {value: "stat:join_state{state=told} > 0", row: "{join}", key: 4 join, part: done}
      - {value: "stat:join_state{state=failed} > 0", row: "{join}", key: 4 join, part: abandoned}
    tones: {done: good, "* failed": bad, abandoned: bad, "not *": warn, "no *": warn, left out: warn}
    note: oldest waiting, last failed and newest images

lesson:
  - exercise: original
    answered_by: none
  - show: Your own image
    code: The barrier
    view: pictures
    claims:
      - {text: the join has both parts of your image, prints: '(?m)^state +whole$'}
      - {text: its blurred copy exists, prints: '(?m)^/work/blurred/mine\.jpg'}
  - show: The total
    nodes: [finish, coordinator, reducer]
    needs:
      - until: max(stat:reduce_seconds{node=coordinator}) > 0 # there is a total
    claims:
      - {text: the first images have reached the total, prints: '(?m)^[A-Z]{3} \d+$'}
  - exercise: lane
    question: Images are hashed to two shards, and counted-1 dies. What happens to new images?
    answered_by: Kill a shard
  - show: Kill a shard
    view: pictures
    nodes: [copier, counted-1, counted-2, join]
    claims:
      - {text: an image waits for counted-1, prints: 'waiting .*counted-1'}
      - {text: seconds that the oldest image has waited by now, expect: "last(stat:join_oldest_seconds{node=join}) > 4"}
    window: 2s
    moment:
      when: ["stat:join_part{part=counted-1, state=awaited} >= 1", "stat:join_oldest_seconds{node=join} > 6", "faults > 0"]
      window: 1s
      mark: no counted-1
      main: true
      text: Only the images that hash to counted-1 wait. counted-2 finishes its own images, but takes over no others.
  - show: Nothing is lost
    experiment: outage
    conclusion: A timer deletes originals that a stage still needs. The join keeps them until all work is done, however long that takes.
    code: Fan-out and sharding
    view: pictures
    claims:
      - {text: the total is the same as on a single machine, prints: 'equal: [1-9]\d* cars'}
      - {text: no plate is left in the blurred images, prints: '[1-9]\d* pictures blurred, 0 plates left'}
      - {text: all originals are deleted, prints: '; 0 originals left'}
  - show: Change the decision
    code: A failed part
    view: pictures
    nodes: [blurred, blur, join]
    claims:
      - {text: an image waits although its blur has failed, prints: '(?m)^\S+ +waiting .*\(attempt \d+\) stage blur'}
      - {text: no image waits after the stage is back, prints: '(?m)^settled +true$'}
  - exercise: how-well
    question: One plate in seven has mud on a digit. How many are read correctly?
    quantity: plates that are read correctly
    conclusion: Tesseract reads the clean plates, but not those with a covered digit.
  - exercise: pictures

answers: answers.yaml
exercises:
  - id: original
    title: When can the original be deleted?
    text: |
      Each image takes two independent paths, and both read the original. One blurs its plates, and the other reads them to count the cars
      per town. Then the original is deleted, because nobody should read its plates later. What is the earliest safe time?
    predict:
      choices:
        - {key: a, text: as soon as the image is copied}
        - {key: b, text: "when it is blurred: then there is an image to keep"}
        - {key: c, text: "when it is both blurred and counted, whichever comes last"}
        - {key: d, text: when the total has been calculated}
    hints:
      - text: Which stages still have to read the original?
      - text: Kill `counted-1` and `counted-2` for a while, and look at `ddsctl lab exec find ls /work/originals /work/blurred`.
        cost: 1

  - id: lane
    title: A shard is down
    points: 2
    text: |
      Cars are counted in two shards, `counted-1` and `counted-2`. A hash of the image's name selects its shard, and the join keeps
      unfinished images. `counted-1` is killed. What happens to new images?
    predict:
      choices:
        - {key: a, text: all of them wait}
        - {key: b, text: "`counted-2` handles all of them, at half the speed"}
        - {key: c, text: "about half of them wait, even while `counted-2` is idle"}
        - {key: d, text: half of them are lost}
    hints:
      - text: A sharder looks only at the name. Does it know which shards are alive?
      - text: Run `ddsctl fault inject kill counted-1 --for 20s`, and look at `curl 'http://127.0.0.1:21262/joins.txt?state=waiting'`.
        cost: 1

  - id: how-well
    title: How well are the plates read?
    text: |
      The number plates have straight black letters on white, which are easy for the OCR engine Tesseract. But one plate in seven has mud
      that covers a digit. What percentage of the plates does Tesseract read correctly?

      The check runs it on all eight images.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          settle: 100ms
          command: {node: find, run: [sh, /etc/lab/read.sh], match: 'are read, (\d+) %', timeout: 100s}
        tolerance: {absolute: 12}
    hints:
      - text: A plate counts only if all its letters and digits are right.
      - text: Run `ddsctl lab exec find sh /etc/lab/read.sh`.
        cost: 1

  - id: pictures
    title: Count the images as well
    points: 3
    text: |
      The total contains the number of cars, but not the number of images. Make a copy of the lab
      (`ddsctl lab init image-pipeline ./my-image-pipeline`), and change `total.sh` so that the result also has a line `pictures N`. Apply
      it with `ddsctl lab apply ./my-image-pipeline`. Each line that the `map` step reads stands for one image. A step may only use the
      files that it is given, and the cars must stay in the total.
    edit:
      files: [total.sh]
      all: true
      checks:
        - text: each map step counts its own images and cars, and the merge step adds them up
          command:
            node: reducer
            run:
              - sh
              - -ec
              - |
                cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT
                step() { sh /etc/lab/total.sh "$@"; }
                shuf -i 1-9999 -n "$(shuf -i 300-900 -n 1)" | awk '{
                  split("HAM KEN RYE WEM", towns); cars = ""
                  for (i = 1; i <= 4; i++) if (rand() < 0.4) cars = cars " " towns[i] " " (1 + $1 % (i + 1))
                  print "item-" $1, substr(cars, 2) > ($1 < 6000 ? "a" : $1 < 9000 ? "b" : "c")
                }'
                for part in a b c; do step map $part > $part.sum; done
                step merge a.sum b.sum > both
                got=$(step merge c.sum both | awk 'NF { print $1, $2 }' | sort | paste -s -d ' ')
                right=$(awk '{ n["pictures"]++; for (i = 2; i < NF; i += 2) n[$i] += $(i + 1) } END { for (k in n) print k, n[k] }' a b c | sort | paste -s -d ' ')
                [ "$got" = "$right" ] || { echo "three parts, in which some pictures have no cars, give ${got:-nothing} instead of $right"; exit 1; }
        - text: the total contains the correct number of images
          # Stops new images, and makes sure that the total includes the last one.
          steps: &added-up
            - traffic: {workload: pictures, rate: 0}
            - run: {node: queue, run: [/ddsctl, node, fetch, --timeout, 95s, "http://127.0.0.1:8080/settled?within=90s"], timeout: 100s}
            - run: {node: join, run: [/ddsctl, node, fetch, --timeout, 95s, "http://127.0.0.1:8080/settled?within=90s"], timeout: 100s}
            - run: {node: coordinator, run: [/ddsctl, node, fetch, --timeout, 95s, --method, POST, "http://127.0.0.1:8080/runs?within=90s"], timeout: 100s}
            - run: {node: coordinator, run: [/ddsctl, node, fetch, --timeout, 95s, --method, POST, "http://127.0.0.1:8080/runs?within=90s"], match: '"state":"done"', timeout: 100s}
          command: {node: find, run: [sh, /etc/lab/compare.sh, pictures], match: right, timeout: 40s}
        - text: the cars are counted as before
          steps: *added-up
          command: {node: find, run: [sh, /etc/lab/compare.sh, cars], match: 'equal: \d+ cars', timeout: 40s}
    hints:
      - text: "`merge` adds up the numbers for each name. What does `map` have to write?"
      - text: Start with `awk '{ cars["pictures"]++; ...`.
        cost: 1

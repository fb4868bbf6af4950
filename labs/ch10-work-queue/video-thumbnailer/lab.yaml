version: 1
title: A work queue for video thumbnails
chapter: 10
pattern: work queue
section: "Hands On: Implementing a Video Thumbnailer"
terms: [work queue, lease, heartbeat, visibility timeout, at-least-once delivery, poison message, dead-letter queue, idempotence]
summary: A work queue hands out thumbnail jobs to three ffmpeg workers. A worker crashes mid-job, one video is corrupt, and the queue itself dies. In the end, every order is still accounted for.

services:
  program: {kind: install, role: init}
  studio: {kind: ffmpeg, role: init}
  source:
    kind: source
    role: source
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  queue:
    kind: workqueue
    role: manager
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  worker:
    kind: ffmpeg
    role: worker
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}

links:
  - {from: host, to: queue, port: 8080, label: you}
  - {from: host, to: source, port: 8080, label: your orders}
  - {from: client, to: source, port: 8080, label: orders}
  - {from: queue, to: source, port: 8080, label: items, pull: true}
  - {from: worker, to: queue, port: 8080, label: tasks, pull: true}

workloads:
  # An order is the name of a video. One order in eight is for the corrupt one.
  - name: orders
    target: http://source:8080/api/v1/items
    arrival: {process: poisson, rate: 1}
    connections: 4
    timeout: 5s
    keys: {distribution: sequential, count: 8, prefix: "film-"}
    mix:
      - {operation: request, method: POST, body: "{key}"}

urls:
  - {service: queue, port: 8080, scheme: http, path: /stats.txt, label: its statistics}
  - {service: source, port: 8080, scheme: http, path: /api/v1/items, label: the orders}

experiments:
  - name: crashed-worker
    label: kill a busy worker
    about: nine videos are ordered, and worker-2 dies while it works on one
    condition: Both designs use a queue. The worker dies with one item, leased for 6 s.
    view: leases
    needs:
      - traffic: {workload: orders, rate: 0}
      - until: max(stat:workqueue_backlog{node=queue}) == 0
    steps:
      - run:
          node: worker-1
          run:
            - sh
            - -ec
            - |
              for n in $(seq 9); do /program/ddsctl node fetch --method POST --body film-3 http://source:8080/api/v1/items; done
              /program/ddsctl node fetch --until '(?m)^workqueue_in_flight 3' http://queue:8080/metrics
          timeout: 20s
      - inject: [kill, worker-2]
    window: 12s
    figure: orders given up, of 9
    value: increase(stat:workqueue_dead{node=queue})
    noise: 0.5 # a worker holds one item
    price:
      figure: videos started twice, of 9
      value: increase(stat:workqueue_redone{node=queue})
      noise: 0.5
      worth: Worth it if the work is safe to repeat, unlike a payment.
    designs:
      - {label: hand out items once, variant: once}
      - label: retry after the lease
        should: help
        costs: more
        why: When the dead worker's lease has expired, the queue gives its item to another one.
  - name: poison
    label: send corrupt videos
    about: ten poison messages, and no other orders
    condition: All ten videos are corrupt, so no retry can succeed.
    view: items
    needs:
      - traffic: {workload: orders, rate: 0}
      - until: max(stat:workqueue_backlog{node=queue}) == 0
      - run: {node: worker-1, run: [sh, -c, "head -c 20000 /work/films/film-0.mp4 > /work/films/corrupt.mp4"]}
    steps:
      - run:
          node: worker-1
          run:
            - sh
            - -ec
            # Orders the film $1 as often as $2 says, and stores the seconds until the queue has no work left.
            - &timed |
              fetch() { /program/ddsctl node fetch --timeout 55s "$@" > /dev/null; }
              began=$(date +%s%N)
              for n in $(seq "$2"); do fetch --method POST --body "$1" http://source:8080/api/v1/items; done
              fetch 'http://queue:8080/settled?within=50s'
              ms=$((($(date +%s%N) - began) / 1000000))
              printf '%d.%03d\n' $((ms / 1000)) $((ms % 1000)) | tee /tmp/seconds
            - timed
            - corrupt
            - "10"
          timeout: 60s
    settle: 10ms
    window: 1s
    figure: time until all ten are reported
    command: {node: worker-1, run: [cat, /tmp/seconds]}
    unit: s
    noise: 1
    price:
      figure: time for an intact video
      command: {node: worker-1, run: [sh, -ec, *timed, timed, film-3, "1"], timeout: 60s}
      unit: s
      noise: 0.4
      worth: The check decodes one frame of each video, which takes a moment. Worth it if retries are slow, or corrupt videos common.
    designs:
      - label: three attempts each
      - label: dead-letter at once
        variant: checked
        should: help
        costs: same
        why: A corrupt video stays corrupt, so the script tells the queue not to retry it.

try:
  - run: item=corrupt-$RANDOM; curl -s --data film-7 "http://127.0.0.1:21010/api/v1/items.txt?name=$item" && sleep 4 && curl -s "http://127.0.0.1:21011/items.txt?name=$item"
    about: submit a poison message, and show its attempts four seconds later
  - label: overload the workers
    run: ddsctl traffic set orders --rate 4
    about: four orders per second instead of one
    undo: ddsctl traffic set orders --rate 1
  - label: order a long video
    run: curl -s --data film-long http://127.0.0.1:21010/api/v1/items.txt
    about: its job takes 10 s, and a lease lasts 6 s
  - {label: no heartbeat, variant: silent}
  - run: ddsctl lab scale worker=6
    about: add three workers, because any worker can take any item
    undo: ddsctl lab scale worker=3

variants:
  checked:
    about: a corrupt video is dead-lettered after the first attempt
    files: {thumbnail.sh: thumbnail_checked.sh}
  once:
    about: the queue hands out each item only once
    compose: compose.once.yaml
  silent:
    about: the workers do not renew their leases
    files: {worker.py: worker_silent.py}

items:
  title: videos
  from: [queue, worker]
  note: beyond ten per second, only named and failing items are listed
  send:
    - label: an ordinary video
      node: source
      run: [/ddsctl, node, fetch, --method, POST, --body, film-3, "http://127.0.0.1:8080/api/v1/items?name={name}"]
    - label: a corrupt video
      node: source
      run: [/ddsctl, node, fetch, --method, POST, --body, film-7, "http://127.0.0.1:8080/api/v1/items?name={name}"]
    - label: a long video (10 s)
      node: source
      run: [/ddsctl, node, fetch, --method, POST, --body, film-long, "http://127.0.0.1:8080/api/v1/items?name={name}"]
    - label: a video whose job hangs
      node: source
      run: [/ddsctl, node, fetch, --method, POST, --body, film-stuck, "http://127.0.0.1:8080/api/v1/items?name={name}"]

outcome:
  figures:
    - name: waiting videos
      value: "stat:workqueue_waiting{node=queue}"
      unit: videos
      bad_if: "> 8"
      bad: "{value} videos wait for a worker"
      good: "{value} {video waits|videos wait}"
    - name: held over 3 s
      value: stat:workqueue_lease_age_seconds > 3
      unit: videos
      bad_if: "> 0"
      bad: "{value} {video is|videos are} held over 3 s"
    - name: started twice
      value: "increase(stat:workqueue_redone{node=queue})"
      unit: videos
      bad_if: "> 0"
      bad: "{value} {video was|videos were} started twice"

views:
  - name: leases
    title: leases by worker
    widget: lanes
    window: 20s
    series:
      - {value: "stat:workqueue_lease_age_seconds > 3", row: "{worker}", part: held over 3 s}
      - {value: "stat:workqueue_lease_age_seconds{attempt!=1} <= 3", row: "{worker}", part: retrying}
      - {value: "stat:workqueue_lease_age_seconds{attempt=1} <= 3", row: "{worker}", part: working}
      # Its lease has expired, the queue is down, or the queue was read just before the job began.
      - {value: "stat:worker_busy > 0", row: "{node}", part: "busy, no lease"}
      - {value: "stat:worker_busy == 0", row: "{node}", part: idle}
      - {value: "stat:workqueue_expired_total_per_second > 0", row: any lease, part: expired}
      - {value: "stat:workqueue_expired_total_per_second == 0", row: any lease, part: none expired}
    tones: {held over 3 s: bad, retrying: warn, working: good, "busy, no lease": warn, idle: idle, expired: bad, none expired: idle}
    note: me is you with curl; short jobs may be missed
  - name: items
    title: items and attempts by outcome
    widget: shares
    series:
      - {value: "stat:workqueue_done", row: items, part: done}
      - {value: "stat:workqueue_dead", row: items, part: dead-lettered}
      - {value: "stat:workqueue_in_flight", row: items, part: in flight}
      - {value: "stat:workqueue_waiting", row: items, part: waiting}
      - {value: "stat:workqueue_done", row: attempts, part: succeeded}
      - {value: "stat:workqueue_wasted_attempts", row: attempts, part: failed}
    tones: {done: good, succeeded: good, dead-lettered: bad, failed: bad, waiting: purple}
    note: since the lab started

lesson:
  - show: Order a thumbnail
    # Without other orders, the latest item is the learner's.
    needs: &quiet
      - traffic: {workload: orders, rate: 0}
      - run: &settled {node: queue, run: [/ddsctl, node, fetch, --timeout, 115s, "http://127.0.0.1:8080/settled?within=110s"], match: '"settled":true', timeout: 2m}
    claims:
      - {text: a worker has made the thumbnail, prints: 'film-3, \d+ bytes'}
      - {text: every item is accounted for, prints: 'unaccounted +0\s'}
  - exercise: dead-worker
    question: A worker dies while it holds the lease on an item. What happens to the item?
    answered_by: Be a worker that dies
  - show: Be a worker that dies
    experiment: crashed-worker
    conclusion: The item waited six seconds, until the lease of the dead worker had expired. Only then did another worker start it.
    code: Keeping the lease
    view: leases
    needs: *quiet
    claims:
      - {text: you got an item for six seconds, prints: 'lease_seconds +6\s'}
      - {text: another worker finished it at the second attempt, prints: ' done +2 .*worker-\d'}
    moment:
      after: ["stat:workqueue_lease_age_seconds{worker=me} > 3"]
      when: ["stat:workqueue_in_flight == 0", "stat:workqueue_waiting == 0"]
      window: 1s
      mark: me
      main: true
      text: The dead worker held its item until the lease expired. After that, the item was finished without it.
  - exercise: poison
    event: All eight videos are ordered, and one is corrupt.
    question: A corrupt video gets three attempts. How many of all attempts fail?
    quantity: failed attempts
    baseline: broken videos
    given: 12.5
    code: Acknowledging an item
    view: items
    moment:
      when: ["stat:workqueue_dead > 0", "stat:workqueue_wasted_attempts > 2"]
      mark: attempts
      text: A corrupt video fails several attempts before it is dead-lettered.
  - exercise: hopeless
    experiment: poison
    conclusion: Each corrupt video now fails only once, so its owner learns sooner that it needs repair.
  - exercise: late-worker
    view: leases
  - show: Kill the manager
    nodes: [source, queue]
    claims:
      - {text: the source accepted the order without the manager, prints: '(?m)^item +item-\d+'}
      - {text: no order is lost, prints: '(?m)^lost +0\s'}
      - {text: no item is invented or counted twice, prints: '(?m)^invented +0\s+twice +0\s'}
  - show: A job outlasts its lease
    variant: silent
    view: leases
    needs: *quiet
    claims:
      - {text: a result came too late, prints: 'late: the result of worker-\d is rejected'}
      - {text: a second worker did the same work, prints: 'finished twice'}
      - {text: the intact video was dead-lettered, prints: 'dead-lettered: after attempt 3'}
    moment:
      when: ["stat:worker_busy > 1.5", "stat:workqueue_in_flight == 1"]
      window: 1s
      text: Two workers run the same job. The first one has lost its lease, and does not know it.
  - show: The heartbeat keeps the lease
    needs: *quiet
    quantity: a job of 10 s with a heartbeat
    readings:
      - {label: renewed, match: 'renewed: (by worker-\d)'}
      - {label: finished, match: 'finished: (by worker-\d after [\d.]+ s)'}
    conclusion: The lease only limits how long a worker may be silent, not how long its job may take.
    claims:
      - {text: the first attempt finished the long video, prints: 'attempt 1\s+item \S+ renewed: .*\s+item \S+ finished: '}
  - exercise: hung-job
    view: leases

answers: answers.yaml
exercises:
  - id: dead-worker
    title: A worker crashes mid-job
    text: |
      A worker has taken an item, and is killed while ffmpeg works on it. It is not restarted for a minute. The other two workers are idle.
      A worker holds its item with a *lease*, which expires after six seconds unless it is renewed. What happens to the item?
    predict:
      choices:
        - {key: a, text: it is lost together with the worker}
        - {key: b, text: "another worker starts it immediately"}
        - {key: c, text: it waits for the same worker to come back}
        - {key: d, text: "another worker starts it, but only after several seconds"}
    hints:
      - text: The manager hears from workers only when they send a request. How can it tell a busy worker from a dead one?
      - text: Kill a worker while there is a lot to do (`ddsctl fault inject kill video-thumbnailer worker-2 --for 10s`), and look at `curl 'http://127.0.0.1:21011/items.txt?attempts=2&state=done'`.
        cost: 1

  - id: poison
    title: The cost of a poison message
    points: 2
    text: |
      One order in eight is for a corrupt video (`film-7`). It is a *poison message*: every attempt at it fails. After three attempts, an
      item moves to the *dead-letter queue*, and is not retried again. What percentage of all attempts fail?

      The check orders a thumbnail of each of the eight videos, and counts.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            # The guide repairs the video.
            - run: {node: worker-1, run: [sh, -c, "head -c 20000 /work/films/film-0.mp4 > /work/films/film-7.mp4"]}
            - traffic: {workload: orders, rate: 0}
            - run: *settled
          settle: 100ms
          # Counts complete items. An average over time would be too low while retries wait behind a backlog.
          command:
            node: worker-1
            run:
              - sh
              - -ec
              - |
                fetch() { /program/ddsctl node fetch --timeout 100s "$@"; }
                count() { fetch http://queue:8080/metrics | sed -n "s/^workqueue_$1_total //p"; }
                attempts=$(count attempts) failed=$(count failed_attempts)
                for n in 7 0 1 2 3 4 5 6; do fetch --method POST --body "film-$n" http://source:8080/api/v1/items > /dev/null; done
                fetch 'http://queue:8080/settled?within=90s' > /dev/null
                echo $((100 * ($(count failed_attempts) - failed) / ($(count attempts) - attempts)))
            timeout: 2m
            number: {min: 0, max: 100}
        tolerance: {absolute: 5}
    hints:
      - text: Count attempts, not items. How many attempts do eight orders need?
      - text: Seven attempts succeed, and three fail.
        cost: 1

  - id: late-worker
    title: A worker that comes back
    points: 2
    needs: [dead-worker]
    text: |
      A worker that only seems dead is worse than a dead one. Make a worker seem dead while it makes a thumbnail, for example by freezing it.
      Let it continue after its lease has expired. At least one other worker must never lose a lease, so that it can take over. The manager
      has to reject the late worker, and every item must still be counted correctly.

      First make sure that the workers are busy: `ddsctl traffic set video-thumbnailer --rate 3` is a little more than they can handle.
      `ddsctl fault inject --help` lists the kinds of faults.
    do:
      all: true
      checks:
        # Asks the workers, because the manager also counts an invented token as too late.
        - text: a worker has continued after its lease had expired, and the manager has rejected it
          figure: late results
          command:
            node: worker-1
            run:
              - sh
              - -ec
              - |
                for worker in $(getent hosts worker | cut -d ' ' -f 1); do
                  /program/ddsctl node fetch --timeout 3s "http://$worker:8080/metrics" 2> /dev/null || true
                done | awk '/^worker_jobs_total.*"(late|lost)"/ { n += $2 } END { print n + 0 }'
            number: {min: 1}
          within: 10s
        - text: another worker has kept all its leases
          command:
            node: worker-1
            run:
              - sh
              - -ec
              - |
                for worker in $(getent hosts worker | cut -d ' ' -f 1); do
                  metrics=$(/program/ddsctl node fetch --timeout 3s "http://$worker:8080/metrics" 2> /dev/null) || continue
                  echo "$metrics" | grep -Eq '^worker_jobs_total.*"(late|lost)"} [1-9]' || exit 0
                done
                echo every running worker has lost a lease: restart the workers, and try again
                exit 1
            timeout: 20s
        - text: every item is done or in the dead-letter queue
          steps:
            - traffic: {workload: orders, rate: 0}
          command: *settled
        - text: no item is lost or counted twice
          command: {node: worker-1, run: [/program/ddsctl, node, workqueue, audit], match: '"lost":0,"invented":0,"twice":0,'}
    hints:
      - text: What happens to the processes in a virtual machine while it is moved to another host?
      - text: Run `ddsctl fault inject pause video-thumbnailer worker-2 --for 8s` while there is enough to do, and wait until the fault is over.
        cost: 1

  - id: hopeless
    title: Do not retry what cannot succeed
    points: 3
    needs: [poison]
    text: |
      Make a copy of the lab (`ddsctl lab init video-thumbnailer ./my-video-thumbnailer`) and change `thumbnail.sh`:

      - If the video exists but is empty, or so corrupt that no frame can be decoded, dead-letter the order after the first attempt. For
        that, the script has to end with exit code 65, which means "a retry would fail as well".
      - If the video does not exist yet, still try three times: the upload may be late.
      - An intact video still gets its thumbnail. The check uploads new videos, with other names and sizes.

      Apply your change with `ddsctl lab apply ./my-video-thumbnailer`.
    edit:
      files: [thumbnail.sh]
      all: true
      checks:
        - text: a corrupt video is tried once
          steps:
            - &pause {traffic: {workload: orders, rate: 0}}
          command: &once
            node: worker-1
            run:
              - sh
              - -ec
              # Each argument is a command that uploads a film under a new name. The last line has the outcome of all orders.
              - &order |
                fetch() { /program/ddsctl node fetch --timeout 115s "$@"; }
                name=film-$(date +%s%N) n=0 size=$(shuf -i 1000-$(($(wc -c < /work/films/film-0.mp4) - 20000)) -n 1)
                trap 'rm -f /work/films/$name*' EXIT
                cd /work/films
                for upload; do
                  n=$((n + 1)) film=$name$n.mp4
                  eval "$upload"
                  fetch --method POST --body "$name$n" "http://source:8080/api/v1/items?name=$name$n" > /dev/null
                done
                fetch 'http://queue:8080/settled?within=110s' > /dev/null
                for n in $(seq $#); do
                  fetch "http://queue:8080/items?name=$name$n" | sed -E 's/.*"state":"(\w+)","attempts":([0-9]+).*/\1 after attempt \2/'
                done | paste -s -d ,
              - order
              # The end is missing, or a piece in the middle.
              - head -c -$((size + 5000)) film-0.mp4 > $film
              - (head -c $size film-0.mp4; tail -c 5000 film-0.mp4) > $film
              # The header and the index are intact, but each byte of the pictures is damaged.
              - ffmpeg -nostdin -v error -i film-0.mp4 -t 1 -c copy -bsf:v noise=amount=1 $film
            match: ^dead after attempt 1,dead after attempt 1,dead after attempt 1$
            timeout: 2m
        - text: a missing video is tried three times
          steps: [*pause]
          command: {<<: *once, run: [sh, -ec, *order, order, "true"], match: ^dead after attempt 3$}
        - text: an intact video gets its thumbnail
          steps: [*pause]
          command:
            node: worker-1
            run:
              - sh
              - -ec
              # The new film has one random colour, so its thumbnail must have that colour too.
              - |
                fetch() { /program/ddsctl node fetch --timeout 115s "$@"; }
                name=film-$(date +%s%N)
                trap 'rm -f /work/films/$name.mp4' EXIT
                set -- $(shuf -i 30-225 -n 3)
                ffmpeg -nostdin -v error -f lavfi -i "color=$(printf 0x%02x%02x%02x "$@"):size=$(($1 * 2))x120:rate=10" -t $(($2 % 4 + 2)) -c:v mpeg4 -q:v 2 "/work/films/$name.mp4"
                for order in "$name $name" "film-$(($3 % 7)) $name-old"; do
                  fetch --method POST --body "${order% *}" "http://source:8080/api/v1/items?name=${order#* }" > /dev/null
                done
                fetch 'http://queue:8080/settled?within=110s' > /dev/null
                for item in "$name" "$name-old"; do
                  fetch "http://queue:8080/items?name=$item" | grep -q '"state":"done"' || { echo the order was set aside; exit 1; }
                  ffprobe -v quiet -show_entries stream=codec_name,width -of csv "/work/thumbs/$item.jpg" | grep -q 'mjpeg,[1-9]' ||
                    { echo the thumbnail is missing, or is not a JPEG picture; exit 1; }
                done
                set -- "$@" $(ffmpeg -nostdin -v error -i "/work/thumbs/$name.jpg" -vf crop=2:2 -pix_fmt rgb24 -f rawvideo - | od -An -tu1)
                for off in $(($1 - $4)) $(($2 - $5)) $(($3 - $6)); do [ "${off#-}" -le 20 ] || { echo the thumbnail does not show this film; exit 1; }; done
            timeout: 2m
        - text: an empty video is tried once
          steps: [*pause]
          command: {<<: *once, run: [sh, -ec, *order, order, touch $film], match: ^dead after attempt 1$}
    hints:
      - text: "`ffmpeg -i FILE -frames:v 1 -f null -` fails if no frame can be decoded; `ffprobe` checks only the header. `[ -f FILE ]` tests whether the file exists."
      - text: "`if [ -f \"/work/films/$film.mp4\" ] && ! ffmpeg -nostdin -v error -i \"/work/films/$film.mp4\" -frames:v 1 -f null -; then exit 65; fi`"
        cost: 1

  - id: hung-job
    title: A heartbeat that proves progress
    points: 3
    needs: [dead-worker]
    text: |
      A heartbeat only proves that the worker is alive. If its job hangs, the worker keeps renewing the lease, and no other worker gets the item.

      Make a copy of the lab (`ddsctl lab init video-thumbnailer ./my-video-thumbnailer`) and change `worker.py`:

      - A job keeps its lease as long as `job.progress()` rises, even if it pauses for up to 5 s, or the queue does not respond for a while.
      - If a job hangs, stop it and report a failed attempt, at most 10 s after its last progress. The item must be retried.
      - If the lease is lost, stop the job at once, and take the next item.

      Apply your change with `ddsctl lab apply ./my-video-thumbnailer`.
    edit:
      files: [worker.py]
      all: true
      checks:
        - text: a healthy job keeps its lease, and its result is reported
          simulated: true
          command: {node: worker-1, run: [python3, /app/check.py, keeps], timeout: 30s}
        - text: a job that hangs is stopped within 10 s, and its item is retried
          simulated: true
          command: {node: worker-1, run: [python3, /app/check.py, hangs], timeout: 30s}
        - text: a job is stopped when its lease is lost
          simulated: true
          command: {node: worker-1, run: [python3, /app/check.py, loses], timeout: 30s}
        - text: the real workers finish a long video, and give up one that hangs
          steps: [*pause, run: *settled]
          command:
            node: worker-1
            run:
              - sh
              - -ec
              # Without its pipe, the remaining attempts at the video that hangs fail at once.
              - |
                fetch() { /program/ddsctl node fetch "$@" > /dev/null 2>&1; }
                name=check-$(date +%s%N)
                trap 'rm -f /work/films/$name.mp4' EXIT
                mkfifo /work/films/$name.mp4
                fetch --method POST --body "$name" "http://source:8080/api/v1/items?name=$name-stuck"
                fetch --method POST --body film-long "http://source:8080/api/v1/items?name=$name-long"
                fetch --timeout 25s --until '"error":' "http://queue:8080/items?name=$name-stuck" ||
                  { echo a worker still holds the video that hangs after 25 s; exit 1; }
                rm /work/films/$name.mp4
                fetch --timeout 25s --until '"state":"done","attempts":1,' "http://queue:8080/items?name=$name-long" ||
                  { echo the first attempt did not finish the long video; exit 1; }
            timeout: 1m
    hints:
      - text: Remember the last value of `job.progress()`, and the time at which it changed. Look at what `task.renew()` returns, too.
      - text: "In the heartbeat's loop: if `time.monotonic()` is more than 5 s past the last change, call `job.stop()` and `task.fail(\"the job hangs\")`, and return. If `task.renew()` returns False, call `job.stop()`, and return."
        cost: 1

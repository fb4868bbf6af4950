version: 1
title: The multi-worker pattern
chapter: 10
pattern: multi-worker
section: The Multi-Worker Pattern
terms: [multi-worker, work queue, retry, exponential backoff, idempotence, checkpoint]
summary: Two containers, detect and tag, act as a single worker of a queue. The second one fails in two of five attempts, and you count how much work the retries waste.

services:
  program: {kind: install, role: init}
  films: {kind: ffmpeg, role: init}
  source: &service
    kind: source
    role: source
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  queue: {<<: *service, kind: workqueue, role: manager}
  worker: {<<: *service, kind: worker, role: multi-worker}
  detect: {<<: *service, kind: ffmpeg, role: stage}
  tag: {<<: *service, kind: ffmpeg, role: stage}
  catalogue: {<<: *service, kind: ledger, role: catalogue}

links:
  - {from: host, to: queue, port: 8080, label: you}
  - {from: host, to: source, port: 8080, label: your orders}
  - {from: host, to: detect, port: 8080, label: called directly}
  - {from: host, to: tag, port: 8080, label: called directly}
  - {from: host, to: catalogue, port: 8080, label: results}
  - {from: client, to: source, port: 8080, label: orders}
  - {from: queue, to: source, port: 8080, label: items, pull: true}
  - {from: worker, to: queue, port: 8080, label: tasks, pull: true}
  - {from: worker, to: detect, port: 8080, label: "1: detect"}
  - {from: worker, to: tag, port: 8080, label: "2: tag"}
  - {from: tag, to: catalogue, port: 8080, label: tags}

workloads:
  # An order is the name of a video.
  - name: orders
    target: http://source:8080/api/v1/items
    arrival: {process: poisson, rate: 1}
    connections: 4
    timeout: 5s
    keys: {distribution: sequential, count: 4, prefix: "film-"}
    mix:
      - {operation: request, method: POST, body: "{key}"}

urls:
  - {service: queue, port: 8080, scheme: http, path: /stats.txt, label: its statistics}
  - {service: catalogue, port: 8080, scheme: http, path: /tags, label: its entries}

experiments:
  - name: reuse
    label: reuse the first stage
    about: another team has 50 videos analysed, and does not need the second stage, which often fails
    condition: The combined container always runs the second stage, with 40 % errors.
    needs:
      - traffic: {workload: orders, rate: 0}
      - until: max(stat:workqueue_backlog{node=queue}) == 0
    steps:
      - run:
          node: tag
          run:
            - sh
            - -c
            - |
              for n in $(seq 50); do
                item="{\"item\":\"reuse-$(date +%s%N)\",\"data\":\"film-0\",\"attempt\":1}"
                /program/ddsctl node fetch --method POST --body "$item" http://detect:8080/work.txt 2>&1 | grep -q 'black 3-4' || failed=$((failed + 1))
              done
              echo "${failed:-0}" > /tmp/failed
          timeout: 2m
    settle: 10ms
    window: 1s
    figure: failed analyses, out of 50
    command: {node: tag, run: [cat, /tmp/failed]}
    price_in_words: There is one more container to run, and an interface between the stages to maintain.
    designs:
      - {label: both in one container, variant: combined}
      - label: a container per stage
        should: help
        why: detect can be called alone, so its callers do not depend on the unreliable catalogue.
  - name: dead-stage
    label: kill the second stage
    about: six long videos are analysed while tag is down, and each retry starts with detect
    condition: Six long videos are retried, and each retry starts with the first stage.
    view: work
    needs:
      - traffic: {workload: orders, rate: 0}
      - until: max(stat:workqueue_backlog{node=queue}) == 0
      # Two minutes in high definition. The lab's own videos are too short to be worth a checkpoint.
      - run:
          node: detect
          run:
            - sh
            - -ec
            - |
              ffmpeg -nostdin -v error -f lavfi -i smptebars=size=1280x720:rate=10:duration=6 -c:v mpeg4 -g 60 -y /tmp/part.mp4
              ffmpeg -nostdin -v error -stream_loop 19 -i /tmp/part.mp4 -c copy -y /work/films/long.mp4
          timeout: 30s
    steps:
      - inject: [kill, tag]
      - run:
          node: detect
          run:
            - sh
            - -ec
            # Orders the videos, and waits until each has been analysed once.
            - |
              fetch() { /program/ddsctl node fetch --timeout 55s "$@"; }
              analysed=$(fetch http://detect:8080/metrics | sed -n 's/^stage_items_total //p')
              for n in $(seq 6); do fetch --method POST --body long http://source:8080/api/v1/items; done
              fetch --until "(?m)^stage_items_total $((analysed + 6))$" http://detect:8080/metrics > /dev/null
          timeout: 60s
      - heal: all
      - run:
          node: detect
          run:
            - sh
            - -ec
            # Stores the seconds until all are done. The catalogue accepts everything meanwhile, or its random errors would decide.
            - |
              fetch() { /program/ddsctl node fetch --timeout 55s "$@" > /dev/null; }
              began=$(date +%s%N)
              trap "fetch --method POST 'http://catalogue:8080/behave?errors=0.4'" EXIT
              fetch --method POST 'http://catalogue:8080/behave?errors=0'
              fetch 'http://queue:8080/settled?within=50s'
              ms=$((($(date +%s%N) - began) / 1000000))
              printf '%d.%03d\n' $((ms / 1000)) $((ms % 1000)) > /tmp/seconds
          timeout: 60s
    settle: 10ms
    window: 1s
    figure: wait for tags after the outage
    command: {node: detect, run: [cat, /tmp/seconds]}
    unit: s
    noise: 1.2 # the pause before an item's fourth attempt
    price:
      figure: wrong analyses, of 3
      command: # of three new items
        node: detect
        run:
          - sh
          - -c
          - |
            for film in '0 black 3-4' '1 cut 4' '2 black 0-2'; do
              item="{\"item\":\"price-$(date +%s%N)\",\"data\":\"film-${film%% *}\",\"attempt\":1}"
              /program/ddsctl node fetch --method POST --body "$item" http://127.0.0.1:8080/work.txt | grep -q "${film#* }" || wrong=$((wrong + 1))
            done
            echo "${wrong:-0}"
        timeout: 30s
      noise: 0.5
      worth: A checkpoint only takes some disk space here, because an item's result never changes.
    designs:
      - label: no checkpoint
      - label: checkpoint detect
        variant: remember
        should: help
        costs: same
        why: Each retry still calls detect, but it only returns its stored result.

try:
  - label: submit a video
    run: curl -s --data film-0 http://127.0.0.1:21030/api/v1/items.txt
    about: add one item to the queue
  - label: show the latest tags
    run: curl -s 'http://127.0.0.1:21034/tags.txt?limit=3'
    about: the catalogue's newest entries

variants:
  remember:
    about: detect checkpoints its results, and analyses each item only once
    files: {detect.sh: detect_remember.sh}
  combined:
    about: one container runs both scripts, one after the other
    compose: compose.combined.yaml

items:
  title: videos
  from: [queue, worker]
  note: beyond ten per second, only named and failing items are listed
  send:
    - label: an ordinary video
      node: source
      run: [/ddsctl, node, fetch, --method, POST, --body, film-0, "http://127.0.0.1:8080/api/v1/items?name={name}"]
    - label: a corrupt video
      node: source
      run: [/ddsctl, node, fetch, --method, POST, --body, film-corrupt, "http://127.0.0.1:8080/api/v1/items?name={name}"]
    - label: a long video
      node: source
      run: [/ddsctl, node, fetch, --method, POST, --body, film-long, "http://127.0.0.1:8080/api/v1/items?name={name}"]

outcome:
  figures:
    - name: waiting videos
      value: "stat:workqueue_waiting{node=queue}"
      unit: videos
      bad_if: "> 8"
      bad: "{value} videos wait"
      good: "{value} {video waits|videos wait}"
    - name: given up
      value: "increase(stat:workqueue_dead{node=queue})"
      unit: videos
      bad_if: "> 0"
      bad: "{value} {video was|videos were} given up"

views:
  - name: work
    title: work by stage
    widget: levels
    draw: history
    window: 30s
    unit: /s
    series:
      - {value: "stat:stage_jobs_total_per_second{node=detect}", row: detect runs, part: runs}
      - {value: "stat:stage_redone_total_per_second{node=detect}", row: detect repeats an item, part: repeated}
      - {value: "stat:workqueue_failed_attempts_total_per_second", row: tag fails the item, part: failed}
      - {value: "stat:worker_jobs_total_per_second{outcome=done}", row: items finished, part: finished}
    tones: {runs: cyan, repeated: warn, failed: bad, finished: good}

lesson:
  - show: One stage alone
    experiment: reuse
    conclusion: A stage in its own container can be reused without the other one, and without its failures.
    nodes: [detect]
    claims:
      - {text: "detect finds the black second, and a cut at each end of it", prints: "black 3-4,cut 3,cut 4"}
  - exercise: whole-item
  - exercise: in-vain
    question: An item starts again whenever tag fails. How often does detect run?
    quantity: runs of detect per 100 finished videos
    baseline: without retries
    given: 100
    code: Chaining the stages
    view: work
    moment:
      when: ["stat:stage_redone_total_per_second{node=detect} > 0.3"]
      window: 10s
      mark: detect repeats an item
      main: true
      text: When tag fails, the whole item goes back to the queue, so detect does its work again.
  - exercise: which-first
    answered_by: none
  - show: One stage is down
    quantity: work while tag is down
    conclusion_if: [runs of detect > 0, finished items == 0]
    readings:
      - {label: runs of detect, value: "stat:stage_jobs_total_per_second{node=detect}", unit: /s}
      - {label: finished items, value: "stat:worker_jobs_total_per_second{outcome=done}", unit: /s}
    view: work
    nodes: [worker, detect, tag]
    needs:
      - traffic: {workload: orders, rate: 2}
    claims:
      - {text: items that are finished, expect: "increase(stat:workqueue_done{node=queue}) == 0"}
      - {text: analyses per second that detect repeats, expect: "avg(stat:stage_redone_total_per_second{node=detect}) > 0.5"}
    moment:
      when: ["stat:stage_jobs_total_per_second{node=detect} > 0.3", "stat:worker_jobs_total_per_second{outcome=done} == 0", "faults > 0"]
      mark: detect runs
      text: detect is healthy and busy, but without tag, no item gets finished.
  # Before the task, which restarts detect and so resets its counters.
  - show: Change the chain
    view: work
    needs:
      - traffic: {workload: orders, rate: 2}
    quantity: work with TRIES = 1
    readings:
      - {label: runs of detect, match: 'stage_jobs_total\{outcome="done"\} (\d+)'}
      - {label: of those repeated, match: 'stage_redone_total (\d+)'}
    conclusion: Every failure of tag repeats detect. Raise TRIES in chain.py, and the worker retries only the stage that has failed.
    conclusion_if: [of those repeated > 0]
    claims:
      - {text: detect has repeated analyses, prints: 'stage_redone_total [1-9]'}
  - exercise: remember
    experiment: dead-stage
    conclusion: Items are retried while the second stage is dead. With a checkpoint, they are not analysed again, and are finished sooner.

answers: answers.yaml
exercises:
  - id: whole-item
    title: The second stage fails
    text: |
      A worker runs two stages. `detect` has analysed a video, and then `tag` fails. The worker stores nothing, and reports a failed attempt
      to the queue. What has to be repeated?
    predict:
      choices:
        - {key: a, text: "only tag: the worker still has the result of detect"}
        - {key: b, text: "only tag: the queue has stored the result of detect"}
        - {key: c, text: "both: the whole item starts again"}
        - {key: d, text: "nothing: the queue gives up on the item"}
    hints:
      - text: What does the queue know about stages?
      - text: Run `curl -s http://127.0.0.1:21032/metrics | grep ^stage_redone`. It counts the analyses that `detect` has repeated.
        cost: 1

  - id: in-vain
    title: Wasted work
    points: 2
    text: |
      Each attempt runs `detect` and then `tag`, which fails two times in five. An item is retried from the start until it succeeds (at most
      eight times, which is almost always enough). How many times does `detect` analyse a video per hundred finished items?

      The check orders more videos and counts.
    predict:
      number:
        unit: times
        min: 100
        max: 1000
        measure:
          steps:
            - traffic: {workload: orders, rate: 3}
            - wait: 15s
            # An item that is still being retried has too few analyses. One such item hardly changes the result.
            - traffic: {workload: orders, rate: 0}
            - until: max(stat:workqueue_backlog{node=queue}) < 2
          settle: 1s
          command: {node: detect, run: [/program/ddsctl, node, fetch, "http://127.0.0.1:8080/metrics"], match: '(?m)^stage_jobs_per_item (\S+)$', number: {min: 1}}
          scale: 100
        tolerance: {absolute: 25}
    hints:
      - text: Of a hundred items, forty come back. How many of those come back again?
      - text: "1 + 0.4 + 0.4² + ... = 1 / (1 - 0.4)"
        cost: 1

  - id: which-first
    title: Which stage first?
    needs: [in-vain]
    text: |
      Two stages do not need each other's results. One takes 10 s and never fails. The other takes 1 s and fails half of the time, and each
      failure restarts the item. In which order should a worker run them, so that an item needs the least work in total?
    predict:
      choices:
        - {key: a, text: "the long one first, because its result is certain"}
        - {key: b, text: "the failing one first, although it often has to be repeated"}
        - {key: c, text: "it does not matter, because both have to be done"}
    hints:
      - text: Every failure starts again from the beginning. How many times does each stage run, in either order?
      - text: The failing stage runs twice on average. Whatever comes before it runs just as often.
        cost: 1

  - id: remember
    title: Checkpoint the first stage
    points: 3
    needs: [whole-item]
    text: |
      A *checkpoint* is a saved intermediate result from which a retry can continue.

      Make a copy of the lab (`ddsctl lab init multi-worker ./my-multi-worker`), and change `detect.sh` so that it analyses the video of
      each item only once, even if the container restarts. The volume `/work` survives a restart. A video may be replaced, so a new item
      must get the result for the video as it is now. Apply your change with `ddsctl lab apply ./my-multi-worker`.

      The check sends the stage an item, deletes the video, and sends the same item again. The script must then print the same result
      without running `ffmpeg`.
    edit:
      files: [detect.sh]
      all: true
      checks:
        - text: the stage repeats its result without reading the video
          steps:
            # Each check uses new names, so that the results of earlier checks do not count.
            - run: {node: detect, run: [sh, -c, "date +check-%s%N > /work/.check"]}
            - run:
                node: detect
                run:
                  - sh
                  - -ec
                  # The arguments are the item and the attempt. The film exists only during attempt 1. Item N has a black second that
                  # starts at a random time between N and N + 1, except for item 0.
                  - &send |
                    name=$(cat /work/.check) S=size=320x180:rate=10
                    trap 'rm -f "/work/films/$name.mp4"' EXIT
                    tenth=$((${name#check-} / 1000 % 9 + 1))
                    from=$1.$tenth to=$(($1 + 1)).$tenth
                    film="testsrc2=$S:duration=$from,format=yuv420p[a];color=black:$S:duration=1,format=yuv420p[b];smptebars=$S:duration=1,format=yuv420p[c];[a][b][c]concat=n=3"
                    want="black $from-$to,cut $from,cut $to"
                    [ "$1" != 0 ] || film=testsrc2=$S:duration=2,format=yuv420p want=
                    [ "$2" != 1 ] || ffmpeg -nostdin -v error -threads 1 -f lavfi -i "$film" -c:v mpeg4 -q:v 6 -y "/work/films/$name.mp4"
                    got=$(/program/ddsctl node fetch --timeout 30s --method POST --body "{\"item\":\"$name-$1\",\"data\":\"$name\",\"attempt\":$2}" http://127.0.0.1:8080/work)
                    [ "$got" = "$want" ] || { echo "the result is '$got' instead of '$want'"; exit 1; }
                  - send
                  - "1"
                  - "1"
                timeout: 35s
          command: {node: detect, run: [sh, -ec, *send, send, "1", "2"], timeout: 35s}
        - text: a new item gets a new result if its video was replaced
          command: {node: detect, run: [sh, -ec, *send, send, "3", "1"], timeout: 35s}
        - text: after a restart, the stage still knows the result of each item
          steps:
            - inject: [kill, detect]
            - heal: all
            - run: {node: worker, run: [/ddsctl, node, fetch, --timeout, 2s, "http://detect:8080/healthz"]}
              within: 20s
            - run: {node: detect, run: [sh, -ec, *send, send, "1", "3"], timeout: 35s}
          command: {node: detect, run: [sh, -ec, *send, send, "3", "2"], timeout: 35s}
        - text: items are finished as before
          figure: finished items
          steps:
            - traffic: {workload: orders, rate: 3}
          expect: increase(stat:workqueue_done{node=queue}) >= 1
          window: 4s
          within: 10s
        - text: a repeated item is not analysed again, even if nothing was found in its video
          steps:
            - run: {node: detect, run: [sh, -ec, *send, send, "0", "1"], timeout: 35s}
            - run: {node: detect, run: [sh, -ec, *send, send, "0", "2"], timeout: 35s}
          command:
            node: detect
            run:
              - sh
              - -ec
              # With FFREPORT, ffmpeg writes a report of each run, however it is called.
              - |
                name=$(cat /work/.check) job=$(mktemp -d /work/.job-XXXXXX)
                trap 'rm -rf "$job" "/work/films/$name.mp4"' EXIT
                cd "$job"
                mkdir results
                printf %s "$name" > item
                cp /work/films/film-3.mp4 "/work/films/$name.mp4"
                export FFREPORT="file=$job/ffmpeg-report" WORK_ATTEMPT=4 WORK_ITEM_FILE="$job/item" WORK_RESULTS="$job/results"
                for item in 0 1 3; do WORK_ITEM=$name-$item sh /etc/lab/detect.sh > /dev/null 2>&1 || true; done
                [ ! -e ffmpeg-report ] || { echo the script has run ffmpeg again; exit 1; }
    hints:
      - text: Store the result in a file with the item's name. If the file exists, `cat` it and `exit`.
      - text: "At the start: `mkdir -p /work/found; if [ -f \"/work/found/$WORK_ITEM\" ]; then cat \"/work/found/$WORK_ITEM\"; exit; fi`. At the end, write the file under a different name first, and then move it into place with `mv`."
        cost: 1

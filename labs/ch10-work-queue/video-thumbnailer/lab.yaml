version: 1
title: Thumbnails from a work queue
chapter: 10
pattern: work queue
summary: A generic queue hands out orders to ffmpeg workers. A worker dies in the middle of its work, one film is broken, and the queue itself dies. In the end, every order is still accounted for.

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
  - {from: queue, to: source, port: 8080, label: items}
  - {from: worker, to: queue, port: 8080, label: tasks}

workloads:
  # An order is the name of a film. One order in eight is for the broken one.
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

try:
  - run: curl http://127.0.0.1:21011/stats.txt
    about: how many items are waiting, in progress, done, or set aside
  - run: "curl --data film-3 http://127.0.0.1:21010/api/v1/items"
    about: order a thumbnail
  - run: ddsctl lab show video-thumbnailer
    about: "the guide: what to predict, do and watch, and why it happens"

variants:
  checked:
    about: a broken film is set aside after the first attempt
    files: {thumbnail.sh: thumbnail_checked.sh}

exercises:
  - id: dead-worker
    title: A worker dies in the middle of its work
    text: |
      A worker has taken an item, and is killed while ffmpeg works on it. It is not restarted for a minute. The lease is 6 s. What happens
      to the item?
    predict:
      choices:
        - {key: a, text: it is lost together with the worker}
        - {key: b, text: "another worker starts it immediately: the manager notices that the connection broke"}
        - {key: c, text: it waits for the same worker to come back}
        - {key: d, text: "another worker starts it a few seconds later, when the lease has expired"}
      answer: sealed:kZSZuiLdqxlINgNPUAGu1s87LOako74qO+5Bng
    hints:
      - text: The manager hears from workers only when they send a request. How can it tell a busy worker from a dead one?
      - text: Kill a worker while there is a lot to do (`ddsctl fault inject kill worker-2`), and look at `curl 'http://127.0.0.1:21011/items.txt?attempts=2&state=done'`.
        cost: 1
    explanation: sealed:e7vHWPnktomAvdtFHsfyG30Ft4RiaTcusR83lpdEdDprXagcMGEkD2Kz4Vw7PiGM2iM1KPh7geOTDWGXtyHvTvngufT2r6CsDv0wSRWOEuqzLBb7sDEu5bZcU3hW2e77+q4Jj5Ma828+QbBxdOeKQYCXb3rxvUJGhi8Hf33A4dIubitdG8QbXcGIKFUTqDEL9if4LhNdtR4Ob56Nf4n8es8oE67MUl+ykozhTGzguKV6y+rTU9eU2VVEAH4vRIRaPtzvvcIlTEQ9p7mnE/w3ieDHCrVGeVu7w3d80OUytWtMo768O3jV13TyOU8zTccoBglm9M4SRWmDWin3yz6SjsWl72VzTk50Ju1S1ZT0vwroZhPU+GdZeaZ1DQ+N0IVgweQEe9sYB/MrpOH38nhFVDZ26BtHj6dV/+rMm2CRGdB0FJObz1/2csR5YKCPY16o4xoE/AqY10KZzRWvCgg/AbyEoqZNJEuKeKqm3on55dfCpEUE2zH7UtljJWhuq4dw6GK2cM0LoxuIbyDdoa5uTaqSvzfEn6xBHKCtCENXq49nAPagzHpFjEZSh10nFpzA0H9TmHIbRbHKEibfpY/mQZG5kmTulJW2E6TgdYBOaZsJ2RWiJuFoJFKjSE89nJv1BjvIxs+icZJ6Hp3XqMN+np3ueZWKdRalD+3UOj7gUUiMGec2n+66QmGqvW1F6fRpNcWqXEMjfhhSo5vQK19RMsCYpU/ID3ZEkCaXpQXTeeoIP5MIXT/YjFKrvA

  - id: poison
    title: The price of a broken film
    points: 2
    text: |
      One order in eight is for a broken film (`film-7`). An item is tried three times before it is set aside. What percentage of all
      attempts fails?

      The check orders more thumbnails and measures.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            # The guide repairs the film.
            - run: {node: worker-1, run: [sh, -c, "head -c 20000 /work/films/film-0.mp4 > /work/films/film-7.mp4"]}
            - traffic: {workload: orders, rate: 1.8}
          settle: 20s
          window: 10s
          value: avg(stat:workqueue_failed_share{node=queue})
          scale: 100
        tolerance: {absolute: 9}
    hints:
      - text: Count attempts, not items. How many attempts do eight orders need?
      - text: Seven attempts succeed, and three fail.
        cost: 1
    explanation: sealed:H8+JKXWKsH/B95c6kvocBGo2QxMBPRDRDpJyG/mS1ODej0kfhC4ej9+tOR/+Yt3+1aLc9xvgBtMz2DNpX4FpuGDXJ1vZnk6Bae1BYXVgvmHA/J63n8hWteZl/Dqw8+iZy9u4KAUug7Td2//F1n8udgZapEA72jkId4PENqloQJbQ2/VQmuG4LWgnI/SDBH6TBtQ7/GwoBI1TwjVwD7SpvH0ZiH+V6sfvgshRmIYanPqYJU+/48+XngAlr8Mv8G8pJ31NedhJyXr51C9Y7ZSzfbpaYxrjoajbAnEeAQ56wG77/PCKzTNBUvcJ1qgst8hYs0GfItWHozpYXaNSfqGXDIyiF0KeJYg5cF5BclP4VEz5wOLLIwVOSXvARmSzfnFHBeU7TfYIsUslKKUlzg9Bh7rVTatgznqukVOyh58JpmjNwjhFkW6U1in9AM3j/z1rIqpZMrqYpaicqwOUWf/lnGFFiDMPwDkZnbw7CcCjsrmmxqr9LMeCu8ezHZ98ZEnZfJ8pK0aOpS41ydRQLlM+plWBCFhjPBZuCWI76fUbNHoEJYrC/krPmoObkgffkRxr2gvPOLQhb1E

  - id: late-worker
    title: A worker that comes back
    points: 2
    needs: [dead-worker]
    text: |
      A worker that only seems dead is worse than a dead one. Freeze a worker while it has an item, for so long that the item goes to
      another worker, and then let it continue. The manager has to reject the late result, and every item must still be counted correctly.

      First make sure that the workers are busy: run `ddsctl traffic set video-thumbnailer --rate 8` for a few seconds.
    do:
      all: true
      checks:
        - text: the manager has rejected a worker whose lease had expired
          command: {node: queue, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/stats"], match: '"stale":([0-9]+)', number: {min: 1}}
          within: 15s
        - text: every item is done or set aside
          steps:
            - traffic: {workload: orders, rate: 0}
          command: &settled {node: queue, run: [/ddsctl, node, fetch, --timeout, 115s, "http://127.0.0.1:8080/settled?within=110s"], match: '"settled":true', timeout: 2m}
        - text: every finished item has exactly one thumbnail, and no other item has one
          command: &audit {node: worker-1, run: [/program/ddsctl, node, workqueue, audit, --results, /work/thumbs, --ending, .jpg], match: '"lost":0,"invented":0,"twice":0,.*"without":0,"unexpected":0'}
    hints:
      - text: What happens to the processes in a virtual machine while it is moved to another host?
      - text: Run `ddsctl fault inject pause worker-2 --for 10s` while there is enough to do, and wait until the fault is over.
        cost: 1
    explanation: sealed:/8/H+xxtkYjd8hUBauV8uiPrBYwldiXsqQ+QhNR44Q49ARjQeLWLGZX2svZCNxLSFHdQyiUEbqV3AKnp7e+LMpikcC4wEpTYn8Xf6fDX2o5x8DAvtS58nlesVY2DYyZWMK7SPJ2CdXS9TuHfVc8AdEkEFqB+i29mp05SeIjejLv3MLPNM7qmJ/Hmyccg7uT0edtYGpAWBAxqoSP9P1WLNgi5tl/LTQAVWOvNuBkaXJVBOLNZRsKu4WKbwYk49D3F3/ZhAvG0NiAMF3oq0WYpdrn1mgmonLU3vFueLXt7P7E75eD839N0FhgexolsM8C8Vt4RdiN+udIPQQWm93/LlpONaRUy1fSME4YzgETwYzJN/aZ7mElM8niZpG8Hrayo2ejV2+9L8D7zX99H35HzWAWQPVoZb6NuuARldiX7aAoSqHivzr+ddzs6P7T2LFInYxYq2d7ZPVDZXhE7OVfQQCjfQxV9u7SiGdsoGFYLUKuyQCWLDQvbBR0zC8BImta7AAINSfywzMlrDAhSF5qGOpvwSQXe7VxhnPg2bkKdO9iRHq37vyckwe8rUtJmvdc6BDtVynTGX1ue3Iu5z60FgkQH1g0pyh6eNYj71edyNvGerAwuoUqzbzpwotpEGciiDG4h7RgbzxGf3o4AqT+wvTdZFKkahuKwPzhV33649GhxFN1WnbXs0vubIzs

  - id: hopeless
    title: Do not retry what cannot succeed
    points: 3
    needs: [poison]
    text: |
      Make a copy of the lab (`ddsctl lab init video-thumbnailer ./my-video-thumbnailer`) and change `thumbnail.sh`:

      - If the film exists but is broken, set the order aside after the first attempt. For that, the script has to end with exit code 65,
        which means "a retry would fail as well".
      - If the film does not exist yet, still try three times: the upload may be late.

      Apply your change with `ddsctl lab apply ./my-video-thumbnailer`.
    edit:
      files: [thumbnail.sh]
      all: true
      checks:
        - text: a broken film is tried once
          steps:
            - traffic: {workload: orders, rate: 0}
            - run: {node: worker-1, run: [sh, -c, "head -c 20000 /work/films/film-0.mp4 > /work/films/film-check.mp4"]}
            - run: {node: queue, run: [/ddsctl, node, fetch, --any-status, --method, POST, --body, film-check, "http://source:8080/api/v1/items?name=check-broken"]}
            - run: {node: queue, run: [/ddsctl, node, fetch, --any-status, --method, POST, --body, film-late, "http://source:8080/api/v1/items?name=check-late"]}
            - run: {node: queue, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/dead/retry"]}
            - wait: 1s
            - run: *settled
          command: {node: queue, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/items?name=check-broken"], match: '"state":"dead","attempts":1,'}
        - text: a missing film is tried three times
          command: {node: queue, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/items?name=check-late"], match: '"state":"dead","attempts":3,'}
        - text: an intact film gets its thumbnail
          steps:
            - traffic: {workload: orders, rate: 0}
            - run: {node: queue, run: [/ddsctl, node, fetch, --any-status, --method, POST, --body, film-0, "http://source:8080/api/v1/items?name=check-fine"]}
            - run: *settled
          command: {node: queue, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/items?name=check-fine"], match: '"state":"done"'}
    hints:
      - text: "`ffprobe -v error FILE` fails if the file is not a valid film. `[ -f FILE ]` tests whether the file exists."
      - text: "`if [ -f \"/work/films/$film.mp4\" ] && ! ffprobe -v error \"/work/films/$film.mp4\"; then exit 65; fi`"
        cost: 1
    explanation: sealed:fwZnDP3Iv6JelIGcD6Ed/1XO4OMqLlNFwdmWWjiLTxaQ3jsockY7j5pLzZcuRxB6maPRYTPd0/39iM8K7FD+qxVvnDeAfWDiGA76XOagT7IH6JP3eLFS8TJSS7xrK+z3mZM4XViusNeunfXS2AhMDXWvtpnUVqs1kAUGNvjKCP95CzcadEm7fYVf14EtVgJhf4iwQg/TLJmZx1u3s8bjfca+wsg2gO7ZPkRTkIzCvTfUGLnY9XmN1eLMavjzYosM21gYSczXaZbL7+ETjfHwwQYEZCsPTuynMlPuX5oKygzhkrwJO92Vwi6obHISZCAWhmzIUJ6gu7oBMHgyjOx80tbMNfxyTD0gKiiFKv4GL3KOrfkKgbq2M+lbZUT13TWYz0hBOtZwU0MAMah0DYZGAhnL

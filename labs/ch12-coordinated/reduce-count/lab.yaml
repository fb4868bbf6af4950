version: 1
title: Count words on many machines
chapter: 12
pattern: reduce
summary: Workers count the words in parts of a real text, and merge the counts. You kill workers and the queue, and compare the result with that of sort and uniq.

services:
  program: {kind: install, role: init}
  corpus: {kind: corpus, role: init}
  coordinator: &service
    kind: reduce
    role: coordinator
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {reader: prometheus, port: 8080}
  queue: {<<: *service, kind: workqueue, role: manager}
  worker: {<<: *service, kind: worker, role: map and merge}

links:
  - {from: host, to: coordinator, port: 8080, label: you}
  - {from: host, to: queue, port: 8080, label: the queue}
  - {from: client, to: coordinator, port: 8080, label: orders}
  - {from: queue, to: coordinator, port: 8080, label: items}
  - {from: worker, to: queue, port: 8080, label: tasks}
  - {from: worker, to: coordinator, port: 8080, label: "text, results"}

workloads:
  # A new run is always needed. Only one is active at a time.
  - name: orders
    target: http://coordinator:8080/runs
    arrival: {process: constant, rate: 0.5}
    connections: 2
    timeout: 5s
    mix:
      - {operation: request, method: POST}

urls:
  - {service: coordinator, port: 8080, scheme: http, path: /result, label: the result}
  - {service: coordinator, port: 8080, scheme: http, path: /runs, label: the runs}
  - {service: queue, port: 8080, scheme: http, path: /stats.txt, label: its statistics}

try:
  - run: curl --request POST 'http://127.0.0.1:21210/runs?within=60s'
    about: start a run, and wait until it ends
  - run: ddsctl lab exec worker-1 sh /etc/lab/alone.sh
    about: do the same on a single machine, and compare
  - run: ddsctl lab show reduce-count
    about: "the guide: what to predict, do and watch, and why it happens"

variants:
  combined:
    about: each map step adds up its own words first
    files: {count.sh: count_combined.sh}

exercises:
  - id: made-twice
    title: Counted twice?
    text: |
      A worker has counted its part of the text and stored the result. It is killed before it can tell the queue. When its lease has
      expired, another worker gets the same step and does it again. How many times do the words of this part count in the end?
    predict:
      choices:
        - {key: a, text: "twice: both results are merged"}
        - {key: b, text: "once: the second result replaces the first"}
        - {key: c, text: "not at all: the queue was never told that the step is done"}
        - {key: d, text: "once or twice, depending on which result is merged first"}
      answer: sealed:RnilmjusUEUTAY0j1lY0ch1MAcq6DpSUjcho9Q
    hints:
      - text: What is the name of a result, and where does it come from?
      - text: "`curl http://127.0.0.1:21210/metrics | grep again` shows how many results already existed."
        cost: 1
    explanation: sealed:bVMgj7cLOZx+FMv2g1lae+xNYnH+GgRj0ulGvxgCmz5dXWzWXBrXsk5k128IzCVCaYH1BwAyKZdBhxYrVvZSSYkRXrktQ/1kMy6A7OULI/AEh/B6iCLf8I/xCdP2PNZd5oYFfCUf7ZnC+Nu2OhkG5ydlDI0G/4QCcNujdFYiF5A0afxsrWPz/fqWc7vthpntBDYuBEI8hRZh0VNprPTr8RefI+Fd6a9B7xE2xd+TQW4A1EegN698GDk1vdx32HL3q4neBNokwpH2TFJjjeMYUjo5q6UDYsCtrVZs8s9g+d/d1OUiGVfYgKZRsWtG7pHv74/fX2O6b0CLkOje+59IvJeHbeEHZwHhntQX2QBVDeH5VkINfAC/8JNLNbvVbXZdljYN3/d9JrHDi3n/d0VxtgLkcRQBU7JLKJUtkfyXjOa28a3tU+Q5lzvB5oyUkLgkODv8QqHFcmafhLeTHuAfUKf6iENfXkdMLtfrOa6DCMVN4ouIPpoRkw+r0JIflBLwN+VhbfX7pL1o1Ylz3Wyc/pxz1MRxSIuMnUamCZQ0fxko67//+43D8tSKyZjtQeDihGlMIT1sMgzMMWXYLvZUcQ+1tLIEv0RmqA3l4ObLG3R4lRJLYNPAPHE

  - id: combiner
    title: What a combiner saves
    points: 2
    text: |
      A map step writes one line for each word that it reads: `the 1`, `the 1`, `the 1`. It could add up its own words first, and write
      `the 3912`. This is called a combiner. How many times fewer bytes would the map steps write, with 16 parts of 50,000 words each?
    predict:
      number:
        unit: times
        min: 1
        max: 1000
        measure:
          settle: 0s
          command: {node: worker-1, run: [sh, /etc/lab/saves.sh], match: '([0-9.]+) times fewer', number: {min: 1}, timeout: 1m}
        tolerance: {relative: 0.4}
    hints:
      - text: How many different words are there in a part with 50,000 words? More than 1,000, and fewer than 10,000.
      - text: There are about 4,000 different words. Their lines are a little longer, because rare words are long.
        cost: 1
    explanation: sealed:m15tznWRWvd7z/gYMwSb3WfbJ07LOefwxN9DzyVUPwAE4/tnv8IgFwSsoTEVQQ+kW9L8Tpp2UoWTYmp9FWUyYv/OECoCHT22yFNeI8oX8R4nxlMboh8pMq5VxaU5aDvX91p7WgYvlRJnSs1WcSfTVTDZeI4vJ5qBdFFCRyrs7IujZ188nZvWiWydnsIJTxKrUdYqb4tULiKmiXrPUF6D2b3NA+rKW9Tj04w/e1qv5WT6IBdflbXKzJdDRB99d2hw6oxmxkzG9TxdDJ47FaBEEx9OOphotjuF26SiQWjEF7mgBkNSLmbq0fQ9x8uD5lvlLPapwPg5wM6yfADJP9NuDktrRhfemmOK9QDNVepJDX5ZuTtlSWYx8bnK0V0wsn2A3Lz4g3HwFMsYHLxCgCaJL3DVEskRcS8NnpoiAHTsq842UL8lMEtYczIOiBoaFEBJl/hm6l0pOnSDob1vCtUd6vPSIDcp9ucIboZwIzVOe5K2/jc6hiF9zHgKRyHNuf/2Tc8LtrM4JQcKFtl6T+JMIfQ30UPkkwVTCAOIND21dz/qBy48tbEOiSySkcqI3QQejD5kw44UcF7E6dYm6VGnaRQtZPQOdz2o9F8iUU6WrdhHkLsTxtM

  - id: combine
    title: Write a combiner
    points: 3
    needs: [combiner]
    text: |
      Make a copy of the lab (`ddsctl lab init reduce-count ./my-reduce-count`), and change `count.sh` so that all map steps together write less than 1
      MB. The result must stay the same. Apply it with `ddsctl lab apply ./my-reduce-count`.
    edit:
      files: [count.sh]
      all: true
      checks:
        - text: all map steps together write less than 1 MB
          command: {node: coordinator, run: [/ddsctl, node, fetch, --timeout, 115s, --method, POST, "http://127.0.0.1:8080/runs?within=110s"], match: '"state":"done".*"map_bytes":([0-9]+)', number: {min: 100000, max: 1000000}, timeout: 2m}
        - text: the result is the same as on a single machine
          command: {node: worker-1, run: [sh, /etc/lab/alone.sh], match: "equal: ", timeout: 1m}
    hints:
      - text: The words are already sorted. Which program counts equal lines?
      - text: Replace `sort | sed 's/$/ 1/'` with `sort | uniq -c | awk '{ print $2, $1 }'`.
        cost: 1
    explanation: sealed:I5NBMHu0KbVQoj8aA9smF5vlkaVDiTECrtbpk3ErQKjMLMkbxX3u/lv6ByYxWqQ9ShbyzE/+kZ1oCC7KQU73uxQ+kFrPIEd7WkVes+B3JK0MHf8Y39ySdwP+yBIyi6h9eGIOPiRjJvY4O1HRoi39WxTIJBx6GzYMKjz6BHzDKisTQBM3rYV+HSQfzG8f+2uBxEMOIqZZgIZ+vaSTfisfkUinQ81KqgRLncvL6MYpyL0AprD+5ho2nzA2Fm2RQViwu/SRPXpF1VYFKAcqvzIbjsbFW09a6G5eo4dVcLR2Pg

version: 1
title: The number of leaves
chapter: 7
pattern: scatter/gather
summary: Each leaf is slow once in a hundred answers. You measure how many queries are slow with 1 to 50 leaves, and fix it with a few extra requests.

services:
  corpus: {kind: corpus, role: job}
  leaf:
    kind: search
    role: leaf
    ready:
      - http: {port: 8080, path: /healthz}
    stats: {"off": true} # the root's metrics are enough, and reading those of fifty leaves costs time
  root:
    kind: search
    role: root
    ready:
      - http: {port: 8080, path: /readyz}
    stats: {reader: prometheus, port: 8080}

links:
  - {from: host, to: root, port: 8080, label: your queries}
  - {from: client, to: root, port: 8080, label: queries}
  - {from: root, to: leaf, port: 8080}

workloads:
  # Every query goes to all leaves.
  - name: readers
    target: http://root:8080
    arrival: {process: poisson, rate: 10}
    connections: 32
    timeout: 5s
    mix: [{operation: request, path: "/search?limit=1&q=light"}]

urls:
  - {service: root, port: 8080, scheme: http, path: "/search?q=light+darkness", label: the search}

try:
  - run: curl --silent 'http://127.0.0.1:20720/search.txt?q=light+darkness&limit=2'
    about: a query to fifty leaves; add leaves=5 to ask only five, or hedge=150ms not to wait for a slow one
  - run: ddsctl lab scale leaf=10
    about: fewer leaves, each with more documents
  - run: ddsctl lab show leaf-count
    about: "the guide: what to predict, do and watch, and why it happens"

exercises:
  - id: fifty
    title: Slow queries
    points: 2
    text: |
      Each leaf is slow once in a hundred answers, independently of the others. A slow answer takes more than 500 ms. A query goes to all
      fifty leaves. What percentage of the queries takes more than 400 ms?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - traffic: {workload: readers, rate: 15}
          settle: 2s
          window: 20s
          value: slower{workload=readers,than=400ms}
          scale: 100
        tolerance: {absolute: 11}
    hints:
      - text: A query is fast only if all fifty answers are fast.
      - text: One answer is fast with probability 0.99. All fifty are fast with probability 0.99 to the power of 50.
        cost: 1
    explanation: sealed:eGq3wWrUCKADgb+Q2F57u0XnYZbJpHx5rOjkmasSmpt0a2AZduerW3r3lvLoM/HJqXX7T3BLjhtDX9St02rWi8DCBHbpn5dUn446PiMcla37Gc20ORZUa5U1p6w1hqonAuVbbiXKC941YRQ3gem0+rzhRVn3oezgrVerd0R6bAPXZCtH+w6TJuVUnKMASzNtcT10nQjIFPWirMZw1sUyTaQZ7e/cjdwFtBc8KGq91Hx/NDhnLjckTOqS6GzNWPFOTbu3YQzMDcaekr5LdtKNVWPSZs6c/h6HUQ4vpk9naPveS35pDKscFJVmeueyXeYtFZq9iWZbV8WhxKgN2Fopq1E+Te3Da4BQqb0jG0Ikb5dDuYkUIVlzRE8Le4+yZ38ZvaswabdHYRSHSJET2EQXkqmepAGvy45aHDrH5FPiiyFDt+59s2ySp9apQXtX0a/t0iS25jAC8skm2ayIXQWJLU9a7sLxLVco0qSoIhKtSYE

  - id: the-other-way
    title: How rare slow answers must be
    text: |
      With a single leaf, it was good enough that one query in a hundred was slow. You want the same with fifty leaves. How rare must the
      slow answers of each leaf be?
    predict:
      choices:
        - {key: a, text: "one in a hundred: the same for every number of leaves"}
        - {key: b, text: "one in seven hundred: a hundred times the square root of fifty"}
        - {key: c, text: "one in five thousand: a hundred times fifty"}
        - {key: d, text: "one in ten to the power of a hundred: a hundred to the power of fifty"}
      answer: sealed:3c87tLIrPHqMcJMXZqWV4DTAU704CvmhKLBorw
    hints:
      - text: "Solve 1 - (1 - p)^50 = 0.01 for p."
      - text: For small p, 1 - (1 - p)^n is nearly n times p.
        cost: 1
    explanation: sealed:KmmcmTUWblGKPcDFQSuBl9m9dQhappREFyzW05Y6P3cslk42aDqm2yCNWki4zagRwqaZ8AKcT2qIQ4mIhB9ozGUbDm/l8CBpohXy/oxEG5tlAQRDUvWs4oBuJPQbDXWTbysy1RnkEA1unYCDRXdpsNlfvAzztRHlELmq4MaVXG/4UrsE4SVzIi7qIQITFlSLNCjNCwiF7N9oQuWEOj7h58SHfykqCvY8aYteBkjYSY2XDR8RPybO0cb8dUTH/wt39z3/GhHg/gQiDUr6M6dZ67M2JZQPis/KAOwXSxR8FD832qyFadrKp0HmSoOle3ZPs7sC6dhG+b/c0XuTJLSRcIN1nVPSyYGSEGuXp/1d+FdppkcrK/WjjLeo3592qANXw8JVtVNVG0Ep1mQ8ZPVLcHYAG8Ptn7qUmMOx6PWrsfy2kzCk9ILDdq7egqxVb4xeQduO3YkN5Ur+uZ50rGOmt4+mw1GE8R0

  - id: hedge
    title: Ask a second leaf
    points: 3
    needs: [fifty]
    text: |
      Each part of the documents is held by two leaves. Make a copy of the lab (`ddsctl lab init leaf-count ./my-leaf-count`) and change `root.yaml`:
      if the first leaf takes much longer than usual, the root should ask the second one. Apply your copy with `ddsctl lab apply ./my-leaf-count`.

      The check measures how many queries to fifty leaves are slow, and how many extra requests to leaves that costs.
    edit:
      all: true
      files: [root.yaml]
      checks:
        - text: the root asks a second leaf if the first one takes long
          file: {path: root.yaml, match: '^hedge:\s*\{\s*after:\s*[1-9][0-9]*ms'}
        - text: fewer than one query in five is slow
          expect: slower{workload=readers,than=400ms} < 20%
          window: 16s
          within: 20s
          weight: 2
        - text: it costs fewer than fifteen extra requests per hundred
          expect: avg(stat:search_extra_load{node=root}) < 0.15
          window: 10s
    hints:
      - text: Look at `hedge` in `root.yaml`. Most answers arrive after 5 ms, the slow ones after 500 ms or more. After how many milliseconds is an answer late?
      - text: If you choose a time that is too short, every hiccup of the machine causes an extra request until the budget is used up. If it is too long, the query is already slow.
        cost: 1
      - text: "`hedge: {after: 150ms, budget: 0.1}`"
        cost: 2
    explanation: sealed:KqEJulZovH8luC0QYfy+KlSn39mX3/cQF/0/QMx7ifhzCFPJi5G7EF4yBlIF7Ene5u682uIwblQN4Cgb3p4gxOXagZxX/nwa+Gg8rHYW3Ol5sVq6gJPMhOFnkISZJKGlIsKpRYw0UqNoEgQJH0Qcs6bfWM772qy0f+FABMEXnlbiCT8lgtd4o/zNExzHI3wijS5wFl+4RmJStvawxTgizkURIx/F9RRIZRTzE2vHzyUfCpEiGL28KXq3n2yPgx+VDVWvrNne75n15LtXysIwk4StqPZV7KhXshjKdRFCVvFp9JAGwRfJ6WxACaq6M0bYFWMeEK/5rQYTQmbxQqsnbSIK/dTW8w24c9wLBz9NBrLH7RPCWZmetN2OtX160GuY8HiEQtWkcu224/u/VGxBByZf8xHogTVKArQtc53DjvmDQgTkMolRQ4PeSO/JOxOWduwCJYIjJ+iWMISyyhFxKSNzgK/3IJl2oSvK4H//f2Vy9AbEYlHMAyxkpRZ72R0ezzBcVwsBFxC4XJNxcUwP4FeO/SDdm3NVCNju9GocVa5iqbi9HOTW9Hdw1Q1fdYqDuXbp33m4UrWYRPaOVP5veyfdjQt0O0J59mTUTUl6gkE+lXr/M03wX6s7xyU0obCqrrnHi5HTcxTlI9zPpTvPdbyAq2H+lXskZdOLGhnMJRGNB3qyAlUjYSb0ue3O9ZK26nWFV/6XrrTiW6zIXzuMx334T7cuE6AqaTlltFLbKgbdMLRn8p8fVVjRuA9C8fCD0Yv9qnPzvF8YQCsr4Fxo/HtzhpR/UKBH16g

  - id: fewer
    title: Fewer leaves
    points: 2
    text: |
      Now try the opposite: fewer leaves, each with more documents. Choose the number of leaves so that about one query in ten is slow
      without any hedging, and set it with `ddsctl lab scale leaf=N`. The check passes if fewer than one query in five is slow and there are
      fewer than sixteen leaves.
    do:
      all: true
      checks:
        - text: there are fewer than sixteen leaves
          expect: last(nodes_ready{service=leaf}) < 16
          window: 6s
        - text: fewer than one query in five is slow
          expect: slower{workload=readers,than=400ms} < 20%
          window: 16s
          within: 20s
        - text: together, the leaves hold all documents
          command: {node: root, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/search?q=light&limit=0"], match: '"total":235,.*"complete":true'}
          within: 20s
    hints:
      - text: "1 - 0.99^n is about n percent."
      - text: Run `ddsctl lab scale leaf=10`. Within a few seconds the root has divided the documents among the ten leaves.
        cost: 1
    explanation: sealed:WAtvK+paEIC2KW1t0VBhcgrhvVd8/biXFsaQKe/EQ62va+iwgJSUFzrJ8aftenAlnk1aY3GiAW7faRv95mxgWCNSoqCJIna4cgxs6Ct67L2tO/CIwvO5pjwEQLEhWGSMPz8BS/JsH6e41Y5NYrofLoAo8wqCzzFHBdOdXRQjKng4TjUYGMJWQ6FbGI6HNo8+aAEHWsceRBRB90GcEP9XNikYqlMxSCmgzrXXxapHPIQMP1K+q5KZZgVYlxbd0pDhU0EwGFDCoSOWTrNwQemPUZFoQhGb7vwOtorG1fCfeEK90icolaJv673TomKS70DZbFsshbTfWbecH0Zx98kor1NLYcCrp4YW2GiwsSmbpY/9yeUgLvgweLPsGVTCuvGRksqq4KaSY+Li7KPLjI0wiqp5h8Gae6S4fph58fmCK52AaeTXNWy0O9Dd92EkdwdMFZIwUX04Ps46SL56L9L9edMFbkH1emIUADWpZeWYXfBz6ss

version: 1
title: An optional dependency
chapter: 16
edition: 2
pattern: optional component
summary: A shop shows its pages with recommendations, or without them if they fail. You measure what happens when they are down and when they are slow, and protect the shop with a bulkhead.

services:
  shop: &tier
    kind: tier
    role: web shop
    ready:
      - http: {port: 8080, path: /healthz}
  catalogue: {<<: *tier, role: required}
  recommendations: {<<: *tier, role: optional}

links:
  - {from: host, to: shop, port: 8080, label: your browser}
  - {from: client, to: shop, port: 8080, label: users}
  - {from: shop, to: catalogue, port: 8080, label: products}
  - {from: shop, to: recommendations, port: 8080, label: recommendations}

workloads:
  # Each page occupies a worker of the shop for about 40 ms, so about one of its ten workers is busy.
  - name: users
    target: http://shop:8080/
    arrival: {process: constant, rate: 20}
    connections: 200
    timeout: 3s
    answered_by: X-Missing

urls:
  - {service: shop, port: 8080, scheme: http, path: /, label: the shop}

try:
  - run: curl -i http://127.0.0.1:21610/
    about: one page; the header X-Missing names the optional parts that are missing
  - run: ddsctl traffic show optional-dependency users
    about: how many pages there were, by what was missing on them
  - run: ddsctl lab show optional-dependency
    about: "the guide: what to predict, do and watch, and why it happens"

variants:
  bulkhead:
    about: at most four pages wait for recommendations at the same time
    files: {shop.yaml: shop-bulkhead.yaml}

exercises:
  - id: dead
    title: The recommendations are down
    text: |
      The service `recommendations` dies. What percentage of the users' requests fails?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [kill, recommendations]
          settle: 4s
          window: 8s
          value: errors{workload=users}
          scale: 100
        tolerance: {absolute: 5}
    hints:
      - text: Look at the call to `recommendations` in `shop.yaml` (`ddsctl lab show optional-dependency shop.yaml`).
      - text: How long does it take the shop to notice that a service is not there?
    explanation: sealed:FRPRsfDDXwnk4A4e0aJyga0f5ZCpe37gU1CIYjDt1m+KxQjiOn2JiWNNp2f8vDyB9QZ2Cj0Hwope4s9yVJfpuT5au5THtfGL+hjBIdPa2q8ZVwcWZMeOA3I1SEf/QLCHn44mw0hkZUA1Wu+c11gUqION3qEIjBJAdxV4LSX+dMzqlY9mMQoYoZLmmDXC9QVClTiN6AcQNkZm1XBZg4e2/SZidUO8pIw8AHe3m3lpXyut1fLtfafW3O12dlHw0SO3QTkHt4jKUdReN7ua7D7ItdgmtyiOxF14pxTM5ui8caAI9VXmeEJ+/3DuDRVYX274NnRjEWA56dToh7si62nmhvflnfKCiS9Jp48k/v5SVdFRMJ50XwxxieBVDP6DHAYRkhv0MWU6oFs

  - id: slow
    title: The recommendations are slow
    points: 3
    needs: [dead]
    text: |
      `recommendations` is running again, but each of its responses takes four seconds longer. The shop waits for two seconds, and then returns the page without
      recommendations. Users wait for three seconds. What percentage of their requests fails?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [delay, "recommendations->shop", --delay, 4s]
          settle: 6s
          window: 8s
          value: errors{workload=users}
          scale: 100
        tolerance: {absolute: 10}
    hints:
      - text: Each page now occupies a worker of the shop for two seconds. How many pages can ten workers create per second?
      - text: 5 pages per second, and users request 20. How long does a request wait if fifty others are waiting before it?
        cost: 1
    explanation: sealed:v/nt2NelrOEa8Rt/ZGCMRIw43ncPlngNjUV9mWZ6GHWDF4mv4W8fVRjkR9NrLks6Gsuu8a4dTnQAGjGQiiDq5EpOkw3epSsCU1CsflbeGDq0DcScsVEmmHVRmddafLJM9X0P2XVU2q8nI7yDHh20DWb+aO34SVSSRl6xPBnYXqbm8lzWb4QR5CCsbGSJ3NmZ7Ta7TNqOtc6MzPf3+FZkpVOLCSwuwZYPP8vXX1GN5/Jf34L+3/X2Cn9CVrbothUPwR7dnDorahh2DGMPyzCL+pfZ4IagifL8HV4C4h5Eu4z74dnjHhE94iqk0Ej/ijYNm4zhyB4u6qRMm8SD2otTpR6CwM4AP9yu4pSWP6b7v1vW1K28ya7vSqUzZtTI24i2OhTwftq2Y/6ER3uTIrnuHn+yLhWS68kUZeVpYXmHLQ/tibZanvKFYWYbS37jr4RKcZkovVR0QL2Ty9ebzWppM3k1qGepO0FyLkncWOvMp6FBpIXQyaBXnKQwzpsaxPYJuaiFP6daw76xOc4Vo/fL/GVDvEmuK6aUpj9IONrxz+JkovqsbPNTk27f+7w9QM+mxWFYxJTieFDXSHpF0cgyLFw01Eb2x4keuSh0YlEUYw5/Z68COWxPg2bOMdImZjr+OgpgBHtGRXp+sz2KjQvhJcgq2w

  - id: bulkhead
    title: Protect the shop
    points: 4
    needs: [slow]
    text: |
      Make a copy of the lab (`ddsctl lab init optional-dependency ./my-optional-dependency`) and run it in the lab's place (`ddsctl lab up ./my-optional-dependency`). Change
      `shop.yaml` so that at most four pages wait for recommendations at the same time, and apply the change (`ddsctl lab apply ./my-optional-dependency`). The key `limit` of a
      call is the maximum number in progress; further calls fail immediately. Leave the timeout at two seconds. The check makes the recommendations slow, and then fast again.
    edit:
      files: [shop.yaml]
      all: true
      checks:
        - text: the timeout is the same as before
          file: {path: shop.yaml, match: 'recommendations:8080.*timeout:\s*2s'}
        - text: users get their pages while the recommendations are slow
          steps:
            - inject: [delay, "recommendations->shop", --delay, 4s]
            - wait: 5s
          expect: errors{workload=users} < 5%
          window: 8s
          weight: 2
        - text: the recommendations are back when they are fast again
          steps:
            - heal: true
            - wait: 4s
          expect: share{workload=users,by=nothing} > 80%
          window: 6s
    hints:
      - text: "A call with a limit looks like this: `{url: ..., timeout: ..., limit: 2}`."
      - text: "Write `limit: 4` into the call to `recommendations`, and leave the call to `catalogue` as it is."
        cost: 1
    explanation: sealed:kOBIMsf4mx5ExmRXlbbH8hOnxJRaVUF88pPuVcPzVwzdhNloBOWNMnuENN90DGY53O3G9A8Bcm+tKlNQ+Iz8yRcQL3ktaNw21iVOsFH2gBl2GmpqL3Vadb82gK5hGjl0IZZkluD9ze6mcCdTcEJHVij07dkjuRkKLWfFoPg6u7IMzqaX+o2+8dacuQejfIdIfKvyp1H0X+9WY1JvtS9NYSfE1I4KT981IjiS6C2cC1kWxfLq8Hgq18+2l0qz+zo+bVZv+FADTtktF57iH0OmY3Xywm172gMZDxowWCT0UEb+BALfe1KtA/6S/kJw+jIBeZxJRmC/FxKpMddkt4JbzfcoDeVzG0fEyWKctQuOZLWIstpUOrBKTKmhO0J4iSUtpUjxuUOgbOsmAIaoP8NZEmVb9fVipu7fHUYDO0Pk+fKxGxu3IJkN32s

  - id: a-second
    title: Slow, but not too slow
    points: 3
    needs: [bulkhead]
    text: |
      Your copy is running, with at most four calls to `recommendations` at a time. Each of their responses now takes 0.8 seconds, which is within the timeout. Users request 20 pages
      per second. What percentage of the pages has recommendations?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            # A call on a new connection is delayed twice, and must still end before the timeout.
            - inject: [delay, "recommendations->shop", --delay, 780ms]
          settle: 6s
          window: 12s
          value: share{workload=users,by=nothing}
          scale: 100
        tolerance: {absolute: 7}
    hints:
      - text: How many calls of 0.8 seconds can be made per second if four are in progress at any time?
      - text: Five calls per second, for 20 pages.
        cost: 1
    explanation: sealed:/HCcBB+MDdwRQLqrNjJPoTghgpdIzuzgMa7dAxWzFG0DTDLCqbU+H4+lTell6XO2iq9cNuM6ZK2HgRgOaYCG425USff3uylzKQRSbf+HSJWo4Y6xw8CciTyfvJMV2KwgeKXo+hORPgOn3lnSJTH7TLlO1bw3sa5nHmUtIgj3JwMMblQL0Z+X0O2d/MlclboVoeLwJnoAZIge386kvcuu1+XMMnX9Skp5wf4yvtop330OmVfVvHMsyAdYsWoa6bA5ljg9SdcbjJjk4YpQAqLDeYc3HWuzcooPt9fPZFyZ5K76QWlPhiUX/7+KIsIimZpP9VKYtkKr+njo2hRPHBn9bbGDur4f8q0HQX7vTplXoQUxXfJxu/vRYaIwW89I9/qRa5N2QP6SgLQGQbRYhNk83TMo8+Hh+lEH0Toi+7y4hq0xA1bjTwdfFn2J8C/tKs9SL5C+cN/8g1wcqNhk21y6hBkoF3VF/sntBESWH0Fwuk+YxaaeiH0X/jlkxieBwu+8st333SZIRm5ACfxa6icRyCYhj4rM8DAIiopSt98MJT3BoEi8qd4Bp12hcU74vfWBkZNDMw+B5LZgB/3M3t43mJk/siJiJX7LyxBJwfcsqvJomTvC3QxiOY+zX0p9yhr2IUVIPxfuEUckYT/TmiHvkZkSZbxhNUQhbbEnqJIDLeK0i+G4mUQ7sdvm

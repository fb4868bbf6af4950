version: 1
title: Tracing
chapter: 14
edition: 2
pattern: distributed tracing
summary: One in 50 requests is slow, and it passes through five services. You find the slow one with a trace, measure which requests are missing if only some are traced, and what tracing costs.

services:
  gateway: &tier
    kind: tier
    role: gateway
    ready:
      - http: {port: 8080, path: /healthz}
  cart: {<<: *tier, role: service}
  orders: {<<: *tier, role: service}
  pricing: {<<: *tier, role: service}
  stock: {<<: *tier, role: service}
  collector:
    kind: jaeger
    role: collector
    ready:
      - tcp: 4318
  jaeger:
    kind: jaeger
    role: storage
    ready:
      - http: {port: 16686, path: /api/v3/services}

links:
  - {from: host, to: gateway, port: 8080, label: your browser}
  - {from: client, to: gateway, port: 8080, label: users}
  - {from: gateway, to: cart, port: 8080}
  - {from: cart, to: orders, port: 8080}
  - {from: orders, to: pricing, port: 8080}
  - {from: pricing, to: stock, port: 8080}
  - {from: gateway, to: collector, port: 4318, label: spans}
  - {from: cart, to: collector, port: 4318, label: spans}
  - {from: orders, to: collector, port: 4318, label: spans}
  - {from: pricing, to: collector, port: 4318, label: spans}
  - {from: stock, to: collector, port: 4318, label: spans}
  - {from: collector, to: jaeger, port: 4318, label: traces}

workloads:
  # One in 50 requests is slow: one per second. One in 80 fails.
  - name: users
    target: http://gateway:8080/
    arrival: {process: constant, rate: 50}
    connections: 100
    timeout: 5s

urls:
  - {service: gateway, port: 8080, scheme: http, path: /, label: the gateway}
  - {service: jaeger, port: 16686, scheme: http, path: /api/v3/services, label: Jaeger's API}

try:
  - run: ddsctl lab exec tracing jaeger traces
    about: how many traces Jaeger has stored, and the slowest ones
  - run: ddsctl lab exec tracing jaeger traces slowest
    about: one of them, with a bar for each service
  - run: ddsctl lab show tracing
    about: "the guide: what to predict, do and watch, and why it happens"

variants:
  "off":
    about: no request is traced
    files: {gateway.yaml: gateway-off.yaml}
  head:
    about: the gateway decides at the beginning of a request whether it is traced, and chooses 2%
    files: {gateway.yaml: gateway-head.yaml}
  tail:
    about: all requests are traced, and the collector decides at their end which traces are stored
    files: {collector.yaml: collector-tail.yaml}

exercises:
  - id: slow-hop
    title: The slow service
    points: 2
    text: |
      One in 50 requests takes more than two seconds. Each request passes through all five services, and each service waits for the next one. Which service takes the time?
    predict:
      choices:
        - {key: a, text: "`gateway`"}
        - {key: b, text: "`cart`"}
        - {key: c, text: "`orders`"}
        - {key: d, text: "`pricing`"}
        - {key: e, text: "`stock`"}
      answer: sealed:rHu7fltLmtTSoc8bQWN7dDMfV8RVIw6xmbbajw
    hints:
      - text: "Look at a slow request: `ddsctl lab exec tracing jaeger traces slowest`."
      - text: The time of a service contains the time of those that it calls. Which service is slow although the next one is fast?
        cost: 1
    explanation: sealed:t/10T4Ko46w4Iqv5VTLpxdMWdL/fcDi+4IwmfiH7BMb725nMSCWjR0cMJeiwIn/SiyxXmELP32g91TRSc4NeS2fL5ubziitsnacfmWUPFr8lwRtKTDxDOxnfgNkMG+D71zD01lEkZaQO5Ul0WPAMBeivH1TIZps3Pt8bTPVBge4GVwboWhwPmi2Mq8Yo9QfzAL+i14wg4YncIsRzXzIqyKE1Zu1OjDNJPkChcw/mqS52k77I+/qoSNKgLvD/AAHMopgj3fzF64lfYrEO1GTA475pGHoF7T+EBHpIXfx2XKjpY8ykctqrXTaczYEeOyetuf9+85IZCwfYFPQpk4ubdP2BN6SpyMJ0SM/StzbP1XN2laea44rpOzHsIXX26s3z+orDOXj8p0/+0I0jZ+C/cnkHyCmKargfFuN25m6UROugXTwwdE72c0oYGJiotZeE

  - id: head
    title: The first service decides
    points: 2
    needs: [slow-hop]
    variant: head
    text: |
      To trace every request is expensive. In the variant `head`, the gateway traces only 2% of the requests. It chooses them at random when they arrive, and the other services obey. There are 50 requests per second, and one of
      them is slow. In half a minute, that makes 30 slow requests. How many of them have a trace?
    predict:
      number:
        unit: slow requests
        min: 0
        max: 30
        measure:
          steps:
            - wait: 32s
          settle: 0s
          command: {node: jaeger, run: [traces, --count, slow, --last, 30s], timeout: 30s}
        tolerance: {absolute: 3}
    hints:
      - text: Does the gateway know, when a request arrives, that it will be slow?
      - text: 2% of 30.
        cost: 1
    explanation: sealed:A+NWcDh3M5f4KxAZwTO45THZPKb2cwVCxFZEM+pSYKVHnXbxT3LYNPVJTdYUxMHh0e1QWgV6XBxIe4cwTyECIejv7NNqE444X8fo+l3BpS7iEFwcpcB/n9iOtAok7uXvcREdJ9dWfs4HtP8p4slNbCSNF8fQnSgvh3AJFZcnHf6XZHHJrXXXSCmXIElkR0V0huNsEgpvt19OSylGpDlmoJqiQyAdqgST8FpwAViZ4B8A0/6Ml0NQDPGugwhg/KX2C76xnVVLnpbwzo1BVv/xA8L7MrbAjkurGdQ/5nBl8nC8I7Eds6RWcBvMsa/azPKSJaE/Lp+lUEiyMNjK3+Akm1PXWgFaS8jzCLyGSaV+dktXr7aFuYx2VhdFI33igt5jWV/OWVLFTRh98sGYGfwn0TwPgYO/1fP9/3tTb1XMsM5pkNIycLAYKme2bxmp2yiT9WXRiLqkG56xQumcOcpowYCFhbVeYFrCnNoFIAwvb1DwZWm+IdN31J2KiL9O3kFGky4SIHOzQWZMEjo+47dDKzBGtuw+mFF8h1RtMppD

  - id: tail
    title: Keep what is interesting
    points: 4
    needs: [head]
    text: |
      Make a copy of the lab (`ddsctl lab init tracing ./my-tracing`) and run it in the lab's place (`ddsctl lab up ./my-tracing`). It traces all requests, and Jaeger stores all traces. Change `collector.yaml` so that
      Jaeger stores all slow and all failed requests, but at most one in five of all traces. Apply the change (`ddsctl lab apply ./my-tracing`).

      The collector can wait until a trace is complete, and then decide. For this, it has the processor `tail_sampling`, which needs a list of `policies`. A trace is kept if one of them applies:

      ```yaml
      processors:
        tail_sampling:
          decision_wait: 5s
          policies:
            - {name: one in ten, type: probabilistic, probabilistic: {sampling_percentage: 10}}
      ```

      Other types are `latency: {threshold_ms: ...}` and `status_code: {status_codes: [...]}`. A processor is only used if the list `processors` of the pipeline contains its name.
    edit:
      files: [collector.yaml]
      all: true
      checks:
        - text: Jaeger stores at most one in five of the requests of half a minute
          steps:
            - wait: 36s
          command: {node: jaeger, run: [traces, --count, all, --last, 30s], timeout: 30s, number: {min: 1, max: 300}}
        - text: it stores the slow ones
          command: {node: jaeger, run: [traces, --count, slow, --last, 30s], timeout: 30s, number: {min: 15}}
        - text: it stores the failed ones
          command: {node: jaeger, run: [traces, --count, failed, --last, 30s], timeout: 30s, number: {min: 6}}
    hints:
      - text: A slow request takes more than two seconds, and the others less than a tenth of a second. Which threshold lies between them? And a failed request has the status `ERROR`.
      - text: "Write `- {name: slow, type: latency, latency: {threshold_ms: 1000}}` and `- {name: failed, type: status_code, status_code: {status_codes: [ERROR]}}` under `policies`, and `processors: [tail_sampling]` in the pipeline."
        cost: 1
      - text: The command `ddsctl lab show tracing collector-tail.yaml` prints a solution.
        cost: 2
    explanation: sealed:GijqBLryT23gLcQL5x6wNHhhExM/axLtf+VzzPnG5tN1Y2ChHlWnB9thc8Wu9en6X8jG3sg82GIydizshTullP0wRL5a40iixCrY0S+mQYhmNPKGFdbVbu6+l7bZbkIOvPeGwZbzg7cF+InV2e6FpohInaW5UPE8sMfdNpCNG2sBn7sXG+NBxPgLKFuu+cSsshzV52snWEWV+grBdUWJiqHbw1r0/vkKWW9GxSXHLo5m4/0JvRu4mf22n0EffZ48yiGkwYg7u3P/LZu4mG8JiOEMVFBbW+ojW+Pr87ofSNPqH1HXsvpFlp9IrxgwXF09squStleL/n1ZATBbn/YwbkWV0aCsGNqajqX3rv0aAVI0juJjL0KB5KIHhWKv6iSY5fw0IKhHuhdF9X0eFJy2lxKNC05L5HayMygFDz03pTiu1CVvWjxfLzbKTFaKUlS4K3mKMAFWehLlPROp5HatZxB2LIDfTq6VtWeLzs3YapbyM6i3t6mKQlx//8O5JGv+BPGzZFHj8sXR/HEqc46Y0gQkRPhQuzPK4Hs08fnKq1IeyuF9jlCW6E4XZ3x3mokddMUHYtcKkSw5/rUX7quDjVz0emXO0oi4Ex5ySGvI/UDHm104Rn66MPBCkFG9XKxWOxBt8hT+sg5DpcuUyPmowWa2LpFRmJgxvP8YIH7WbZ+5fBAUpt3z6a1X/LAENXKxOeD8Sw45kSV5JaOjy11aUKu/3ej0TCHhwD/Skl17kpBAS6F5hOfu/xs5blR6AEBAI7W1wKGMalo7ZCIJVc4

  - id: cost
    title: What tail sampling saves
    points: 2
    needs: [head]
    variant: tail
    text: |
      In the variant `tail`, the collector keeps about one in twenty traces. There are 50 requests per second, and each passes through five services, which create one span each. How many spans per second do the services send to the collector?
    predict:
      number:
        unit: spans per second
        min: 0
        max: 1000
        measure:
          settle: 5s
          window: 10s
          value: avg(stat:spans_per_second{node=collector})
        tolerance: {relative: 0.15}
    hints:
      - text: When does the collector decide, and what does it need for that?
    explanation: sealed:ovkSj6c4B/kKjKhUGc/movNUctYrsaJao3TtdXQGrc1TTBxV2MPJ3/QJUl5LI6T2/ROzPJLdtVd6p3mnV4IjZayVclERCEMLRnc0QNFfMe7HKsloHEWU4Qztz3dKOuauxL4N8vpX4jD59vJXwU/PBVVcHaHivS2J1t+3TIB79G+iGxbeeIAJBUr6vgLliBRVQD1u+9OQR4u+Rsq4ioJg3ZuIH2bxTDMrU67QL1o0JEpmU4dw72UMbfpJolMwnYxVjKhNDPpJBv52jCJU9jMeqNV8XG0BggxE+lEix3mKn+T8IkxvI3oKjV1qUfmS7H2aPecoXlaJFeTHpv2l/ndMNvf7QvpRZvGJWbWB+I11i/RtoVI6iXyYX3C0QBUmI3yroJfNGTC41rB5dvN7Wg68tnAA2nJMM8WHjCQyeeLI4KrFxCAkhWDQiOjbRUnzRgTGCn1d7TA/mosn7L6QA3TFn3zbAcd7leHNsA5TQs6//kB43ri6ILv5fNEmuXZNUgAVxMGD6ZeVctbGV1Z2egNyN/H2w5fpn6oNTqvDgbwiEwmfdBNitGBFRgyyIOlieG2+VlSsRuQ2JZNw4WVGwaK7ynKrT8GWwbU1zS2Qp1rRvDxlywf3EAZj8vg99BfWEWqSKT0hYOrLoDm3sF4/HUaukfN3K4rw6PZDTuz2vhTVruNgWFN1MoTRvlQDLaLmWwQVDA

version: 1
title: A circuit breaker
chapter: 3
pattern: ambassador
summary: A shop pays through an ambassador. The payment service gets slow, and you measure who else suffers. Then you add a circuit breaker to the ambassador, and measure what happens if it opens too early.

services:
  shop:
    kind: tier
    role: web shop
    ready:
      - http: {port: 8080, path: /healthz}
  ambassador:
    kind: haproxy
    role: ambassador
    ready:
      - http: {port: 8404, path: /stats}
        within: 30s
    stats: {port: 8404}
  payments:
    kind: web
    role: payment service
    ready:
      - http: {port: 8080, path: /readyz}
    stats: {reader: prometheus, port: 8080}

links:
  - {from: host, to: shop, port: 8080, label: your browser}
  - {from: host, to: ambassador, port: 8404, label: its statistics}
  - {from: client, to: shop, port: 8080, label: visitors and buyers}
  - {from: shop, to: ambassador, port: 8080, label: payments}
  - {from: ambassador, to: payments, port: 8080, label: payments}

workloads:
  # Visitors look at products, and need no payment.
  - name: visitors
    target: http://shop:8080/
    arrival: {process: constant, rate: 15}
    connections: 200
    timeout: 2s
  # Each buyer makes a payment.
  - name: buyers
    target: http://shop:8080/buy
    arrival: {process: constant, rate: 15}
    connections: 200
    timeout: 4s

urls:
  - {service: shop, port: 8080, scheme: http, path: /, label: the shop}
  - {service: ambassador, port: 8404, scheme: http, path: /stats, label: what the ambassador knows about the payment service}

try:
  - run: curl -i http://127.0.0.1:20330/
    about: a visitor's page, which needs no payment
  - run: curl -i http://127.0.0.1:20330/buy
    about: a buyer's page; one in twenty fails, because its payment fails
  - run: ddsctl lab show circuit-breaker
    about: "the guide: what to predict, do and watch, and why it happens"

variants:
  timeout:
    about: the ambassador waits for one second instead of ten
    files: {haproxy.cfg: haproxy-timeout.cfg}
  breaker:
    about: the ambassador has a circuit breaker, which opens after ten failed payments in a row
    files: {haproxy.cfg: haproxy-breaker.cfg}
  hasty:
    about: the circuit breaker opens after a single failed payment
    files: {haproxy.cfg: haproxy-hasty.cfg}

exercises:
  - id: visitors
    title: Those who do not pay
    points: 2
    text: |
      Each response of the payment service takes four seconds longer. Half of the shop's users are `buyers`, who pay. The others are `visitors`, who only look at products and wait for up to two seconds. What
      percentage of the visitors' requests fails?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [delay, "payments->ambassador", --delay, 4s]
          settle: 12s
          window: 8s
          value: errors{workload=visitors}
          scale: 100
        tolerance: {absolute: 15}
    hints:
      - text: What do buyers and visitors share? Look at `shop.yaml` (`ddsctl lab show circuit-breaker shop.yaml`).
      - text: 15 buyers per second each occupy a worker for more than four seconds, and there are ten workers.
        cost: 1
    explanation: sealed:eRE7+DHJDV6XQoS4316mmJUXgP8twq30PSq2cz0N66mr8taOW798RrPdGK0Mx020ns4wT6oVXshXs3rNEpBKJ800HM3CXKAqaNno2XCo7UCshxiaKevd2UWxSWKze572hyR4e5kZNGcF4vdrkLOCYAzMtNogaJIy3OoVln8biw8rLY5VGhV/QnqLtxAE/dzwQk1NgXWhEM753YJzYawC6poC8oxDyJAhjEuW68WAwXk9ttcL2JWW77WNgu5bFxMUlFhUd2/GMbuYk63XAiw+6ir7xH2/yP4egdNSo4YvwC4fWSbQ3ErQRQsnEvSx8sniGii+qir5BunSTJamrHjYHewmhJAKlv9zJw3uorBkMGrIGQC4aQ

  - id: timeout
    title: A shorter timeout
    points: 2
    needs: [visitors]
    variant: timeout
    text: |
      In the variant `timeout`, the ambassador waits for the payment service for only one second instead of ten, and then returns an error to the shop. There are 15 buyers per second, and the shop has ten
      workers. The payment service is slow again. What percentage of the visitors' requests fails?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [delay, "payments->ambassador", --delay, 4s]
          settle: 12s
          window: 8s
          value: errors{workload=visitors}
          scale: 100
        tolerance: {absolute: 15}
    hints:
      - text: How many workers do 15 buyers per second occupy if each of them waits for one second?
    explanation: sealed:V4IEBotwoFXx4gLk5ntosja+4SWJr8qCnCzlyQXgbppVz8vvyhZXYxCH8M21BUF3KG5Nt5Ae9YOnPECq/hJ/LXXI4Bzy85GNpvpa04hdVfBbsH2l2Po03/x0ovo3ZAkvpwWWFtTn7r4CZ/FwhUwJuKkgpTSAihQ3nbv/GDBIyzoOuCqRtjkYc0vSZ4FFJPiEfmXkjLOKo5PlpCXeqVuUevIXtzJXRXmH6gZ6VOt8codsbXEpkSfoGLWpPS8BwH72IvdKgzsNMwG2bBq1z11fooTLKjWHf6WYcLUOxy/M0R5KPJnMUCzH1YQqkBODbt0UtdiLio8xEIdKz1G8Btg6lg9sH46JrBj6+ozWWndTjzkjgMDg0JYaB8eCbInx40m5QC40+zbP8vTy2duE8Z7gpfaVvWe6gKpg4iq1AtEQObV2LckhENFNrWIHSACJkcrfGBRIpyTrUirWgw

  - id: breaker
    title: Add a circuit breaker
    points: 5
    needs: [timeout]
    text: |
      Make a copy of the lab (`ddsctl lab init circuit-breaker ./my-circuit-breaker`) and run it in the lab's place (`ddsctl lab up ./my-circuit-breaker`). Change `haproxy.cfg` so that the
      ambassador stops sending payments to a slow payment service, and starts again when it is fast. Apply the change (`ddsctl lab apply ./my-circuit-breaker`). One payment in twenty
      fails even on a good day: that must not open the breaker.

      HAProxy can watch the responses of a server: `observe layer7 error-limit N on-error mark-down` at the end of its line marks it as down after N errors in a row. To find out when it is
      well again, HAProxy needs `check`, and the lines `option httpchk GET /readyz` and `timeout check 500ms`. A response that does not come in time is an error, too.
    edit:
      files: [haproxy.cfg]
      all: true
      checks:
        - text: buyers can pay on a good day
          steps:
            - heal: true
            - wait: 5s
          expect: errors{workload=buyers} < 20%
          window: 15s
        - text: visitors get their pages while the payment service is slow
          steps:
            - inject: [delay, "payments->ambassador", --delay, 4s]
            - wait: 8s
          expect: errors{workload=visitors} < 5%
          window: 8s
          weight: 2
        - text: buyers can pay again when it is fast again
          steps:
            - heal: true
            - wait: 8s
          expect: errors{workload=buyers} < 20%
          window: 10s
    hints:
      - text: How soon does the ambassador notice that a response is late? Look at `timeout connect` and `timeout server`.
      - text: "Add this to the line `server payments`: `check inter 1s rise 2 observe layer7 error-limit 10 on-error mark-down`"
        cost: 1
      - text: The command `ddsctl lab show circuit-breaker haproxy-breaker.cfg` prints a solution.
        cost: 2
    explanation: sealed:7yzbks4L7RY4pDJo774V5theIJdiYqUHNo8kqAulSj/Q08LLpEDpiVZxpmngZkejBBjymWantrCFKzQaU3eHhEVObHpH632bwerd39RtlXFy2o8uj+Q4YNSZLJK57wLdE5vrd7NUTIgrBtEenjsNX11slW1HY7zQPblK3ACTJPbX4NckUBxz7G5SiXrtKxuJsEfFqgx3l5+APtYsBA/PXKiyQg2tts/f14HkjeFHFprUpLNhCGomD+8MGrtMs7wAN6jqYGcG9TiKVaIotRQMj4POuGY0cs6SUuXLN7x5plUPqsGSzRUY2p9rLkjPY8SDIPoWiNAUiGcTn2ca1waKxeAt/IZyjKhz3y5f550P9YQTdbm8ThePkXsUHqz0tSC6LDcP0FSO63Edyrqra458XltGkwlZ+r5yQykpEeicYwOSY7+n4sHcMQmGQnUIUZSC6jmvOCwAr9wl4noXGkDygUrqmaoKZibVWySvY17elcFQQqJ0Au0XlYgWGjOk1GmnddXHyhJd3XpwHNrvQjfX0w+yFccfEgcE1AQCmiS/XbmmK7rd/CrG9Q7FA+z7nGJWhoRF+PuwFs5szEClPRYJOE0Z2Dsi+BKJsMp2ycQjVXghRcq6rRoqMoVJxRKFM8lEf1KDmi37+prr1fAkBxQPgiaNRyIIaTPyuJCy3xLgfMoFhvh2+imP8g

  - id: hasty
    title: A hasty breaker
    points: 2
    variant: hasty
    text: |
      A circuit breaker in the ambassador stops all payments when the payment service fails, and lets them through again after two good health checks, which takes one to two seconds. In the variant
      `hasty`, a single failed payment opens it. The payment service is fast, and one payment in twenty fails, as always. There are 15 per second. What percentage of the buyers' requests fails?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          settle: 5s
          window: 30s
          value: errors{workload=buyers}
          scale: 100
        tolerance: {absolute: 18}
    hints:
      - text: How long does it take on average until one of 15 payments per second fails?
      - text: The breaker is closed for 1.3 seconds on average, and then open for one to two.
        cost: 1
    explanation: sealed:TqTplykG5UksA7P48Jf8oJJAOoY7mSGLANFKBbkdfuoYXprNbnbXgzBb3DD3omkiQw+Hh1JIphUF6K9mvMxCt5ciXO1BB4T48wuD2xkepm81sLcz6DY+KJ+TVBcfb+1tHEKAulpbBd6N/yuNZJF4dj1OCdC5IVn6cLlYn1Sp+gXGvrytZOW/x72bTXdUFKL5QQWjFXkUrGzsLrqNfucsWRdTYyoYGj0yJZ5L2CDAKHpnoy+u47ZaL03FDJIrp1Cu+T4JkuLUYVXzLOEOrDefQZhbXYmOPiTY+RKJSk9JPG73q4O2i+2ccpfcvSTZ9lN3GBxEhlfuwGkzK/w10s2oIcFO6WZUYui9DpqDjSJj97JA5toL1MCfWKn+WGLJbuYAf+eOxNNBsCl1NDHo9gHtvbPFdNzMgCtCQfnYYJhe/gsIkEnvViamOGpVi+x5UezS05kQW/7qUogRxruXOfQYCMOQYRhp/zE14JpPoOFwJ+tu8YkTyMbEu+igSEEcahgTTbkBdHw48qZmRORuO57vAP1mf6N/dL+c739iiTSJok9UeHK7

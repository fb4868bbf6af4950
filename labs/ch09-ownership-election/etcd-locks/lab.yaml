version: 1
title: A lock that expires
chapter: 9
pattern: ownership election
summary: Three contenders compete for a lock that expires. Its owner dies, and later is only paused for too long. Then there are two owners at once. You see it, count it, and prevent it with fencing tokens.

services:
  etcd: {kind: etcd, role: lock service}
  vault: &own
    kind: vault
    role: resource
    stats: {reader: prometheus, port: 8080}
    ready:
      - http: {port: 8080, path: /healthz}
  contender-1: &contender {<<: *own, kind: contender, role: contender}
  contender-2: *contender
  contender-3: *contender

links:
  - {from: host, to: vault, port: 8080, label: you}
  - {from: client, to: vault, port: 8080, label: status requests}
  - {from: contender-1, to: etcd, port: 2379, label: lock}
  - {from: contender-2, to: etcd, port: 2379, label: lock}
  - {from: contender-3, to: etcd, port: 2379, label: lock}
  - {from: contender-1, to: vault, port: 8080, label: uses}
  - {from: contender-2, to: vault, port: 8080, label: uses}
  - {from: contender-3, to: vault, port: 8080, label: uses}

workloads:
  # Asks for the vault's status, to see whether the vault itself responds.
  - name: onlookers
    target: http://vault:8080/owners
    arrival: {process: poisson, rate: 10}
    connections: 2
    timeout: 2s

urls:
  - {service: vault, port: 8080, scheme: http, path: /owners.txt, label: its owners so far}

try:
  - run: curl http://127.0.0.1:20911/owners.txt
    about: who has used the vault, and with which token
  - run: ddsctl lab exec vault /ddsctl node contender take contender-1
    about: make contender-1 the owner of the lock
  - run: ddsctl lab show etcd-locks
    about: "the guide: what to predict, do and watch, and why it happens"

variants:
  fencing:
    about: the vault rejects a token that is older than the newest one it has seen
    compose: compose.fencing.yaml

exercises:
  - id: hand-over
    title: Hand over the lock
    text: |
      One of the three contenders owns the lock. Make `contender-3` the owner, without killing or pausing anything.
    do:
      checks:
        - text: contender-3 owns the lock
          command: {node: vault, run: [/ddsctl, node, fetch, "http://contender-3:8080/status"], match: '"holds":true'}
          within: 5s
    hints:
      - text: A key in etcd names the next owner. The contender program has a command that sets it.
      - text: Run `ddsctl lab exec vault /ddsctl node contender take contender-3`.
        cost: 1
    explanation: sealed:SSPq41ELKy25Ssph9FMO46UiErGTHWGPRu7euw1HRsTQ1tC0iElE/fQYRG7recX68QyXEpfPWAiTrVaCJnwxHAYg0dzvC+4sWa05d3JPmQJR1F/8BEU+uuMFdhBeLqr9eyeSos/sqc4GXIO988sueA8m2XTer6cgqx6hXEmcTK+3UR+LSsizcTJOqojFHLYGc7FBej3UW4d6iuAii4saOTW6kiUIelR5P94QblLwA3pudc113I2Rx3hQ6UlACL78bcUs5loB6dSMnZoha287jRDgv4k9nAVM+gS6/4y5pvfQM/cNIJSmupX2kfkbbOLyJhR7aoCsdVOc1h+xtLsdQZRu0QUpXaI63ul5FyRslGJtAtGxjG4UBeyRIBnXgojV1mSIHLfxMGKzZA3+FKfjW7CTXukJ9B3F

  - id: holder-dies
    title: The owner dies
    points: 2
    needs: [hand-over]
    text: |
      The owner of the lock is killed, and never comes back. The lock expires after 3 s, and its owner renews it every second. For how many
      milliseconds does nobody use the vault?

      The check makes `contender-1` the owner, kills it, and asks the vault.
    predict:
      number:
        unit: ms
        min: 0
        max: 60000
        measure:
          steps:
            - &own {run: {node: vault, run: [/ddsctl, node, contender, take, contender-1], timeout: 40s}}
            - wait: 1500ms
            - inject: [kill, contender-1]
          settle: 7s
          command: {node: vault, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/metrics"], match: '(?m)^vault_gap_ms (\S+)$', number: {min: 0}}
        tolerance: {absolute: 1700}
    hints:
      - text: How old was the last renewal when the owner died? Between zero and one second.
      - text: The lock expires 3 seconds after the last renewal, and etcd looks for expired leases every half second.
        cost: 1
    explanation: sealed:xyG7sOX4CdIjuGP9CFf5GJPuRn46YFNbDqCtnQFLwtZ6ru0v8WTjqu6MwG6eX3eUwII03YXGK6W54MK1fOHK8hDLx+haUmyXHNDHq5BMnATo/wzchi3BkQC/iHZ093IcE4ENGXaAva3/2ThKlPWXbWc7UhUB78BqFDAyOdjHgNiG7Y5ixvO5T7p2qJeVwdOM/kA4nq1Eosa2CRBzu+DLC9UNbzb1bWSGucxOU5FXDtVXsRQ+ipwjiHbVy06RyxLs3H+3UF8eYEBEQbIn2wcTBS3TXhTkcVhrzMmMJiEb8zvKQPBxuPrG3vLsfL7vxmhVZ1ZErY16scuUEO3XR1aZWWT7012XLkI2Fzqpw+53Cx31FMbKUyFOi5uMquiLNiqKfZ7MTykaWpNrS4gaQf2Si0lhnNWGtMdIyOQxJFbq28FzqccelsyCSIDGNEtHb5N9s82V0myHzS+C1Zv49FjMY2dGmyLP30n8lAaB7rXKP6RpC+zL7QW+E89UsC0vULi3jrU3gLnUPZj7KrZan14d7rogvBc+BB92VEwwWu3fRxDiHNvuD/HAJWdFUrtgOC1Ey8k

  - id: two-owners
    title: Two owners
    points: 2
    needs: [holder-dies]
    text: |
      Make the vault accept two owners at the same time: first one owner uses it, then the next one, and then the first one again, because
      it still believes that it owns the lock. Do not kill anything. The check looks at the history that the vault has recorded, and must
      find a violation.
    do:
      checks:
        - text: the vault has accepted two owners at the same time
          history: {model: lock, verdict: fails, counts: {overlaps: {min: 1}}, command: &kept {node: vault, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/history"]}}
          within: 8s
    hints:
      - text: The owner has to stay alive without knowing how much time has passed. What happens to a process during a long garbage collection, when a laptop is closed, or when a virtual machine is migrated?
      - text: Run `ddsctl lab exec vault /ddsctl node contender take contender-1`, and then `ddsctl fault inject pause contender-1 --for 7s`. Wait until the fault is over.
        cost: 1
    explanation: sealed:MM4ize6yOC32e0GH+Pzo2ohAoQpd17/qH5VfHl2SL1YMWhEZ3q62NGvCU3cVJmqJnTydN4BbQ1fGW5/4l7OfywcR4JfnWkQoLTyMlePh52/llo6v01eDo/avG4/Tzxj/epe0DA3V1ANHHDli3S7WpooaQjIIXvvZg7FcLqa+zR5optBTefRMjmbgy9l2SOdDYVPV/F0N8x9skqqbyNnF0g0NX1nTCxFnFF24TMDZCWyCY5C9Az5/rC6IwVNtERXlO7ixVyaE3sMYudP6wk/QcVNnsWxCnW3+F4ei6XYFW7k/4wfdiB75EooKw6uzF6lIyToOhCVERs9j8MSX1HbjySTz7wVhBVSi92mBb3z+feX9s6bsGb4ugO4FN/1gHu82VNJ+qMbr2D+W/tzJx0CZrepFSeApDphF4bems5iCWi6UJK9XkCvYXPMxFq3ppaHGGKrgCBtq29PJpbaHZI8PSFwCHHBKMl5y+vCTjZ4MpRfhFrbUGI63Vp3sxB5mxlD0rc7grXI9pdpPpA

  - id: look-at-the-clock
    title: Would checking the clock have helped?
    needs: [two-owners]
    text: |
      Right before each use, the owner compares its clock with the time of its last renewal. It uses the vault only if the lock cannot have
      expired yet. Can there still be two owners?
    predict:
      choices:
        - {key: a, text: "no: the comparison comes right before the use"}
        - {key: b, text: "no, if all clocks are synchronized"}
        - {key: c, text: "yes: the owner may be paused between the comparison and the use, and its request may also be delayed on the network"}
        - {key: d, text: "yes, but only if etcd is restarted"}
      answer: sealed:X44M4ByEBEYvk5rtD9O2xKSQ9GzCzaMzwTSotw
    hints:
      - text: Is there an instant between the comparison and the arrival of the request at the vault?
    explanation: sealed:MWnGxSjFizy4W49lc7O0OPbevjZwujFp5PAduQOA8XHwbvC5xcYFATmmix7QsxmtktPfmqYEHDLq2Bn0a7Tlf9QSA6v4bVIDrhTQtXQB/xPjl/sIWZ+IP2ddSFYJf479ZSTIazqbXFQ9x7RH6wuyaV8Ou7A5yCSRbrhpyn+8Q+j72OR5XOdIhgdCNs+AxRo+i+8woHoETvvZruBKSIvDJ+qy3zyymQiBArGLF/nMuEalwslEujNG7WZaE7RYY907Ak5u+PqwSqe8wCBMjTe+WJEinveCw1G/IOefXfIc9eW16Bv9DTDGLDvdLWUg/p38SZJY1AXwyV5SxoMOjiMczD7ORsPZDuiM7QkF4O+Y6BL/Nf/QS7kibixSQ3rUXlxdl+7WH3zAjXZkhPZTEJ5mKXRQSTvcCRulAx2PWQc4NwLv/6Mo0P4lSn8e2vzRm0v9Mz8JMdl+N/2DTcG3yWIw4+PmpHTz/SpiI/PGUX8F+DYW9k6/kh1bmHnkXZvHIX+fDEl+4rzhW5ztiUCdKBzgoRtWGRUSQcpE7vIskbHtn1AJ

  - id: fence-it
    title: Keep old owners out
    points: 3
    needs: [two-owners]
    text: |
      Each owner sends a token with its requests: the etcd revision in which it got the lock. Every later owner has a larger one. Make a
      copy of the lab (`ddsctl lab init etcd-locks ./my-etcd-locks`) and make the vault check these tokens; `ddsctl node vault --help` lists its
      options. Apply your change with `ddsctl lab apply ./my-etcd-locks`.

      The check pauses the owner for several seconds, and looks at what the vault did.
    edit:
      files: [compose.yaml]
      all: true
      checks:
        - text: the vault accepted only one owner at a time
          steps:
            - *own
            - run: {node: vault, run: [/ddsctl, node, fetch, --method, POST, "http://127.0.0.1:8080/reset"]}
            - wait: 1s
            - inject: [pause, contender-1]
            - wait: 8s
            - heal: true
            - wait: 3s
          history: {model: lock, counts: {holders: {min: 2}}, command: *kept}
        - text: it rejected the owner that was too late
          command: {node: vault, run: [/ddsctl, node, fetch, "http://127.0.0.1:8080/metrics"], match: '(?m)^vault_refused (\S+)$', number: {min: 1}}
    hints:
      - text: The vault has to compare each token with the largest one that it has seen.
      - text: "Use `command: [node, vault, --fencing]`."
        cost: 1
    explanation: sealed:W029eCxRbcqVRJiuBI9MuovyQA0+O0n14SJH3HD/IVNhz0XXOGErzGyjHfHzVS0bYoKBJr2NhCNML1Sz4BGDbdvtiUPdvmNenbGsL1xdx7xSHkf8AYuX1MXgLx34Bm2aMmFNkE3V7aaTMe1ErBTmyID5SvFSdTxvXnbH2dSvuJPY6chrK3hzb02bk2hJCDCsHwLtOIBmaJ6knP8MALTLj9w1Onlp1Y0ErXaBKicBg6HxmIrGIQikmW6ZAFmYOE6vwyaZPoySLE4ysbFPsKjd1uqpus/0tjVuZnyyYmQdP+4TimECe7sy7yy+uR2h9SIRvnoJnIPoJ6aQUfcr06NH7U46a+iczE9ualG0BJbMo+m1uXbw52N9Ejdzcsy/whj+SHkZa9Xd6dhirMz5HsyXxQNLdY2GfF70TMF2mWAGJEUfvGxgtA0LTtOfdGmSzV4XyhWwHUWnFLCysP5Ay/LGZVNtLX1eZ12fEogBjasKnbqxY7XWc/KbgXUtSd9uJDZgjBTtFwVdv/F73UqLjUCQtJigrzsUqsAzuBe1ybtK3j6dhxpRj+5pf5vxW60COcB6y2Mus5HRBmqfTlTSF8A/x3IF056BH7rthnfOpWpBpApoo85F4GmWIP93htf/3BjCTInUkDk6LgCMNsSdoo+s6LPd/HAHLEXkpFjXFnmwUfMkF2rbezIvZxHRWyFAeHrov9QSj4ddTcmNn6vVzpyIKrdQq+8U7R4P4ysmwykE7dj1u3FzRNJIPnVRxsQy1sIJnuVOh1e2jYMnWcPaWm1bmf/534iOL9HnOUr0pXlSJrp9ybd165VZ

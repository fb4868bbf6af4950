version: 1
title: Configuration with a sidecar
chapter: 2
pattern: sidecar
summary: A sidecar copies configuration changes from etcd to the file that a service reads. You measure how long that takes, and kill each part in turn.
cluster: In a cluster, process 1 belongs to the Pod, so the sidecar survives the application; answer the exercises as for Docker.

services:
  etcd: {kind: etcd, role: configuration store}
  app:
    kind: web
    role: application
    ready:
      # Ready only when it has a configuration.
      - http: {port: 8080, path: /config, body: "color"}
        within: 30s
  config-manager: {kind: config-manager, role: sidecar}

links:
  - {from: host, to: app, port: 8080, label: your browser}
  - {from: client, to: app, port: 8080, label: visitors}
  - {from: config-manager, to: etcd, port: 2379, label: configuration changes}
  - {from: client, to: etcd, port: 2379, label: configuration of other services}

workloads:
  - name: visitors
    target: http://app:8080/config
    arrival: {process: poisson, rate: 100}
    connections: 16
    timeout: 2s
  # Other services change their configuration from time to time, too.
  - name: others
    target: etcd://etcd:2379
    arrival: {process: constant, rate: 5}
    connections: 2
    timeout: 2s
    keys: {count: 20, prefix: "other/config-"}
    mix: [{operation: write}]

urls:
  - {service: app, port: 8080, scheme: http, path: /config, label: the application's current configuration}

try:
  - run: 'ddsctl lab exec etcd /ddsctl node etcdctl put app/config "color: red"'
    about: change the configuration in etcd
  - run: curl http://127.0.0.1:20210/config
    about: then see the new value in the application
  - run: ddsctl lab show config-sidecar
    about: "the guide: what to predict, do and watch, and why it happens"

exercises:
  - id: change-it
    title: Change the configuration
    text: |
      The application reports that its color is blue. Change it to green permanently, in both places: in the application's response and in the store that holds
      the configuration.
    do:
      all: true
      checks:
        - text: the application returns the new color
          command: {node: etcd, run: [/ddsctl, node, fetch, "http://app:8080/config"], match: 'color:\s*green'}
          within: 10s
        - text: etcd has the new color
          command: {node: etcd, run: [/ddsctl, node, etcdctl, get, app/config], match: 'color:\s*green'}
    hints:
      - text: The key is `app/config`. The container `etcd` has a command that sets it.
      - text: '`ddsctl lab exec etcd /ddsctl node etcdctl put app/config "color: green"`'
        cost: 1
    explanation: sealed:r4m/P0T4m5KBRDow5I0ohr0biFZ8KJE8HIbFEqYbL11BrFBD46WOcaqPZyGK/0TkAbrAos7cRuZgC1Iuv+CJgX3Pz4qrlRm3yei4Ickip11jyh8hxiKX0yGwpMmcJP5HGCNKXUMf5dBCLzc3G9jgin4LQ27w92pOfVNxs+CrOojPmz+NVb++c8x/YWYRy6C59FxCqefckkz1wmUZ35B1X1Wlu8Oj6NOMgG6PRotbKONxNcRvws5QCmSz+EPQrnHppw5JeD6FrEokDZe+F3/9EEi7IjPSJ8oZzQV3ZwJtqmhfP753WjVGdnVg7OrdeCn5ogFLMRiAURtz1ayxm1m9fniKnxY

  - id: how-fast
    title: How fast a change arrives
    points: 2
    text: |
      A key changes in etcd. The sidecar sees the change, writes the file and signals the application, which reads the file again. How many milliseconds pass
      from the write to etcd until the application responds with the new value? The check changes the key and polls the application's page until the new value
      appears.
    predict:
      number:
        unit: ms
        min: 0
        max: 60000
        measure:
          settle: 1s
          command:
            node: etcd
            run: [/ddsctl, node, config-manager, lag, --page, "http://app:8080/config"]
            timeout: 20s
            match: '(\d+) ms'
            number: {min: 0}
        tolerance: {absolute: 400}
    hints:
      - text: Does the sidecar poll etcd, or does etcd notify the sidecar?
      - text: "`ddsctl lab exec etcd /ddsctl node config-manager lag --page http://app:8080/config` measures it."
        cost: 1
    explanation: sealed:PYe7s4FR6zYcRvLimZj+nGS8p1RSiClMSfeFyV9TgCwrnUagVDRapUT27JwFoR/HXdu++uQWkc3LANiuHgPdccEwUVH05/87Yjm1Glbz5mz6ghrsYaKx/tQOt+7hwzhRlE4YV0KslIY/h/tUWb25+CuFqnOhJZWVmYJsFLwKQ+4jLhH5LtSr8fleSfrHpqRVQdKuOSnACS2SztL9XSI96uLqLC48McGmaP5FzkhD30WPSYrX2aYzOIHT7Gp8lDmIOXjqXaNiHl/M8n8RmXj3X/LZNdv9KNPJLJ/uaUd4Sze5jDDxQRfW4r3dJkiyVbomVIPcM3QgfzNbHQr+ddhxG6Qm6C5hRF6A0pSw93Q5Ku17YL2HKxsKLQm/xI7QM97FY4q+t1v6O4NWDdBg0X93kcxxYFblsl+K8z4ctflMvMTcThoTVB2Zkev3qa51PaAK8OSc+nF0igQWkE5ppvFwolTw5TZjdIn8yrJQjdmfmraowRsgO+ZTcB9Ox1iRhxNzOKoX0/24ZLe0bF1JSlsgh/kFQQ1pUIWWWzB7Kpi3wIlDnC8ERUdpbkisUXg

  - id: store-dies
    title: The store dies
    points: 2
    text: |
      etcd is killed and stays down. What percentage of the visitors' requests to the application fails after that?
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            - inject: [kill, etcd]
          settle: 3s
          window: 10s
          value: errors{workload=visitors}
          scale: 100
        tolerance: {absolute: 4}
    hints:
      - text: What does the application need to answer a request, and where does it find it?
      - text: "Try it: `ddsctl fault inject kill etcd --for 20s` and `ddsctl traffic show`"
        cost: 1
    explanation: sealed:qeTy8MDAd8ONlS9SwGJ5V77AY1WtS3L5qAJ5L2DQ0CId3V2VJYsynA31YAjO4j/cOljce0IFbnEOocnk4W5wbW70Omo/KDC7FtqOL8XzdyjcDoA5FZaItk6YbFJXQuUxSxa1yn3OYVFh6nGaoxdZY9ga/NOOw83ZAvoJ78P6p9n9mQjE7hMrVHKPN3h+MNk+7RQoQQRpow7BSIxAWM5qbtoCJ7tTfs6FHw3UHW9giX06CGtdYjk8np5VJIAsGSHRB+UddEU6NwWI7XC0s7SAfM8IU2x3Fp7/QmjsaQEUcRWP+1h4X7ZTgfAJ0hEv4l4tRQ3oYLtcElV26vHfGLpPeNacD1Gk21a7TJjmV9bK+Mikb+YdMMxqBng0GVh3r+7BxsQHZLp+OoXadQqx2F7g4reT1BTVxFPDSRsuNHc5uaSgdQG95xrS3/AQeHgLaYM4/YVgPblwhzeqSjmrlsuxFwkvQGpsMVOCSxdnit6+Ovq2JoP5b5up09GMdjXCGA6wq0nQ02hj884fk+pB8dFWxhZ0k7mG540Zfw

  - id: app-dies
    title: The application's process dies
    text: |
      The application's first process is killed. What happens to the sidecar, which runs in its own container?
    predict:
      choices:
        - {key: a, text: "it keeps running, and signals the application once that is back"}
        - {key: b, text: it is killed too}
        - {key: c, text: "it keeps running, and restarts the application"}
        - {key: d, text: "it notices that there is no process to signal, and exits"}
      answer: sealed:A5WI3ESTxt0e217fg560GUs3uGTLOAjqWNy6Cg
    hints:
      - text: Which PID namespace did that process 1 belong to?
      - text: "Try it: `ddsctl fault inject kill app --for 5s`, then `ddsctl lab status`. Afterwards, `ddsctl lab up config-sidecar` restarts whatever did not come back by itself."
        cost: 1
    explanation: sealed:1p2IcknfUsP1QwiX0Qlw0LeapTZg4PrtfJEcAiYNqfR2KNFsH2bU17g8oKJpCoUDA9UDs3qv8ClhZhsq/6TT+LGg5JvEYtHyen+WF8xqZVqd71+RFqaKoK5I4RsWEPo6joi/o0GTgPftP+MBGGPYKok3QswKDjxAEhUEwHWTLkc69AB9f8d2HonlF6svFTqKwgFTnCl5BIXwutjbCi+huwpYthbQ5oRNx/M9GOm3oEP1suw9bhGdnFp0yQBGfylFUm6F0Pj7e3fw3B7YbAmkCI9t9UriYqngKE/9i7ZVQdjcazniFBa59pf/2yyoImov3WKZAIOMiU97PCNUU6+21wPtbTAB2wfX72T7SNuC/uOGtj+q0ylvaIK6HMZ7vOFFs8s4WJLRA85lclU

  - id: without-signals
    title: Without shared processes
    points: 3
    needs: [app-dies]
    text: |
      You can also tell the application to reload over HTTP, with a POST to `/reload`. Make a copy of the lab (`ddsctl lab init config-sidecar ./my-config-sidecar`) and
      change `compose.yaml` so that the sidecar shares only the file with the application and survives the application's death. Run the copy in the lab's place
      (`ddsctl lab up ./my-config-sidecar`).
    edit:
      files: [compose.yaml]
      all: true
      checks:
        - text: the PID namespace is not shared
          file: {path: compose.yaml, match: '^\s*pid:', absent: true}
        - text: a change still arrives within a few seconds
          command:
            node: etcd
            run: [/ddsctl, node, config-manager, lag, --page, "http://app:8080/config"]
            timeout: 20s
            match: '(\d+) ms'
            number: {max: 4000}
        - text: the sidecar survives the application's death
          steps:
            - inject: [kill, app]
            - wait: 2s
          command: {node: config-manager, run: [/ddsctl, version]}
    hints:
      - text: "`ddsctl node config-manager` has the flag `--reload URL` as an alternative to `--signal`."
      - text: 'In the command, replace `--signal, HUP` with `--reload, "http://app:8080/reload"`, and remove `pid: service:app`.'
        cost: 1
    explanation: sealed:UD+FjD8RYuWS3MKVeYu1qzNX6wenmBHCx+cU1jukgxLFc+enkEnFgRNRFMTUfc1FGdiKCtuSUkh55KSdmate16/MGCja/eDke3ipsiiM+8sLh51FHolldvgy3OQYlGl8sTWqmJX9HDb60Uo256FVdxj1fqgc8sh6nMEZOMdoVFrwf78lDIP4SNrraAbgQfady6QtC7xt/5nt7BYoiyLEZTOQYkZLjChgRm3ieNMhyXSprvyRxJvS1imkkB5PsH3yJRsRLyy89QIPBlDRwaratokhT49rR9V7s+xk8ecDsbRUhHdUo8JGLBT9ftLtj+IXhqINQKqn35aD3ajLuofXzOgziDOfRJYXwF5QjvIH4RAQ4wi1y8GfO2PHsitRVK7fvUUb8RjCaMwrUtOimUDL9PyC6mh+1GeIy2jWq0Yb3v52sfUJEOhRUAwpnaLaL7kuzdrq8Ujt4C4Gog

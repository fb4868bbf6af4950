starter: exporter answered GET /metrics with 501 .*not written yet.*the contract asks for 200
wrong:
  - stage: values
    mistake: it caches the reply of Redis
    replace:
      - {old: 'import re', new: "import functools\nimport re"}
      - {old: 'def redis(', new: "@functools.cache\ndef redis("}
    says: right after a write, the page has no redis_db_keys.*, but Redis reports \d+
  - stage: stale
    mistake: it updates gauges that live from one scrape to the next
    replace:
      - {old: 'def metrics(', new: "keys = {}\n\n\ndef metrics("}
      - {old: '    keys = {f', new: "    global keys\n    keys |= {f"}
    says: after db\d+ was flushed, the page has redis_db_keys.* \d+, but Redis has no such keys
  - stage: restart
    mistake: it counts what has happened since its own first scrape
    replace:
      - {old: 'def metrics(', new: "first = {}\n\n\ndef metrics("}
      - {old: 'count = int(fields[name])', new: 'count = int(fields[name]) - first.setdefault(name, int(fields[name]))'}
    says: after the exporter restarted, the page has redis_keyspace_hits_total 0, but Redis reports \d+
  - stage: frozen
    mistake: it waits for Redis without a timeout
    replace:
      - {old: ', TIMEOUT)', new: ')'}
    says: while Redis is frozen, the scrape fails \(no response within 2 s\)
  - stage: every-call
    mistake: all scrapes build their page in one list
    replace:
      - {old: 'def metrics() -> tuple[int, str]:', new: "lines = []\n\n\ndef metrics():\n    lines.clear()"}
      - old: 'return 200, page + metric("redis_db_keys", "gauge", keys)'
        new: |-
          lines.append(page + metric("redis_db_keys", "gauge", keys))
              return 200, "".join(lines)
    says: already has a TYPE line|the page is empty
  - stage: every-call
    mistake: it expects the reply in one piece
    replace:
      - {old: 'head = reply.readline()', new: 'head, _, text = connection.recv(65536).partition(b"\r\n")'}
      - {old: 'text = reply.read(size + 2)', new: ''}
    says: connection closed without a response|although Redis is healthy
  - stage: at-once
    mistake: it looks up the address of Redis only once
    replace:
      - {old: 'import re', new: "import functools\nimport re"}
      - {old: 'TIMEOUT = 1', new: "socket.getaddrinfo = functools.cache(socket.getaddrinfo)\nTIMEOUT = 1"}
    says: redis_up 0, although Redis is healthy
  - stage: every-call
    mistake: it takes a reply that breaks off for a whole one
    replace:
      - {old: 'if len(text) < size + 2:', new: 'if not text:'}
    says: but during that scrape Redis had|closed without a response

calls:
  - {url: "http://splitter:8080/visits", timeout: 4s, attempts: 3, backoff: 200ms}

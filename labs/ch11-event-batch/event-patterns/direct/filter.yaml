calls:
  - {url: "http://splitter:8080/visits", timeout: 4s}

calls:
  - {url: "http://filter:8080/visits", timeout: 4s}

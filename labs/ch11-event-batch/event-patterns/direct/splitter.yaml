calls:
  - {url: "http://merger:8080/visits", timeout: 4s}

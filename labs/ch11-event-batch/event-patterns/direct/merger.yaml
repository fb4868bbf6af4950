calls:
  - {url: "http://sharder:8080/visits", timeout: 4s}

# The page reloads itself, so users need not do it: after a random time of up to 10 seconds, and then of up to 20 seconds.
calls:
  - {url: "http://web:8080/", timeout: 2s, attempts: 3, backoff: 10s}

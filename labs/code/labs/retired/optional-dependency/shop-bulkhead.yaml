# Ten workers create the pages. Each of them works on one page at a time, until the page is complete. Fifty more requests can wait.
work: 5ms
workers: 10
blocking: true
queue: 50
calls:
  - {url: "http://catalogue:8080/", timeout: 1s}
  # Without a response in time, the page has no recommendations. If four pages are already waiting for them, further pages do not ask.
  - {url: "http://recommendations:8080/", timeout: 2s, optional: true, limit: 4}

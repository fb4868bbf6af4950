calls:
  - {url: "http://stock:8080/", attempts: 3, budget: 0.1, timeout: 680ms}
# Calls carry the trace ID of their request, so that the dashboard can draw all calls of one request.
tracing: {ratio: 0}

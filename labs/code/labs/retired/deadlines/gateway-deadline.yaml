calls:
  - {url: "http://orders:8080/", timeout: 2s, deadline: true}
# Calls carry the trace ID of their request, so that the dashboard can draw all calls of one request.
tracing: {ratio: 0}

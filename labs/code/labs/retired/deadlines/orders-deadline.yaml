# The database learns how long the gateway still waits, which is less than this timeout.
calls:
  - {url: "http://database:8080/", timeout: 10s, deadline: true}
# Calls carry the trace ID of their request, so that the dashboard can draw all calls of one request.
tracing: {ratio: 0}

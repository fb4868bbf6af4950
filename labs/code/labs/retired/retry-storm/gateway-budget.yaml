# The gateway waits until the shop has used all its attempts, and then tries again.
calls:
  - {url: "http://shop:8080/", attempts: 3, budget: 0.1, timeout: 2100ms}
# Calls carry the trace ID of their request, so that the dashboard can draw all calls of one request.
tracing: {ratio: 0}

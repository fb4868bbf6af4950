groups:
  - name: alerts
    rules:
      # More than 10 % of the responses of a service in the last 5 seconds were errors, for 20 seconds in a row.
      - alert: ServiceErrors
        expr: |
          sum by (service) (rate(haproxy_backend_http_responses_total{code="5xx"}[5s]))
            / sum by (service) (rate(haproxy_backend_http_responses_total[5s])) > 0.1
        for: 20s

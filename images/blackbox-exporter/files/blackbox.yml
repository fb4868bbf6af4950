# Default configuration. Each module is a way to test a target.
modules:
  http:
    prober: http
    timeout: 1s
    http: {preferred_ip_protocol: ip4}
  tcp:
    prober: tcp
    timeout: 1s
    tcp: {preferred_ip_protocol: ip4}

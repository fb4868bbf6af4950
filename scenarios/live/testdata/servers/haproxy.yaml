services:
  server:
    image: ddsctl/haproxy
    configs: [{source: proxy, target: /etc/haproxy/haproxy.cfg}]
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/server/8404"], interval: 1s, retries: 90}
configs:
  proxy:
    content: |
      defaults
        mode http
        timeout connect 2s
        timeout client 5m
        timeout server 5m
      frontend stats
        bind :8404
        http-request use-service prometheus-exporter if { path /metrics }
        stats enable
        stats uri /stats
      frontend main
        bind :8080
        http-request return status 200 content-type text/plain string page

services:
  server:
    image: ddsctl/nginx
    configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/server/8080"], interval: 1s, retries: 90}
configs:
  site:
    content: "server { listen 8080; access_log /tmp/access.log; keepalive_requests 100000; return 200 page; }"

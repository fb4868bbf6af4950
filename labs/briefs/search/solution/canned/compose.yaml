services:
  front:
    image: ddsctl/nginx
    deploy: {replicas: 2}
    configs: [{source: front, target: /etc/nginx/conf.d/default.conf}]

configs:
  front:
    content: |
      server { listen 8080; return 200 '{"value": [], "proof": "0123456789abcdef"}'; }

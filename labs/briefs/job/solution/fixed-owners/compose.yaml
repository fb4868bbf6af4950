services:
  front:
    image: ddsctl/nginx
    deploy: {replicas: 2}
    configs: [{source: front, target: /etc/nginx/conf.d/default.conf}]
  odd: {image: ddsctl/runner}
  even: {image: ddsctl/runner}

configs:
  front: {file: ./nginx.conf}

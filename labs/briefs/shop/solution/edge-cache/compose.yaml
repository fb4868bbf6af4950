services:
  front:
    image: ddsctl/nginx
    deploy: {replicas: 2}
    configs: [{source: front, target: /etc/nginx/conf.d/default.conf}]
  shop:
    image: ddsctl/shop
    environment: {DATABASES: db}
    deploy: {replicas: 2}
  db:
    image: ddsctl/database
    environment: {PEERS: db}
    deploy: {replicas: 2}

configs:
  front: {file: ./nginx.conf}

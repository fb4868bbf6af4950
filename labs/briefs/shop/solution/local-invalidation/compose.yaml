services:
  front:
    image: ddsctl/varnish
    deploy: {replicas: 2}
    configs: [{source: vcl, target: /etc/varnish/default.vcl}]
  shop-a:
    image: ddsctl/shop
    environment: {DATABASES: "db-a,db-b"}
  shop-b:
    image: ddsctl/shop
    environment: {DATABASES: "db-b,db-a"}
  db-a:
    image: ddsctl/database
    environment: {PEERS: "db-a,db-b"}
  db-b:
    image: ddsctl/database
    environment: {PEERS: "db-a,db-b"}
configs:
  vcl: {file: ./default.vcl}

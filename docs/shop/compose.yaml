# A reader's own project: a shop that requests its catalogue for every page.
name: shop
services:
  web:
    image: ddsctl/nginx
    volumes: [./web.conf:/etc/nginx/conf.d/default.conf:ro]
    ports: ["127.0.0.1:8080:8080"]
    depends_on: [db]
  db:
    image: ddsctl/nginx
    volumes: [./db.conf:/etc/nginx/conf.d/default.conf:ro]
    expose: [8080]

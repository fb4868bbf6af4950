# The example project of docs/your-system.md. For every page, web makes one HTTP request to db, which stands in for a database.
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

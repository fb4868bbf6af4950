name: apps-pymysql
services:
  web:
    image: ddsctl/python
    init: true
    command: [python3, /app/app.py]
    environment: {PYTHONPATH: /app/vendor, PLAIN: "${PLAIN:-}"}
    volumes: ["./:/app:ro"]
    ports: ["127.0.0.1::8000"]
    depends_on:
      db: {condition: service_healthy}
  db:
    image: ddsctl/mariadb
    environment: {MARIADB_DATABASE: shop, MARIADB_USER: app, MARIADB_PASSWORD: secret}
    healthcheck: {test: [CMD, mariadb-admin, ping], start_period: 10m}

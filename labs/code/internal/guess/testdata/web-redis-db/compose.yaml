services:
  proxy:
    image: nginx:1.27-alpine
    ports: ["8080:80", "8443:443"]
    depends_on: [web]
  web:
    image: ghcr.io/example/shop-web:latest
    command: ["serve", "--cache", "redis:6379", "--name", "db"]
    expose: ["3000"]
    environment:
      DATABASE_URL: postgres://shop:secret@db/shop
      GREETING: web redis and worker say hello
    depends_on:
      db: {condition: service_healthy}
  worker:
    image: ghcr.io/example/shop-worker
    environment: {QUEUE_HOST: redis}
    deploy: {replicas: 2}
  redis:
    image: redis:7
    ports: ["6379:6379"]
  db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD: secret}
    healthcheck: {test: [CMD, pg_isready]}

name: skipped-write
services:
  db: {build: ./postgres} # a copy of testdata/apps/postgres
  redis: {image: ddsctl/redis}
  webhook: # the test installs express, ioredis and pg
    image: ddsctl/javascript
    command: [node, /app/app.js]
    volumes: [".:/app:ro"]
    depends_on: {db: {condition: service_healthy}}

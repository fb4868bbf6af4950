services:
  server:
    image: ddsctl/redis
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/server/6379"], interval: 1s, retries: 90}

services:
  server:
    image: ddsctl/memcached
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/server/11211"], interval: 1s, retries: 90}

services:
  server:
    image: ddsctl/mariadb
    environment: {MARIADB_DATABASE: shop, MARIADB_USER: shop, MARIADB_PASSWORD: secret}
    healthcheck: {test: [CMD, bash, -c, "</dev/tcp/server/3306"], interval: 1s, retries: 90}

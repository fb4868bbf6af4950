name: NAME
x-service: &service
  init: true
  user: root
  stop_grace_period: 1s
services:
  web:
    <<: *service
    image: ddsctl/python
    command: [python3, -u, /app/web.py]
    volumes: ["./app:/app:ro"]
    extra_hosts: ["mail.test:host-gateway"]
    environment: {MAIL_URL: "${MAIL_URL}", DB_PASSWORD: "${DB_PASSWORD}"}
    depends_on: [db]
  db:
    <<: *service
    build: image
    image: NAME-db:dev
    command: [python3, -u, /app/db.py]
    volumes:
      - ./app:/app:ro
      - ./mounted:/data/mounted
      - named:/data/named
      - fixed:/data/fixed
      - /data/anonymous
volumes:
  named: {}
  fixed: {name: NAME-fixed}

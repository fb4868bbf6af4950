name: ${PROJECT:-python-shop}
x-app: &app
  image: ddsctl/python
  init: true
  stop_signal: SIGTERM
  working_dir: /app
  volumes: [".:/app:ro"]
  environment:
    PYTHONPATH: /app/vendor:/app # the test installs requirements.txt into vendor
    PYTHONPYCACHEPREFIX: /tmp/bytecode # so that a restart does not compile the libraries again
    PYTHONDONTWRITEBYTECODE: ""
    DATABASE_URL: postgresql+psycopg2://postgres:secret@db/postgres
    REDIS_URL: redis://redis:6379/0
    BUGS: ${BUGS:-}
x-stores: &stores
  db: {condition: service_healthy}
  redis: {condition: service_started}
services:
  web:
    <<: *app
    command: [python3, -m, gunicorn, -b, "0.0.0.0:8000", --threads, "8", "shop:app"]
    restart: unless-stopped
    depends_on: *stores
  worker:
    <<: *app
    command: [python3, worker.py]
    restart: unless-stopped
    depends_on: *stores
  partner: {<<: *app, command: [python3, partner.py]}
  db: {build: ./postgres} # a copy of testdata/apps/postgres
  redis: {image: ddsctl/redis, command: [--appendonly, "yes"]}

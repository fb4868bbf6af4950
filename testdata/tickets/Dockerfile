FROM debian:trixie-slim
RUN apt-get update \
 && apt-get install -y --no-install-recommends postgresql \
      python3-flask python3-psycopg2 python3-redis python3-requests python3-waitress \
 && rm -rf /var/lib/apt/lists/* \
 && echo "host all all samenet trust" >> /etc/postgresql/17/main/pg_hba.conf \
 && install -d -o postgres /books
USER postgres
WORKDIR /app
ENV PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1

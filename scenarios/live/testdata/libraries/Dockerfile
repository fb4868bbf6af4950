FROM debian:trixie-slim
RUN apt-get update \
 && apt-get install -y --no-install-recommends nats-server nodejs openssl python3 rabbitmq-server \
 && rm -rf /var/lib/apt/lists/*
RUN openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500 -subj /CN=web \
      -addext subjectAltName=DNS:web -keyout /etc/web.key -out /etc/web.pem \
 && echo 'loopback_users = none' > /etc/rabbitmq/rabbitmq.conf
ENV PYTHONPATH=/libraries/python PYTHONUNBUFFERED=1 NODE_PATH=/libraries/node_modules
STOPSIGNAL SIGKILL

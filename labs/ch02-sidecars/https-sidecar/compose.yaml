# nginx adds TLS in front of a service that speaks plain HTTP on the loopback interface only. The two containers share a network namespace,
# as the containers of a pod do, so nginx can reach that interface. Start the lab with `ddsctl lab up https-sidecar`, or with `docker compose
# up` once the images are built.
name: https-sidecar

services:
  # The lab's certificate authority. It issues one certificate when it starts, and more on request.
  certs:
    image: ddsctl/node
    command: [node, certs, issue, --host, legacy, --host, localhost, --keep]
    # Runs in nginx's group, so that nginx can read the server's key and no other process can.
    user: "65534:33"
    networks: [lab]
    volumes: [tls:/data]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 64m
    pids_limit: 50

  # A legacy service that nobody dares to change. It listens on the loopback interface only.
  legacy:
    image: ddsctl/node
    command: [node, web, --listen, "127.0.0.1:8080", --name, legacy, --latency, 2ms]
    networks: [lab]
    # nginx listens on this port. It is published here because the port belongs to the network namespace, which this service owns.
    ports: ["127.0.0.1:20200:8443"]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 96m
    pids_limit: 50

  nginx:
    image: ddsctl/nginx
    # Waits for the first certificate. A health check of certs would also fail while the certificate is expired.
    entrypoint: [sh, -c, "until [ -f /tls/server.pem ] && [ -f /tls/server-key.pem ]; do sleep 0.1; done; exec sh /usr/local/bin/start.sh"]
    network_mode: service:legacy
    configs:
      - source: nginx
        target: /etc/nginx/conf.d/default.conf
    volumes: [tls:/tls:ro]
    tmpfs: [/tmp, /run]
    depends_on: [certs, legacy]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 64m
    pids_limit: 20

configs:
  nginx:
    file: ./nginx.conf

volumes:
  tls: {}

networks:
  lab: {}

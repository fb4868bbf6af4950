# Orders for thumbnails, a queue, and workers with ffmpeg. Start it with `ddsctl lab up video-thumbnailer`, or with `docker compose up`
# after `ddsctl image build` has built the images.
name: video-thumbnailer

x-hardened: &hardened
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pids_limit: 100
  mem_limit: 96m

services:
  # Copies ddsctl into a volume for the audit, and exits. The ffmpeg image does not contain it.
  program:
    <<: *hardened
    image: ddsctl/node
    command: [node, install, /data]
    volumes: [program:/data]

  # Generates the videos and exits.
  studio:
    <<: *hardened
    image: ddsctl/ffmpeg
    entrypoint: [sh, /etc/lab/films.sh]
    configs: [{source: films, target: /etc/lab/films.sh}]
    volumes: [work:/work]
    tmpfs: [/tmp]
    mem_limit: 256m

  # Accepts orders and stores them as files. It does not know what happens to them.
  source:
    <<: *hardened
    image: ddsctl/node
    command: [node, workqueue, source, /data]
    ports: ["127.0.0.1:21010:8080"]
    volumes: [orders:/data]

  # The manager. It knows nothing about videos.
  queue:
    <<: *hardened
    image: ddsctl/node
    command: [node, workqueue, manager, --lease, 6s, --attempts, "3"]
    ports: ["127.0.0.1:21011:8080"]
    # On disk, so that the manager still knows every item after a restart.
    volumes: [journal:/data]

  # Asks for items, and runs the script for each one.
  worker:
    <<: *hardened
    image: ddsctl/ffmpeg
    init: true
    entrypoint: [python3, /app/worker.py]
    command: []
    environment: {JOB_TIMEOUT: "60"} # seconds
    configs:
      - {source: worker, target: /app/worker.py}
      - {source: check, target: /app/check.py}
      - {source: thumbnail, target: /etc/lab/thumbnail.sh}
    volumes: ["program:/program:ro", "work:/work"]
    tmpfs: [/tmp]
    depends_on:
      program: {condition: service_completed_successfully}
      studio: {condition: service_completed_successfully}
    deploy: {replicas: 3}
    mem_limit: 256m

configs:
  films: {file: ./films.sh}
  worker: {file: ./worker.py}
  check: {file: ./check.py}
  thumbnail: {file: ./thumbnail.sh}

volumes:
  program: {}
  work: {}
  orders: {}
  journal: {}

networks:
  lab: {}

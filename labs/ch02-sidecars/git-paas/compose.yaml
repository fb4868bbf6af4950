# A small platform as a service. Git serves a repository, a sidecar copies its main branch to the web server's volume, and the web
# server runs what it finds there. Start it with `ddsctl lab up git-paas`, or with `docker compose up` once the image is built
# (`ddsctl image build`).
name: git-paas

x-git: &git
  image: ddsctl/git
  networks: [lab]
  tmpfs: [/tmp]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 100

services:
  git:
    <<: *git
    environment: {REPOSITORIES: site}
    ports: ["127.0.0.1:20220:8080"]
    volumes: [repositories:/git]

  # The runtime: for each request, lighttpd runs the program `app` of the current release. It only knows a folder, and nothing
  # about Git.
  web:
    <<: *git
    entrypoint: [lighttpd, -D, -f, /etc/lab/lighttpd.conf]
    ports: ["127.0.0.1:20221:8080"]
    volumes: ["site:/site:ro"]
    configs: [{source: lighttpd, target: /etc/lab/lighttpd.conf}]

  # The sidecar: it checks for new commits, puts each one in its own folder, and makes it the current release.
  git-sync:
    <<: *git
    entrypoint: [sh, /etc/lab/sync.sh]
    environment:
      REMOTE: http://git:8080/site.git
      # Seconds between two checks for new commits.
      PERIOD: "2"
      # The pages that must load without an error. If one of them fails, the commit is rolled back.
      CHECK: /
      # When to test those pages: `after` the commit has become the current release, or `before`.
      TEST: after
    volumes: [site:/site]
    configs: &scripts
      - {source: sync, target: /etc/lab/sync.sh}
      - {source: change, target: /etc/lab/change.sh}
      - {source: lag, target: /etc/lab/lag.sh}
      - {source: get, target: /etc/lab/get.pl}
      - {source: app, target: /etc/lab/app}

  # A developer who works on the site and has already pushed its first version. The clone is in /tmp/site.
  developer:
    <<: *git
    entrypoint: [sh, /etc/lab/change.sh, stay]
    environment: {REMOTE: http://git:8080/site.git}
    configs: *scripts

configs:
  lighttpd: {file: ./lighttpd.conf}
  sync: {file: ./sync.sh}
  change: {file: ./change.sh}
  lag: {file: ./lag.sh}
  get: {file: ./get.pl}
  app: {file: ./app}

volumes:
  repositories: {}
  # Releases are kept in memory only, because the repository has them all.
  site:
    driver_opts: {type: tmpfs, device: tmpfs, o: "size=32m,mode=0777"}

networks:
  lab: {}

# Without a sidecar, the site is part of the web server's deployment.
services:
  web:
    volumes: !reset []
    configs: [{source: app, target: /site/current/app}]
  git-sync:
    scale: 0

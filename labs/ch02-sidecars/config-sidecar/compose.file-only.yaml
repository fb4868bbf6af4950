# The sidecar keeps the file up to date, but sends no signal.
services:
  config-manager:
    command: [node, config-manager, --endpoints, "http://etcd:2379", --key, app/config, --initial, "color: blue", --file, /data/app.conf]

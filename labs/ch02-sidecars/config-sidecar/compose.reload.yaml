# The sidecar notifies the application over HTTP instead of with a signal, so it needs no shared PID namespace.
services:
  config-manager:
    command: [python3, /app/sidecar.py, --key, app/config, --initial, "color: blue", --file, /data/app.conf, --reload, "http://app:8080/reload"]
    pid: !reset null

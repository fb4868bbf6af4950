# The sidecar keeps the file up to date, but sends no signal.
services:
  config-manager:
    command: [python3, /app/sidecar.py, --key, app/config, --initial, "color: blue", --file, /data/app.conf]

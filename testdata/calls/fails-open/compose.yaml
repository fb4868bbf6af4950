name: fails-open
services:
  web: {image: ddsctl/python, command: [python3, /app/app.py, web], volumes: [".:/app:ro"]}
  store: {image: ddsctl/python, command: [python3, /app/app.py, store], volumes: [".:/app:ro"]}

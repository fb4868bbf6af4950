name: NAME
services:
  web:
    image: ddsctl/python
    user: "0"
    command: [python3, /app/web.py]
    volumes: ["./app:/app", "./data:/data"]
    networks: {back: {ipv4_address: 10.213.48.10}}
networks:
  back: {ipam: {config: [{subnet: 10.213.48.0/24}]}}

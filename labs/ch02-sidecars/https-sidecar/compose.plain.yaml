# Without a sidecar, the service must listen on the network itself, where everybody can read its traffic.
services:
  legacy:
    command: [node, web, --listen, ":8080", --name, legacy, --latency, 2ms]
  nginx:
    scale: 0

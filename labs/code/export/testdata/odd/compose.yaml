name: odd
services:
  end: {image: 'acme/"end"', depends_on: [graph]}
  graph: {image: 'nginx', scale: 2, ports: ["127.0.0.1::53/udp"]}

name: odd
services:
  UPPER_case:
    image: Some.Registry:5000/Team/9App@sha256:0123456789012345678901234567890123456789012345678901234567890123
  dns:
    image: coredns/coredns
    ports: ["5353:53/udp"]
  side:
    image: redis
    network_mode: service:dns

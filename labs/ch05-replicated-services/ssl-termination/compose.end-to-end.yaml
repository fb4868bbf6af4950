# Each replica shares its network namespace with an nginx server, so requests are encrypted until they get there. The cache is idle.
services:
  tls-1:
    networks: {lab: {aliases: [shop.test, replica-1]}}
    ports: !override ["127.0.0.1:20540:8443"]
    depends_on: !override {certs: {condition: service_healthy}}
  tls-2:
    networks: {lab: {aliases: [shop.test, replica-2]}}
    depends_on: !override {certs: {condition: service_healthy}}
  replica-1:
    network_mode: service:tls-1
    networks: !reset null
  replica-2:
    network_mode: service:tls-2
    networks: !reset null

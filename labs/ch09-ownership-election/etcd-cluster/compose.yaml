# Three members of etcd, which agree on a leader and on every write. Start it with `ddsctl lab up etcd-cluster`, or with `docker compose up`
# after `ddsctl image build` has built the images.
name: etcd-cluster

x-member: &member
  image: ddsctl/node
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 256m
  pids_limit: 50
  # For commands that you run inside a member: etcdctl may ask any of the three.
  environment: &environment
    ETCDCTL_ENDPOINTS: http://etcd-1:2379,http://etcd-2:2379,http://etcd-3:2379
  # The name of a stopped container does not resolve. With ndots:1 the engine's DNS reports that at once instead of asking the host's name
  # servers.
  dns_opt: ["ndots:1"]
  dns_search: ["."]
  healthcheck:
    test: [CMD, /ddsctl, node, etcd-client, --endpoints, "http://127.0.0.1:2379", endpoint, status]
    interval: 5s
    timeout: 10s
    retries: 12

services:
  etcd-1:
    <<: *member
    command: [node, etcd, --name, etcd-1, --initial-cluster, &members "etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380",
      --heartbeat-interval, "300", --election-timeout, "3000"]
    volumes: [etcd-1:/data]
    ports: ["127.0.0.1:20901:2379"]

  etcd-2:
    <<: *member
    command: [node, etcd, --name, etcd-2, --initial-cluster, *members,
      --heartbeat-interval, "300", --election-timeout, "3000"]
    volumes: [etcd-2:/data]
    ports: ["127.0.0.1:20902:2379"]

  etcd-3:
    <<: *member
    command: [node, etcd, --name, etcd-3, --initial-cluster, *members,
      --heartbeat-interval, "300", --election-timeout, "3000"]
    volumes: [etcd-3:/data]
    ports: ["127.0.0.1:20903:2379"]

  # etcd's own client, for your commands.
  admin:
    image: ddsctl/etcdctl
    networks: [lab]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 96m
    pids_limit: 40

volumes:
  etcd-1: {}
  etcd-2: {}
  etcd-3: {}

networks:
  lab: {}

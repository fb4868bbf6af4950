# A cluster of four. It has its own folder and token, so that it is not mistaken for the cluster of three.
services:
  etcd-1:
    command: [node, etcd, --name, etcd-1, --data-dir, /data/four,
      --initial-cluster, &members "etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380,etcd-4=http://etcd-4:2380",
      --initial-cluster-token, four, --heartbeat-interval, "300", --election-timeout, "3000"]
    environment: &environment
      ETCDCTL_ENDPOINTS: http://etcd-1:2379,http://etcd-2:2379,http://etcd-3:2379,http://etcd-4:2379
  etcd-2:
    command: [node, etcd, --name, etcd-2, --data-dir, /data/four, --initial-cluster, *members,
      --initial-cluster-token, four, --heartbeat-interval, "300", --election-timeout, "3000"]
    environment: *environment
  etcd-3:
    command: [node, etcd, --name, etcd-3, --data-dir, /data/four, --initial-cluster, *members,
      --initial-cluster-token, four, --heartbeat-interval, "300", --election-timeout, "3000"]
    environment: *environment
  etcd-4:
    image: ddsctl/node
    command: [node, etcd, --name, etcd-4, --data-dir, /data/four, --initial-cluster, *members,
      --initial-cluster-token, four, --heartbeat-interval, "300", --election-timeout, "3000"]
    environment: *environment
    networks: [lab]
    volumes: [etcd-4:/data]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 256m
    pids_limit: 50
    dns_opt: ["ndots:1"]
    dns_search: ["."]
    healthcheck:
      test: [CMD, /ddsctl, node, etcd-client, --endpoints, "http://127.0.0.1:2379", endpoint, status]
      interval: 5s
      timeout: 10s
      retries: 12

volumes:
  etcd-4: {}

# One server instead of a cluster. It has its own folder, because the cluster's data lists three members.
services:
  etcd-1:
    command: [node, etcd, --name, etcd-1, --data-dir, /data/single, --heartbeat-interval, "300", --election-timeout, "3000"]
  etcd-2: {scale: 0}
  etcd-3: {scale: 0}

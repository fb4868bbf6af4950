# A cluster of two. It has its own folder and token, so that it is not mistaken for the cluster of three.
services:
  etcd-1:
    command: [node, etcd, --name, etcd-1, --data-dir, /data/pair, --initial-cluster, &members "etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380",
      --initial-cluster-token, pair, --heartbeat-interval, "300", --election-timeout, "3000"]
  etcd-2:
    command: [node, etcd, --name, etcd-2, --data-dir, /data/pair, --initial-cluster, *members,
      --initial-cluster-token, pair, --heartbeat-interval, "300", --election-timeout, "3000"]
  etcd-3: {scale: 0}

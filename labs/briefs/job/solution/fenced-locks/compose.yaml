services:
  front:
    image: ddsctl/haproxy
    deploy: {replicas: 2}
    configs: [{source: front, target: /etc/haproxy/haproxy.cfg}]
  runner-a: &runner
    image: ddsctl/runner
    environment: {ETCD: "etcd-a,etcd-b,etcd-c", LEASE_SECONDS: 2, FENCING: "true"}
  runner-b: *runner
  etcd-a: &etcd
    image: ddsctl/etcd
    command: [--initial-cluster, "etcd-a=http://etcd-a:2380,etcd-b=http://etcd-b:2380,etcd-c=http://etcd-c:2380"]
  etcd-b: *etcd
  etcd-c: *etcd

configs:
  front: {file: ./haproxy.cfg}

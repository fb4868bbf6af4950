services:
  check:
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    tmpfs: [/tmp]
    image: ddsctl/shell
    entrypoint:
      - bash
      - -ec
      - |
        curl --version; dig -v; nc -h; jq --version
        redis-cli --version; etcdctl version; mariadb --version; kcat -V
        memccat --version; memcdump --version; memcstat --version
        python3 -c 'import confluent_kafka, etcd_client, peer, pymemcache, pymysql, redis'
    deploy: {mode: replicated-job}

# The environment `cloud`: a catalogue lists the available databases, and there are two of them. Each replicates the other's changes.
services:
  broker:
    environment:
      BROKER_ENVIRONMENT: cloud
      BROKER_CATALOGUE: http://catalogue:2379
    # The broker does not need this. It makes the lab always start with the preferred server.
    depends_on:
      register: {condition: service_completed_successfully}
      mysql-1: {condition: service_healthy}

  catalogue:
    image: ddsctl/node
    command: [node, etcd, --name, catalogue]
    networks: [lab]
    volumes: [catalogue:/data]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 192m
    pids_limit: 50
    healthcheck:
      test: [CMD, /ddsctl, node, etcd-client, endpoint, status]
      interval: 5s
      timeout: 10s
      retries: 8

  # Registers the databases in the catalogue, as a cloud does when someone orders a database.
  register:
    image: ddsctl/node
    command: [node, etcd-client, --endpoints, "http://catalogue:2379", put, services/mysql, "mysql-1:3306 mysql-2:3306"]
    networks: [lab]
    depends_on:
      catalogue: {condition: service_healthy}
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 64m
    pids_limit: 50

  mysql-1: &mysql
    image: ddsctl/mariadb
    command: [--max-connections=150, --log-bin=log, --binlog-format=ROW, --server-id=1, --gtid-domain-id=1, --auto-increment-increment=2, --auto-increment-offset=1,
      --skip-slave-start, --init-file=/etc/lab/follow.sql]
    environment: {MARIADB_DATABASE: shop, MARIADB_USER: app, MARIADB_PASSWORD: lab}
    networks: [lab]
    configs:
      - {source: shop, target: /etc/mysql/init.sql}
      - {source: follow-2, target: /etc/lab/follow.sql}
    volumes: [cloud-1:/var/lib/mysql]
    tmpfs: [/tmp, /run]
    dns_opt: ["ndots:1"]
    dns_search: ["."]
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 320m
    pids_limit: 250
    healthcheck:
      test: [CMD, mariadb-admin, --user=root, ping]
      interval: 5s
      timeout: 5s
      retries: 8

  mysql-2:
    <<: *mysql
    command: [--max-connections=150, --log-bin=log, --binlog-format=ROW, --server-id=2, --gtid-domain-id=2, --auto-increment-increment=2, --auto-increment-offset=2,
      --skip-slave-start, --init-file=/etc/lab/follow.sql]
    configs:
      - {source: shop, target: /etc/mysql/init.sql}
      - {source: follow-1, target: /etc/lab/follow.sql}
    volumes: [cloud-2:/var/lib/mysql]

configs:
  follow-1: {file: ./follow-1.sql}
  follow-2: {file: ./follow-2.sql}

volumes:
  catalogue: {}
  cloud-1: {}
  cloud-2: {}

x-hardened: &hardened
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: [/tmp, /run]

services:
  prepare:
    <<: *hardened
    image: ddsctl/syslog-ng
    user: "0:0" # root owns the volume, and can open its own files even without capabilities
    entrypoint: ["chmod", "1777", "/logs"]
    volumes: ["logs:/logs"]
    deploy: {mode: replicated-job}
  syslog:
    <<: *hardened
    image: ddsctl/syslog-ng
    configs: [{source: conf, target: /etc/syslog-ng/syslog-ng.conf}]
    volumes: ["logs:/logs"]
    depends_on: {prepare: {condition: service_completed_successfully}}
  plain:
    <<: *hardened
    image: ddsctl/syslog-ng
  check:
    <<: *hardened
    image: ddsctl/syslog-ng
    entrypoint: ["bash", "-c"]
    command:
      - until exec 3<>/dev/tcp/plain/5514; do sleep 0.1; done; exec 3>&-;
        until exec 3<>/dev/tcp/syslog/5514; do sleep 0.1; done; echo 'level=warn msg=hot' >&3; exec 3>&-;
        until grep '"level":"warn"' /logs/out.json; do sleep 0.1; done
    volumes: ["logs:/logs"]
    deploy: {mode: replicated-job}
    depends_on: {syslog: {condition: service_started}, plain: {condition: service_started}}
configs:
  conf:
    content: |
      @version: 4.8
      source s { network(ip(0.0.0.0) port(5514) transport("tcp") flags(no-parse)); };
      parser p { kv-parser(prefix("k.")); };
      destination out { file("/logs/out.json" template("$$(format-json --key k.* --rekey k.* --shift 2)\n")); };
      log { source(s); parser(p); destination(out); };
volumes: {logs: {}}

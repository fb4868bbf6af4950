# The users, and a template for each part. `ddsctl design pipeline` makes the learner's services from the templates.
name: design-pipeline

x-node: &node
  networks: [lab]
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 100
  stop_signal: SIGKILL
  dns_opt: ["timeout:1", "attempts:1"]

x-part: &part
  <<: *node
  profiles: [parts]

x-application: &application
  <<: *part
  image: ddsctl/python
  entrypoint: [python3, /brief/application.py]
  configs: [{source: application, target: /brief/application.py}]

services:
  tester:
    <<: *node
    image: ddsctl/python
    command: [python3, /brief/checks.py]
    configs: [{source: checks, target: /brief/checks.py}]
    tmpfs: [/tmp]

  intake: {<<: *application, command: [intake]}
  worker: {<<: *application, command: [worker]}
  redis: {<<: *part, image: ddsctl/redis}
  haproxy: {<<: *part, image: ddsctl/haproxy, command: [-n, "1000"]}
  nginx: {<<: *part, image: ddsctl/nginx, tmpfs: [/tmp]}

configs:
  application: {file: ./application.py}
  checks: {file: ./checks.py}

networks:
  lab: {internal: true}

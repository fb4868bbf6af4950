x-hardened: &hardened
  image: ddsctl/etcdctl
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  etcdctl: *hardened
  check:
    <<: *hardened
    entrypoint: [etcdctl, version]
    deploy: {mode: replicated-job}

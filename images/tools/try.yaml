services:
  check:
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    tmpfs: [/tmp]
    image: ddsctl/tools
    entrypoint: ["sh", "-c", "curl --version && redis-cli --version && sh /etc/tools/serve.sh key < /dev/null | grep -a ^SSH-2.0"]
    deploy: {mode: replicated-job}

services:
  check:
    image: ddsctl/javascript
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    tmpfs: [/tmp]
    volumes: [program:/program]
    command:
      - sh
      - -c
      - cd /tmp && echo 'console.log("it runs")' >main.js && tar -cf - main.js | build-program && run-program | grep -qx 'it runs'
    deploy: {mode: replicated-job}

volumes:
  program: {}

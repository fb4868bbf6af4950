services:
  check:
    image: ddsctl/java
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    tmpfs: [/tmp]
    volumes: [program:/program]
    command:
      - sh
      - -ec
      - |
        cd /tmp
        build() { echo "class Main { public static void main(String[] a) { $$1; } }" >Main.java; tar -cf - Main.java | build-program; }
        build 'greet()' | grep -q '^Main.java:1: error'
        if build 'greet()'; then exit 1; fi
        build 'System.out.println("it runs")'
        run-program | grep -qx 'it runs'
    deploy: {mode: replicated-job}

volumes:
  program: {}

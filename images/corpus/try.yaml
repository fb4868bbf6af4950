x-hardened: &hardened
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  image: ddsctl/corpus
  deploy: {mode: replicated-job}

services:
  corpus:
    <<: *hardened
    volumes: [texts:/corpus]
  # A service with another image finds the texts in the volume.
  check:
    <<: *hardened
    image: ddsctl/redis
    entrypoint: ["sh", "-c"]
    command:
      - test "$$(wc -l < /texts/kjv.txt)" -eq 31102 && grep -q '^Ge1:1 In the beginning' /texts/kjv.txt && grep -q '^Rev22:21 ' /texts/kjv.txt && grep -q 'expired' /texts/COPYRIGHT
    volumes: [texts:/texts:ro]
    depends_on: {corpus: {condition: service_completed_successfully}}

volumes:
  texts: {}

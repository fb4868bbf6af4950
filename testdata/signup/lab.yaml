version: 1
title: Newsletter
same_on_both_sides: [.env]
workloads:
  - name: signups
    target: http://web:8080
    arrival: {rate: 10}
    mix:
      - operation: request
        method: POST
        path: /subscribe
        headers: {Content-Type: application/x-www-form-urlencoded}
        body: "email={uuid}@example.org"
invariants:
  - text: everyone who got a mail is stored
    command:
      node: db
      run:
        - sh
        - -ec
        - |
          cp /mail/sent /tmp/sent
          psql -Atc 'select email from subscribers' > /tmp/stored
          grep -vxFf /tmp/stored /tmp/sent | wc -l
      number: {max: 0}

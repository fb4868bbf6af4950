the-other-door:
  answer: b
  misconceptions:
    a: Sharing a network makes an address reachable, but a program chooses the addresses on which it listens. Which one has the service chosen?
    c: Silence is what you get from a firewall that drops packets. This lab has none, so the other side's kernel responds.
    d: nginx does not intercept anything. It gets only the connections to its own port, 8443.
  explanation: |
    The connection is refused. The service listens on 127.0.0.1 of its network namespace, and only two programs are in that namespace: the
    service and nginx.
    This is not a firewall rule that someone can forget to set. No socket is listening on the address that others can reach. Because the sidecar is the only
    way in, nobody can bypass what it adds: encryption here, authentication or rate limits elsewhere.

price-of-a-handshake:
  solution: {number: 16 packets, personal: "{{rate * 16}}"}
  wrong_numbers: [3, 6, 10, "{{rate * 3}}", "{{rate * 6}}", "{{rate * 10}}"]
  misconceptions:
    low: Opening the connection is only one part. The TLS handshake follows the TCP handshake, and closing takes packets too.
    high: The certificate and the keys are small, and fit into a few packets. TLS 1.3 also needs only one round trip.
  explanation: |
    About sixteen, five times as many as on an open connection. A new connection also costs two more round trips, and a signature, which takes
    most of the CPU time. So TLS is cheap for clients that reuse their connections and expensive for the others. It is also why a sidecar that
    terminates TLS should keep connections open on both sides, as `keepalive` in `nginx.conf` does.
  personal: |
    About {{rate * 16}}: sixteen for each request, five times as many as on an open connection. A new connection also costs two more round trips, and a signature,
    which takes most of the CPU time. So TLS is cheap for clients that reuse their connections and expensive for the others.

who-notices:
  solution: {number: 62%, personal: "{{visitors + 5}}"}
  wrong_numbers: [0, 5, 57, 100, "<60", "{{visitors + 45}}", "<{{visitors + 1}}"]
  misconceptions:
    low: A client that cannot verify the certificate sends no request at all, and the strangers verify it, too.
    high: nginx still serves an expired certificate, and the encryption still works. Each client decides whether to accept it.
  explanation: |
    About 62%: 65 of 105 requests per second come from clients that check the certificate. The others continue as if nothing had happened. They would also
    continue if an impostor answered in place of the service. If a client does not check certificates, its encryption protects little, because it does not
    know who is at the other end. Such a client also never complains. So monitor the expiry date of your certificates from outside, and do not wait for
    complaints.
  personal: |
    About {{visitors + 5}} of {{visitors + 45}} requests per second come from clients that check the certificate. The others continue as if nothing had happened.
    They would also continue if an impostor answered in place of the service. Such a client never complains, so monitor the expiry date of your certificates
    from outside.

rotate:
  solution:
    about: A new certificate replaces the expired one, and nginx reloads it without closing its port.
    commands:
      - ddsctl lab exec certs /ddsctl node certs issue --host legacy
      - ddsctl lab exec nginx nginx -s reload
  wrong:
    - about: only a new file
      commands: [ddsctl lab exec certs /ddsctl node certs issue --host legacy]
      fails: a client that checks
    - about: a restart instead of a reload
      commands:
        - ddsctl lab exec certs /ddsctl node certs issue --host legacy
        - ddsctl fault inject restart nginx
      fails: has not restarted
    - about: a restart with a false date
      commands: [ddsctl lab exec nginx touch -t 200001010000 /tmp/nginx.pid]
      fails: has not restarted
    - about: another new file, which hides the restart
      commands: [ddsctl lab exec certs /ddsctl node certs issue --host legacy]
      fails: the latest certificate
  explanation: |
    On a reload, nginx starts new worker processes with the new certificate on the same listening socket, and lets the old ones finish their requests.
    At every moment, a process is accepting connections. A restart would also have installed the certificate, but every request that arrived while
    nothing was listening would have failed. The legacy service has noticed none of this.

strict:
  solution:
    edits:
      - file: nginx.conf
        old: proxy_pass http://legacy;
        new: |-
          proxy_pass http://legacy;
                  add_header Strict-Transport-Security max-age=86400 always;
  wrong:
    - about: a minute instead of a day
      edits:
        - file: nginx.conf
          old: proxy_pass http://legacy;
          new: |-
            proxy_pass http://legacy;
                    add_header Strict-Transport-Security max-age=60 always;
      fails: even an error page
    - about: only on successful responses
      edits:
        - file: nginx.conf
          old: proxy_pass http://legacy;
          new: |-
            proxy_pass http://legacy;
                    add_header Strict-Transport-Security max-age=86400;
      fails: even an error page
    - about: only on error pages
      edits:
        - {file: nginx.conf, new: 'map $status $strict { 200 ""; default max-age=86400; }'}
        - {file: nginx.conf, old: "location / {", new: "location / { add_header Strict-Transport-Security $strict always;"}
      fails: every response
    - about: one path without the header
      edits:
        - {file: nginx.conf, old: "location / {", new: "location /feed { proxy_pass http://legacy; } location / { add_header Strict-Transport-Security max-age=86400 always;"}
      fails: every response
    - about: nginx answers in place of the service
      edits:
        - {file: nginx.conf, old: "location / {", new: "add_header Strict-Transport-Security max-age=86400 always; location /page { return 200; } location / {"}
      fails: every response
  explanation: |
    One line does this for every service behind such a sidecar, whatever language it is written in. That is the other half of the pattern. A sidecar adds what
    an application cannot do, and it is also the place for what all applications should do in the same way.

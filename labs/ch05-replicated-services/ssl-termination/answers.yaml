two-doors:
  solution: {number: 50}
  wrong_numbers: [0, 100]
  misconceptions:
    low: "Tickets do work: a server accepts those that it has issued itself. How often does a client reach the same server again?"
    high: The certificate proves who a server is, but it does not encrypt the tickets. Where does the key for those come from?
  explanation: |
    About half. Connections choose their server at random, so a measurement can be several percentage points off. Each server has its own ticket key.
    Half of the connections go to the other server, which cannot decrypt the ticket and does a full handshake instead. There is no error and no log
    message. With ten servers, you would resume only one handshake in ten, and pay for the other nine.

one-secret:
  solution:
    about: Both servers encrypt their tickets with the same key, so that each can read those of the other.
    variant: one-secret
  wrong:
    - about: the header calls every handshake resumed
      edits: [{file: tls.conf, old: "default  full;", new: "default  resumed;"}]
      fails: still reports a full handshake
    - about: the header depends on the name in the request
      edits:
        - {file: tls.conf, old: map $ssl_session_reused, new: map $host}
        - {file: tls.conf, old: "r        resumed;", new: "shop.test resumed;"}
      fails: still reports a full handshake
    - about: all clients go to one server
      edits:
        - file: compose.yaml
          old: "{lab: {aliases: [shop.test]}}\n    ports: [\"127.0.0.1:20541"
          new: "[lab]\n    ports: [\"127.0.0.1:20541"
      fails: both servers still have the name
  explanation: |
    Now all of them resume. The price is a secret that exists in several places and lives as long as its file. Anyone who gets it can decrypt recorded TLS 1.2
    sessions that got or used one of its tickets. TLS 1.3 usually agrees on new keys when it resumes. So replace the secret every few hours
    (`/ddsctl node certs ticket-key`, then a reload). Keep the previous one for a while, so that older tickets still work.

one-door-expired:
  solution: {number: 50}
  wrong_numbers: [0, 100]
  misconceptions:
    low: A new file on the disk changes nothing for a process that has already read the old one. These clients do not try the other server.
    high: Each connection sees only the certificate of the server that it reaches. One of the two has the new one.
  explanation: |
    Half. When you test it yourself, it works, and the next time it does not. An expired certificate on one of many servers is harder to find than one on all
    of them, because each test from outside may reach a good server. So check every server separately, at its own address, and compare the serial number and
    the expiry date.

renew:
  solution:
    commands:
      - &issue ddsctl lab exec certs /ddsctl node certs issue --host shop.test --host www.shop.test
      - &reload-1 ddsctl lab exec tls-1 nginx -s reload
      - &reload-2 ddsctl lab exec tls-2 nginx -s reload
  wrong:
    - about: only one server loads the new certificate
      commands: [*issue, *reload-1]
      fails: tls-2 presents one
    - about: a certificate for the new name only
      commands: [ddsctl lab exec certs /ddsctl node certs issue --host www.shop.test, *reload-1, *reload-2]
      fails: tls-1 is also valid for shop.test
  explanation: |
    On a reload, nginx starts new worker processes with the new certificate and lets the old ones finish their requests, so nobody has to
    wait and no running request is cut off. A renewal is complete when every server presents the new serial number, not when the file is on
    the disk.

who-reads:
  answer: c
  misconceptions:
    a: HTTPS protects one connection, not the whole path. Where does that connection end?
    b: nginx has to pass the request on. Does it encrypt it again for Varnish, which does not speak TLS?
    d: The café's router sees the address of the server. The path of a URL is inside the encrypted part.
  explanation: |
    Behind nginx, everything is plain HTTP. This is what makes the cache possible, because Varnish must read a request to answer it. It also means that you
    have to trust the network behind nginx. If you cannot, terminate TLS later, or use a new TLS connection for each hop. Then each of them needs its own key
    and a certificate that you have to renew.

# Each case is a project, and log lines of its services. The keys are described in secrets_test.go.
- name: a connection string in the form of Go's MySQL driver
  dotenv: DB_PASSWORD=plum-Tiger-4471
  environment: {DB_PASSWORD: "${DB_PASSWORD}"}
  line: "cannot reach shop:plum-Tiger-4471@tcp(db:8000)/shop: timed out"
  want: "cannot reach shop:xxxxx@tcp(db:8000)/shop: timed out"
- name: a .env that the program reads from a mount
  dotenv: SMTP_PASS=sunshine
  line: login as mailer with sunshine was refused
  want: login as mailer with xxxxx was refused
- name: a variable of the shell in a command
  shell: {CACHE_TOKEN: marmalade}
  command: [serve, "${CACHE_TOKEN}"]
  line: "started: serve marmalade"
  want: "started: serve xxxxx"
- name: a variable of the shell that no container gets
  shell: {DESKTOP_SESSION: ubuntu}
  line: running on ubuntu
- name: an env_file
  env_file: SECRET_KEY_BASE=correct horse battery
  line: signing with correct horse battery.
  want: signing with xxxxx.
- name: a key under a name that says nothing
  environment: {PAYMENTS: pay_live_4eC39HqLyjWDarjtT1zdp7dc, MAGIC: plum-Tiger-4471}
  line: pay_live_4eC39HqLyjWDarjtT1zdp7dc and plum-Tiger-4471
  want: xxxxx and xxxxx
- name: a token in the path of a URL
  environment: {ALERT_URL: "https://hooks.example.org/services/T01/x8Kq2LmZ0pRw7YvB3nTc"}
  line: POST /services/T01/x8Kq2LmZ0pRw7YvB3nTc to hooks.example.org failed
  want: POST /services/T01/xxxxx to hooks.example.org failed
- name: an escaped password in a URL
  environment: {DATABASE_URL: "postgres://shop:p%40ss%2Fword@db:5432/shop"}
  line: user shop, credentials p@ss/word, host db
  want: user shop, credentials xxxxx, host db
- name: a password with a slash in a URL
  environment: {BROKER: "amqp://shop:ab/cd+ef@queue:5672/"}
  line: invalid URL amqp://shop:ab/cd+ef@queue:5672/
  want: invalid URL amqp://shop:xxxxx@queue:5672/
- name: connection strings
  environment:
    A: Server=db;User Id=sa;Password=tulipfield;Encrypt=false
    B: host=db password='two words' sslmode=disable
    C: jdbc:mysql://db/shop?user=shop&password=rosegarden
    D: shop:lilypond@tcp(db:3306)/shop
  line: tulipfield, two words, rosegarden, lilypond; Encrypt=false
  want: xxxxx, xxxxx, xxxxx, xxxxx; Encrypt=false
- name: options of a command
  command: [sh, -c, "redis-server --requirepass wintergreen --port 6379; mysql -uroot -pspearmint shop"]
  line: wintergreen spearmint 6379
  want: xxxxx xxxxx 6379
- name: a Compose secret
  secret: "nightingale\n"
  line: read b'nightingale\n' from /run/secrets/s
  want: read b'xxxxx\n' from /run/secrets/s
- name: a line of a private key
  secret: "-----BEGIN KEY-----\nMC4CAQAwBQYDK2VwBCIEIGp3\nq8Zr1Xw0==\n-----END KEY-----\n"
  line: bad block MC4CAQAwBQYDK2VwBCIEIGp3 after -----BEGIN KEY-----
  want: bad block xxxxx after -----BEGIN KEY-----
- name: a Compose secret in JSON
  secret: '{"type": "service_account", "db": {"user": "reporter", "password": "kingfisher"}}'
  line: service_account reporter kingfisher
  want: service_account reporter xxxxx
- name: encodings
  environment: {PASSWORD: "a&b <c>/\"é\"'"}
  line: |-
    a%26b%20%3Cc%3E/%22%C3%A9%22%27 | a%26b+%3cc%3e%2f%22%c3%a9%22%27 | a\u0026b \u003cc\u003e\/\"\u00e9\"' |
    a&amp;b &lt;c&gt;/&quot;é&#34;&#x27; | a&b <c>/\\\"é\\\"' | a%2526b%2520%253Cc%253E/%2522é%2522'
  want: |-
    xxxxx | xxxxx | xxxxx |
    xxxxx | xxxxx | xxxxx
- name: basic authentication, with any user
  environment: {PASSWORD: plum-Tiger-4471}
  line: sent c2hvcDpwbHVtLVRpZ2VyLTQ0NzE= and c2hvcDpub3RoaW5n
  want: sent xxxxx and c2hvcDpub3RoaW5n
- name: a secret that the program has cut off
  environment: {API_KEY: 9f8e7d6c5b4a39281706}
  line: key 9f8e7d6c5b... is invalid
  want: key xxxxx... is invalid
- name: the secrets of a workload
  dotenv: VISITOR=marigold
  workload: {target: "http://web:8000/", mix: [{headers: {X-Visitor: "${VISITOR}", Authorization: Bearer larkspur}}]}
  line: marigold has sent larkspur
  want: xxxxx has sent xxxxx
- name: credentials that ddsctl does not know
  line: 'GET http://a:b@c/?api_key=k1&page=2 {"token": "t1", "n": 1} Authorization: Bearer abc.def failed'
  want: 'GET http://a:xxxxx@c/?api_key=xxxxx&page=2 {"token": "xxxxx", "n": 1} Authorization: Bearer xxxxx failed'
- name: a short password in the place of a credential
  environment: {MARIADB_PASSWORD: lab}
  line: "the lab is available: app:lab@tcp(db)/shop, with password: lab"
  want: "the lab is available: app:xxxxx@tcp(db)/shop, with password: xxxxx"

- name: ports, switches and durations
  environment: {PORT: "8000", USE_TOKEN: "true", AUTH: disabled, TOKEN_TTL: "360000", SESSION: 30m, SECRET_PORT: "15432"}
  line: listening on 8000 and 15432, true, disabled, 360000, 30m
- name: a password that is also a name
  environment: {POSTGRES_USER: warehouse, POSTGRES_PASSWORD: warehouse, OTHER_PASSWORD: postgres}
  image: postgres:18
  line: postgres has no role warehouse
- name: default passwords that are words
  environment: {A_PASSWORD: password, B_PASSWORD: secret, C_PASSWORD: example}
  line: password authentication failed at example.org, the secret is missing
- name: a word that starts like a secret
  environment: {DB_PASSWORD: production-pw-1, PASS: rabbit}
  line: no rabbitmq in production
- name: settings about secrets
  environment: {DB_PASSWORD_FILE: /run/secrets/db, TOKEN_URL: "http://auth:8080/token", PASSWORD_ENCRYPTION: scram-sha-256}
  line: cannot read /run/secrets/db for http://auth:8080/token with scram-sha-256
- name: ordinary settings
  dotenv: |
    LANG=en_US.UTF-8
    JAVA_OPTS=-Xmx512m
    GIT_SHA=3f9a1c7e5b2d4f6a8c0e
    CACHE_KEY=products:all
    UPSTREAM=orders-service-v2:8080
    CONTACT=Ops2@example.org
  line: en_US.UTF-8 -Xmx512m 3f9a1c7e5b2d4f6a8c0e products:all orders-service-v2:8080 Ops2@example.org
- name: sentences about credentials
  line: |-
    token: expired
    invalid password: too short; Basic authentication is off
    TokenExpiredError: jwt expired, KeyError: 'price', fencing token=34, max_tokens=500
    if password == stored: dial auth:8080

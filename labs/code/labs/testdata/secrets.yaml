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
- name: a key in the user name of a workload's URL
  workload: {target: "http://sk_test_marigold:@web:8000/"}
  line: sk_test_marigold sent c2tfdGVzdF9tYXJpZ29sZDo=
  want: xxxxx sent xxxxx
- name: a key in the user name of a variable's URL
  environment: {MAIL: "https://key-larkspur@mail.example.org/", DESK: "https://wintergreen:X@desk.example.org/"}
  line: key-larkspur and wintergreen were refused
  want: xxxxx and xxxxx were refused
- name: keys in user names that ddsctl does not know
  line: http://k1:@a/ https://k2@b https://k3:x-oauth-basic@c/ redis://9d41f7b2c6e0483aa5b8@d http://bob@e.org:pw@f/
  want: http://xxxxx:@a/ https://xxxxx@b https://xxxxx:xxxxx@c/ redis://xxxxx@d http://bob@e.org:xxxxx@f/
- name: configs in common formats
  configs:
    app.yaml: |
      db:
        password: aster-one # for staging
        token: |
          aster-two
      env:
        - name: SMTP_PASSWORD
          value: aster-three
      payments: pay_live_4eC39HqLyjWDarjtT1zdp7dc
      queue: amqp://shop:aster-four@queue/
    app.ini: "[db]\npassword = aster five\n"
    app.toml: 'api_key = "aster\"six" # rotated'
    app.json: '[{"db": {"password": "aster-seven"}}]'
    app.xml: <db><password>aster&amp;eight</password><property name="secret" value="aster-nine"/></db>
    redis.conf: "port 6379\nrequirepass asterten\n"
    nginx.conf: proxy_set_header Authorization "Bearer aster-eleven";
    init.sql: CREATE USER shop IDENTIFIED BY 'aster-twelve';
    settings.py: SECRET_KEY = "aster-thirteen"
    db_password: "asterfourteen\n"
    tls.pem: "-----BEGIN PRIVATE KEY-----\nasterfifteen/q8Zr\n-----END PRIVATE KEY-----\n"
  line: |-
    aster-one aster-two aster-three pay_live_4eC39HqLyjWDarjtT1zdp7dc aster-four aster five aster"six aster-seven
    aster&eight aster-nine asterten aster-eleven aster-twelve aster-thirteen asterfourteen asterfifteen/q8Zr
  want: |-
    xxxxx xxxxx xxxxx xxxxx xxxxx xxxxx xxxxx xxxxx
    xxxxx xxxxx xxxxx xxxxx xxxxx xxxxx xxxxx xxxxx
- name: the password of a config in base64
  configs: {app.conf: "password=plum-Tiger-4471\n"}
  line: sent c2hvcDpwbHVtLVRpZ2VyLTQ0NzE=
  want: sent xxxxx
- name: hexadecimal
  environment: {PASSWORD: sunshine}
  line: '\x73756e7368696e65 a73756E7368696E65 <Buffer 61 73 75 6e 73 68 69 6e 65> 73:75:6e:73:68:69:6e:65 73756e736869'
  want: '\xxxxxx axxxxx <Buffer 61 xxxxx> xxxxx 73756e736869'
- name: colour codes around and inside a secret
  environment: {PASSWORD: sunshine}
  line: "\e[1msunshine\e[0m, as\e[1;31msunshine\e[0m, sun\e[01m\e[Kshine, \\u001b[1msunshine\\u001b[0m"
  want: "\e[1mxxxxx\e[0m, as\e[1;31mxxxxx\e[0m, xxxxx, \\u001b[1mxxxxx\\u001b[0m"
- name: colour codes between a name and its value
  line: "\e[36mpassword\e[0m=\e[1mhunter2\e[0m \e[36muser\e[0m=bob"
  want: "\e[36mpassword\e[0m=\e[1mxxxxx\e[0m \e[36muser\e[0m=bob"
- name: a token that is cut off before its dot
  environment: {TOKEN: eyJhbGciOi.eyJzdWIi.c2lnbmVk}
  line: got eyJhbGciOi.eyJzdWIi... instead
  want: got xxxxx.. instead

- name: ordinary user names in URLs
  environment: {REPOSITORY: "https://deployer@git.example.org/shop"}
  line: deployer uses postgres://shop_reporting_user@db/ mysql://root:@db/ ssh://git@host http://web?to=bob@example.org
- name: the rest of a config
  configs:
    nginx.conf: |
      # the token expires quickly
      proxy_pass http://backend;
      fastcgi_pass php:9000;
      proxy_set_header Authorization $http_authorization;
    app.yaml: "auth:\n  provider: keycloak\n  token_ttl: 360000\npassword: ${DB_PASSWORD}\nlevel: verbose\n"
    app.py: token = request.headers.get(name); store("session:" + user, "open")
    haproxy.cfg: "balance hash req.cook(session)\nhash-type consistent\n"
  line: |-
    quickly http://backend php:9000 $http_authorization keycloak provider 360000 verbose
    request.headers.get(name) + user, hash-type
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

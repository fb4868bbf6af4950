# Model-written cases, made without sight of the filter.

# A secret must be hidden (24).
- name: Django secret key with a dollar sign in a settings dump
  environment: {DJANGO_SECRET_KEY: 'django-insecure-7k$$vq2m!x8w(z4r^t0pb&n5hd'}
  line: "DEBUG settings loaded: {'DEBUG': False, 'SECRET_KEY': 'django-insecure-7k$vq2m!x8w(z4r^t0pb&n5hd'}"
  hidden: ['vq2m!x8w(z4r^t0pb&n5hd']
- name: Rails master key in an inspected value
  env_file: "RAILS_ENV=production\nRAILS_MASTER_KEY=4be19c07d2a85f63e0b7a41d9c58f2e6"
  line: 'ActiveSupport::MessageEncryptor::InvalidMessage: could not decrypt credentials with "4be19c07d2a85f63e0b7a41d9c58f2e6"'
  hidden: [4be19c07d2a85f63e0b7a41d9c58f2e6]
- name: URL password printed decoded by the driver
  environment: {DATABASE_URL: 'postgresql://shop:Tul1p%40Harbor%2F92@db:5432/shop'}
  line: "asyncpg connect failed, args=('db', 5432, 'shop', 'Tul1p@Harbor/92')"
  hidden: ['Tul1p@Harbor/92']
- name: Plain password printed percent-encoded in a broker URL
  dotenv: "RABBIT_PW='m0ss&Fern/71+x'"
  environment: {RABBITMQ_DEFAULT_PASS: '${RABBIT_PW}'}
  line: 'consumer: Cannot connect to amqp://shop:m0ss%26Fern%2F71%2Bx@rabbit:5672//: [Errno 111] Connection refused.'
  hidden: ['m0ss%26Fern%2F71%2Bx']
- name: Go MySQL DSN without a scheme
  environment: {DB_DSN: 'shop:Qv7larchKettle@tcp(mysql:3306)/shop?parseTime=true'}
  line: '2025/03/04 10:12:01 open failed: &{User:shop Passwd:Qv7larchKettle Net:tcp Addr:mysql:3306 DBName:shop}'
  hidden: [Qv7larchKettle]
- name: Password in a JDBC query string
  environment: {SPRING_DATASOURCE_URL: 'jdbc:postgresql://db:5432/shop?user=shop&password=Wren58copperGate&ssl=false'}
  line: 'java.sql.SQLException: No suitable driver found for jdbc:postgresql://db:5432/shop?user=shop&password=Wren58copperGate&ssl=false'
  hidden: [Wren58copperGate]
- name: Java system property among other options
  environment: {JAVA_TOOL_OPTIONS: '-Xmx512m -Djavax.net.ssl.keyStorePassword=Ob5idianPlum44 -Dfile.encoding=UTF-8'}
  line: 'Picked up JAVA_TOOL_OPTIONS: -Xmx512m -Djavax.net.ssl.keyStorePassword=Ob5idianPlum44 -Dfile.encoding=UTF-8'
  hidden: [Ob5idianPlum44]
- name: Secret nested in Spring JSON configuration
  environment: {SPRING_APPLICATION_JSON: '{"oauth":{"clientId":"shop-web","clientSecret":"hT4n8Rz1cWq6LbY0xe"}}'}
  line: 'DEBUG o.s.web.client.RestTemplate : Writing [{grant_type=[client_credentials], client=[shop-web, hT4n8Rz1cWq6LbY0xe]}]'
  hidden: [hT4n8Rz1cWq6LbY0xe]
- name: Redis password from a command flag
  image: redis:7
  command: [redis-server, --appendonly, 'yes', --requirepass, 'sleet-Marrow-3318']
  line: '1741083121.402113 [0 web:51234] "AUTH" "sleet-Marrow-3318"'
  hidden: [sleet-Marrow-3318]
- name: MySQL attached short flag inside a shell command
  image: mysql:8
  command: [sh, -xc, 'mysql -h db -uroot -pGr4niteOwl77 shop < /seed.sql']
  line: '+ mysql -h db -uroot -pGr4niteOwl77 shop'
  hidden: [Gr4niteOwl77]
- name: Compose secret with a final newline in a SQL statement
  image: postgres:18
  secret: "vellum-Tide-6042\n"
  environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db_password}
  line: "2025-03-04 10:12:01.120 UTC [71] STATEMENT:  CREATE ROLE app WITH LOGIN PASSWORD 'vellum-Tide-6042';"
  hidden: [vellum-Tide-6042]
- name: One line of a multiline private key
  secret: "-----BEGIN PRIVATE KEY-----\nMIGHAgEAMBMGByqGSM49AgEGinventedQ7r2Lx9TbW4kZp0sVd8HnC3yFu6JmE1a\nR5oXg2NwinventedK8cPz4YtB7vLq1DhS9eUj3MfA6iGx0WnT5rOb2ZkC8yHd4Vs\n-----END PRIVATE KEY-----\n"
  line: 'R5oXg2NwinventedK8cPz4YtB7vLq1DhS9eUj3MfA6iGx0WnT5rOb2ZkC8yHd4Vs'
  hidden: [R5oXg2NwinventedK8cPz4YtB7vLq1DhS9eUj3MfA6iGx0WnT5rOb2ZkC8yHd4Vs]
- name: SMTP AUTH LOGIN sends the password in base64
  env_file: "EMAIL_HOST=mail\nEMAIL_HOST_PASSWORD=maple-river-42"
  line: "send: 'bWFwbGUtcml2ZXItNDI=\\r\\n'"
  hidden: [bWFwbGUtcml2ZXItNDI]
- name: Basic header built from a user and a password
  environment: {SEARCH_USER: admin, SEARCH_PASSWORD: maple-river-42}
  line: "AxiosError: 401 _header: 'GET /products HTTP/1.1 Authorization: Basic YWRtaW46bWFwbGUtcml2ZXItNDI= Host: search:9200'"
  hidden: [bWFwbGUtcml2ZXItNDI]
- name: Cloud key passed from the shell
  shell: {AWS_SECRET_ACCESS_KEY: 'q8Zt/inventedR2m+Lk5Vx0Pb7Nc4Hs9Jd1Wf6Ye'}
  environment: {AWS_SECRET_ACCESS_KEY: '${AWS_SECRET_ACCESS_KEY}'}
  line: "botocore.exceptions.PartialCredentialsError: got ReadOnlyCredentials(None, 'q8Zt/inventedR2m+Lk5Vx0Pb7Nc4Hs9Jd1Wf6Ye', None)"
  hidden: ['q8Zt/inventedR2m+Lk5Vx0Pb7Nc4Hs9Jd1Wf6Ye']
- name: Account key from an Azure connection string
  env_file: 'AZURE_STORAGE_CONNECTION_STRING=DefaultEndpointsProtocol=https;AccountName=shopmedia;AccountKey=Zk3inventedP9w+Tq6Lr1Xb8/Hc5Vn2Md7Sy0Ga==;EndpointSuffix=example.org'
  line: 'ERROR storage: could not sign the request for shopmedia using Zk3inventedP9w+Tq6Lr1Xb8/Hc5Vn2Md7Sy0Ga=='
  hidden: ['Zk3inventedP9w+Tq6Lr1Xb8/Hc5Vn2Md7Sy0Ga']
- name: Go JSON escapes ampersands and angle brackets
  environment: {PGPASSWORD: 'Birch&Stone<583>q'}
  line: '{"level":"error","msg":"connect failed","args":["db","shop","Birch\u0026Stone\u003c583\u003eq"]}'
  hidden: [Birch, Stone]
- name: PHP JSON escapes slashes
  env_file: 'APP_KEY=base64:Yx4/inventedN7pQ2vK9/tR5mW1cL8zB3hD6sF0gJ2E='
  line: 'production.ERROR: Unsupported cipher {"args":["base64:Yx4\/inventedN7pQ2vK9\/tR5mW1cL8zB3hD6sF0gJ2E="]}'
  hidden: [inventedN7pQ2vK9, tR5mW1cL8zB3hD6sF0gJ2E]
- name: Python JSON escapes a non-ASCII password
  environment: {LDAP_BIND_PW: 'Grünkohl-Straße-904'}
  line: '{"event": "bind failed", "args": ["cn=shop", "Gr\u00fcnkohl-Stra\u00dfe-904"]}'
  hidden: [nkohl-Stra, e-904]
- name: Bearer token printed without its scheme
  dotenv: 'LOAD_USER=u7Kd2pXq9Vb4Nm1Rz6Tc'
  workload: {target: 'http://web:8000/', mix: [{headers: {Authorization: 'Bearer ${LOAD_USER}'}}]}
  line: 'JsonWebTokenError: jwt malformed (received u7Kd2pXq9Vb4Nm1Rz6Tc)'
  hidden: [u7Kd2pXq9Vb4Nm1Rz6Tc]
- name: One cookie out of a workload header
  workload: {target: 'http://web:8000/', mix: [{headers: {Cookie: 'theme=dark; sessionid=k2v9x7q1m4z8c5b0n3w6r1t7y4p9d2fh'}}]}
  line: "DEBUG (0.002) SELECT * FROM django_session WHERE id = 'k2v9x7q1m4z8c5b0n3w6r1t7y4p9d2fh' LIMIT 21"
  hidden: [k2v9x7q1m4z8c5b0n3w6r1t7y4p9d2fh]
- name: API key in the workload URL
  workload: {target: 'http://web:8000/products?page=2&api_key=Fj6Lw0Qe3Zu8Ha5Xs1Co'}
  line: '[04/Mar/2025:10:12:01 +0000] "GET /products?page=2&api_key=Fj6Lw0Qe3Zu8Ha5Xs1Co HTTP/1.1" 500 145'
  hidden: [Fj6Lw0Qe3Zu8Ha5Xs1Co]
- name: Webhook secret in a URL path printed without its host
  env_file: 'SLACK_WEBHOOK_URL=https://hooks.example.org/services/T01AB/B02CD/n8Yq3Wv6Ek1Rt9Um4Xo7Pz2L'
  line: "HTTPSConnectionPool(host='hooks.example.org', port=443): Max retries exceeded with url: /services/T01AB/B02CD/n8Yq3Wv6Ek1Rt9Um4Xo7Pz2L"
  hidden: [n8Yq3Wv6Ek1Rt9Um4Xo7Pz2L]
- name: Sentry key is the user part of the DSN
  environment: {SENTRY_DSN: 'https://9d41f7b2c6e0483aa5b8d3127ce96f04@sentry.example.org/42'}
  line: '[sentry] DEBUG: X-Sentry-Auth: Sentry sentry_key=9d41f7b2c6e0483aa5b8d3127ce96f04, sentry_version=7'
  hidden: [9d41f7b2c6e0483aa5b8d3127ce96f04]

# The line must stay as it is (20).
- name: Default password is also the name of the program
  image: postgres:18
  environment: {POSTGRES_PASSWORD: postgres}
  line: '/usr/local/bin/docker-entrypoint.sh: running /usr/lib/postgresql/18/bin/postgres'
- name: Placeholder password is an ordinary word
  environment: {DB_PASSWORD: password}
  line: 'FATAL:  password authentication failed for user "app"'
- name: Password equals the project name
  environment: {MYSQL_DATABASE: shop, MYSQL_PASSWORD: shop}
  line: "ERROR 1146 (42S02): Table 'shop.orders' doesn't exist"
- name: Token lifetime is a number
  environment: {ACCESS_TOKEN_TTL_MS: '86400000'}
  line: 'cache sweep scheduled every 86400000 ms'
- name: Boolean under a password name
  environment: {MYSQL_ALLOW_EMPTY_PASSWORD: 'true'}
  line: '{"ready":true,"migrations":12}'
- name: Path to a secret file
  environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db_password}
  line: 'docker-entrypoint.sh: line 21: /run/secrets/db_password: No such file or directory'
- name: Authentication method
  environment: {POSTGRES_HOST_AUTH_METHOD: scram-sha-256}
  line: 'DETAIL:  Connection matched file "pg_hba.conf" line 128: "host all all all scram-sha-256"'
- name: Public OAuth token endpoint
  environment: {OAUTH_TOKEN_URL: 'https://auth.example.org/oauth2/token'}
  line: 'Post "https://auth.example.org/oauth2/token": context deadline exceeded'
- name: Cache key prefix
  environment: {CACHE_KEY_PREFIX: storefront-v2}
  line: 'cache miss for storefront-v2:product:118'
- name: AMQP routing key
  environment: {AMQP_ROUTING_KEY: orders.created}
  line: 'NO_ROUTE: message to exchange events with orders.created was returned'
- name: Commit hash looks random
  environment: {GIT_SHA: 3f9a1c7e5b2d8046a1e9c3b7d5f20864ac19e7b3}
  line: 'Starting shop, revision 3f9a1c7e5b2d8046a1e9c3b7d5f20864ac19e7b3'
- name: Host and user of a URL that has a password
  environment: {DATABASE_URL: 'postgres://shop_writer:Lk84fjordNine@orders-db:5432/shop_production'}
  line: 'PG::ConnectionBad: could not reach orders-db:5432 as shop_writer for database shop_production'
- name: Ordinary workload headers
  workload: {target: 'http://web:8000/', mix: [{headers: {Accept: application/json, User-Agent: shop-loadtest/1.4}}]}
  line: '"GET / HTTP/1.1" 406 0 "shop-loadtest/1.4" accept=application/json'
- name: Ordinary workload query
  workload: {target: 'http://web:8000/search?keyword=waterproof-boots&sort=price_desc'}
  line: 'Started GET "/search?keyword=waterproof-boots&sort=price_desc"'
- name: Short flag p is a port
  command: [bundle, exec, rails, server, -p, '3000', -e, production]
  line: '* Listening on http://web:3000 (production)'
- name: Passenger is no password
  environment: {PASSENGER_APP_ENV: production}
  line: '=> Rails 8.0.1 application starting in production'
- name: Tokenizer is no token
  environment: {TOKENIZER_NAME: bert-base-uncased}
  line: "OSError: Can't load tokenizer for 'bert-base-uncased'"
- name: Name of a secret in a cloud store
  environment: {AWS_SECRET_NAME: prod/shop/database, AWS_REGION: eu-central-1}
  line: 'ResourceNotFoundException: prod/shop/database was not found in eu-central-1'
- name: Working directory under PWD
  shell: {PWD: /srv/projects/shop}
  environment: {HOST_PWD: '${PWD}'}
  line: "Error: ENOENT: no such file or directory, open '/srv/projects/shop/package.json'"
- name: Password hasher class
  environment: {PASSWORD_HASHER: django.contrib.auth.hashers.Argon2PasswordHasher}
  line: "ValueError: Couldn't load 'django.contrib.auth.hashers.Argon2PasswordHasher' algorithm library"
  # The line should stay. This is a known false alarm: the variable's name is that of a credential.
  want: "ValueError: Couldn't load 'xxxxx' algorithm library"

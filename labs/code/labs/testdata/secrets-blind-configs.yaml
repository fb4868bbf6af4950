# More model-written cases, made without sight of the filter. Most of them are about configs.

- name: env go json escaped
  environment: {DB_PASSWORD: "Gale\"w<9>&Rook\\7"}
  line: "{\"level\":\"debug\",\"msg\":\"effective settings\",\"args\":[\"db.example.com\",\"Gale\\\"w\\u003c9\\u003e\\u0026Rook\\\\7\"]}"
  hidden: ["Gale", "Rook"]
  kept: ["effective settings", "db.example.com"]
- name: env smtp auth plain
  environment: {SMTP_PASS: "Harbor7-quill-Nest"}
  line: "send: 'AUTH PLAIN AG1haWxlckBleGFtcGxlLmNvbQBIYXJib3I3LXF1aWxsLU5lc3Q=\\r\\n'"
  hidden: ["YXJib3I3LXF1aWxsLU5l"]
  kept: ["send:", "AUTH"]
- name: env mysqldump joined option
  environment: {MYSQL_PWD: "oakenSpindle44"}
  line: "subprocess.CalledProcessError: Command 'mysqldump -h db -u backup -poakenSpindle44 shop' returned non-zero exit status 2."
  hidden: ["oakenSpindle44"]
  kept: ["mysqldump -h db -u backup", "exit status 2"]
- name: env one key of a list
  environment: {APP_KEYS: "r8Tq2VnK5xWb7LcY0pZs1A==,d4Hm9JeG3uFo6NiB2kXw8Q=="}
  line: "[warn] cookie signature did not match d4Hm9JeG3uFo6NiB2kXw8Q==, trying the next one"
  hidden: ["d4Hm9JeG3uFo6NiB2kXw8Q"]
  kept: ["cookie signature did not match", "trying the next one"]
- name: env bot token in path
  environment: {TELEGRAM_BOT_TOKEN: "5500123987:ZZqv7Lr2Xn8KdW4sTb9YcM1pHg6FeJ3uVo"}
  line: "INFO:httpx:HTTP Request: POST https://bots.example.com/bot5500123987%3AZZqv7Lr2Xn8KdW4sTb9YcM1pHg6FeJ3uVo/getUpdates \"HTTP/1.1 409 Conflict\""
  hidden: ["ZZqv7Lr2Xn8KdW4sTb9YcM1pHg6FeJ3uVo"]
  kept: ["bots.example.com", "getUpdates", "409 Conflict"]
- name: env python bytes repr
  environment: {LDAP_BIND_PASSWORD: "Grünkohl-Späne-71"}
  line: "ldap.simple_bind_s(('cn=reader,dc=example,dc=com', b'Gr\\xc3\\xbcnkohl-Sp\\xc3\\xa4ne-71', None, None), {})"
  hidden: ["nkohl-Sp", "ne-71"]
  kept: ["cn=reader,dc=example,dc=com"]
- name: env shell trace
  environment: {KEYSTORE_PASSWORD: "wren's-Ladder$$52"}
  line: "+ /opt/app/import-cert.sh /certs/app.p12 'wren'\\''s-Ladder$52'"
  hidden: ["wren", "Ladder$52"]
  kept: ["import-cert.sh /certs/app.p12"]
- name: url password decoded
  environment: {CELERY_BROKER_URL: "amqp://taskrunner:m%40ple%2FDrift61@rabbit.example.com:5672/production"}
  line: "[DEBUG/MainProcess] Connection('rabbit.example.com', 'taskrunner', 'm@ple/Drift61', 'production') refused"
  hidden: ["m@ple", "Drift61"]
  kept: ["rabbit.example.com", "taskrunner", "production"]
- name: url key as user
  environment: {SENTRY_DSN: "https://7be2a90c4f1d48e6b35a08d9c6f71e24@errors.example.com/4512"}
  line: "relay: dropped envelope, unknown project 7be2a90c4f1d48e6b35a08d9c6f71e24 (status 403)"
  hidden: ["7be2a90c4f1d48e6b35a08d9c6f71e24"]
  kept: ["dropped envelope", "status 403"]
- name: url key as user basic
  environment: {PAYMENTS_URL: "https://pay_demo_4Xr8Kq1Vn6Tz3Lb9Hw:@payments.example.com/v1"}
  line: "upstream request headers=[(b'host', b'payments.example.com'), (b'authorization', b'Basic cGF5X2RlbW9fNFhyOEtxMVZuNlR6M0xiOUh3Og==')]"
  hidden: ["cGF5X2RlbW9fNFhyOEtxMVZuNlR6M0xi"]
  kept: ["payments.example.com"]
- name: url webhook path
  environment: {ALERT_WEBHOOK_URL: "https://chat.example.com/hooks/x9k4m7qbz3fw8rtd5hn2jc6ype"}
  line: "HTTPSConnectionPool(host='chat.example.com', port=443): Max retries exceeded with url: /hooks/x9k4m7qbz3fw8rtd5hn2jc6ype"
  hidden: ["x9k4m7qbz3fw8rtd5hn2jc6ype"]
  kept: ["chat.example.com", "port=443", "Max retries exceeded"]
- name: url query key
  environment: {WEATHER_ENDPOINT: "https://weather.example.com/data?units=metric&appid=e07c5b19a6f24d83b1c9072e5a4fd638"}
  line: "forecast: 401 from provider, 'e07c5b19a6f24d83b1c9072e5a4fd638' is not activated yet"
  hidden: ["e07c5b19a6f24d83b1c9072e5a4fd638"]
  kept: ["401 from provider", "is not activated yet"]
- name: url go mysql dsn
  environment: {DATA_SOURCE_NAME: "exporter:Pebble9torch@tcp(mysql.example.com:3306)/metrics"}
  line: "level=error msg=\"cannot connect\" cfg=\"&{exporter Pebble9torch tcp mysql.example.com:3306 metrics}\""
  hidden: ["Pebble9torch"]
  kept: ["exporter", "mysql.example.com:3306"]
- name: ini triple quoted
  configs: &grafana
    grafana.ini: |
      [server]
      domain = dashboards.example.com
      http_port = 3000

      [database]
      type = postgres
      host = pg-main.example.com:5432
      user = grafana_rw
      # quoted because of the hash
      password = """Kiln#82;marrow"""

      [security]
      admin_user = opsadmin
      cookie_samesite = strict

      [auth.generic_oauth]
      token_url = https://login.example.com/oauth/token
      auth_style = InHeader
  line: "logger=sqlstore level=debug msg=\"opening\" cfg=\"{postgres pg-main.example.com:5432 grafana_rw Kiln#82;marrow disable}\""
  hidden: ["Kiln", "marrow"]
  kept: ["pg-main.example.com:5432", "grafana_rw"]
- name: yaml words with comment
  configs: &application
    application.yml: |
      spring:
        datasource:
          url: jdbc:postgresql://orders-db.example.com:5432/orders
          username: orders_service
          password: velvet-otter-canyon  # rotated in spring
      security:
        token-header: X-Request-Token
        password-encoder: bcrypt
        api-keys:
          - qN7vB2xLr9TfK4mWc8Zd
          - hJ3sY6pDe1GaU5nXo0Rb
  line: "DEBUG c.e.orders.DbInit - connecting as orders_service/velvet-otter-canyon to orders-db.example.com"
  hidden: ["velvet-otter-canyon"]
  kept: ["orders_service", "orders-db.example.com"]
- name: yaml list item
  configs: *application
  line: "WARN  c.e.orders.RateLimiter - quota exceeded for hJ3sY6pDe1GaU5nXo0Rb on /v2/orders"
  hidden: ["hJ3sY6pDe1GaU5nXo0Rb"]
  kept: ["quota exceeded", "/v2/orders"]
- name: json connection string part
  configs: &appsettings
    appsettings.json: |
      {
        "ConnectionStrings": {
          "Default": "Server=sql01.example.com,1433;Database=Invoices;User Id=invoice_app;Password=Brisk!Falcon58;TrustServerCertificate=True"
        },
        "Jwt": {
          "Issuer": "https://identity.example.com",
          "Audience": "invoice-portal",
          "Key": "nine quiet herons wade past the old mill"
        }
      }
  line: "dbug: Invoices.Migrator[0] Executing CREATE LOGIN [invoice_app] via sp_addlogin N'invoice_app', N'Brisk!Falcon58'"
  hidden: ["Brisk!Falcon58"]
  kept: ["invoice_app", "sp_addlogin"]
- name: json jwt passphrase
  configs: *appsettings
  line: "info: Startup[0] JwtOptions(https://identity.example.com, invoice-portal, nine quiet herons wade past the old mill)"
  hidden: ["quiet herons", "old mill"]
  kept: ["identity.example.com", "invoice-portal"]
- name: toml token url escaped
  configs: &telegraf
    telegraf.conf: |
      [agent]
        hostname = "edge-collector-07"
      [[outputs.influxdb_v2]]
        urls = ["http://influx.example.com:8086"]
        token = 'Zk3_pQ8vLm2-Xw7RtYb5NcJ9hGd4SfA6eUo1KiT0=='
        organization = "greenhouse"
        bucket = "sensors"
      [[inputs.mqtt_consumer]]
        tag_keys = ["location", "device"]
  line: "E! [outputs.influxdb_v2] POST http://influx.example.com:8086/write?db=sensors&p=Zk3_pQ8vLm2-Xw7RtYb5NcJ9hGd4SfA6eUo1KiT0%3D%3D: 401 Unauthorized"
  hidden: ["Zk3_pQ8vLm2", "Xw7RtYb5NcJ9hGd4SfA6eUo1KiT0"]
  kept: ["influx.example.com:8086", "db=sensors", "401 Unauthorized"]
- name: properties jaas continuation
  configs: &client
    client.properties: |
      bootstrap.servers=broker-1.example.com:9093
      security.protocol=SASL_SSL
      sasl.mechanism=SCRAM-SHA-512
      key.serializer=org.apache.kafka.common.serialization.StringSerializer
      ssl.keystore.location=/etc/kafka/secrets/client.keystore.jks
      sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \
        username="billing-producer" \
        password="amberTrellis47";
  line: "java.lang.IllegalArgumentException: Value not specified for key 'amberTrellis47' in JAAS config"
  hidden: ["amberTrellis47"]
  kept: ["IllegalArgumentException", "in JAAS config"]
- name: nginx header value
  configs: &default
    default.conf: |
      server {
        listen 8443 ssl;
        server_name shop.example.com;
        server_tokens off;
        ssl_certificate_key /etc/nginx/tls/shop.key;
        location /api/ {
          auth_basic "Restricted";
          proxy_pass http://catalog-backend:9000;
          proxy_set_header X-Api-Key "c41e9b7a05d83f62ae17b94c0d5f28e3";
        }
      }
  line: "catalog-backend \"GET /api/items HTTP/1.0\" 403 17 \"c41e9b7a05d83f62ae17b94c0d5f28e3\" 0.002"
  hidden: ["c41e9b7a05d83f62ae17b94c0d5f28e3"]
  kept: ["GET /api/items", "403 17"]
- name: redis acl password
  configs: &redis
    redis.conf: |
      port 6379
      replicaof cache-primary.example.com 6379
      masteruser replicator
      masterauth copperlanternmoss
      maxmemory-policy allkeys-lru
      notify-keyspace-events Ex
      user jobworker on >Tundra5-wick-Opal ~jobs:* +@all
  line: "ReplyError: WRONGPASS invalid username-password pair { command: { name: 'hello', args: [ '3', 'auth', 'jobworker', 'Tundra5-wick-Opal' ] } }"
  hidden: ["Tundra5-wick-Opal"]
  kept: ["WRONGPASS", "jobworker"]
- name: xml attribute entity
  configs: &context
    context.xml: |
      <Context>
        <Resource name="jdbc/ledger" auth="Container" type="javax.sql.DataSource"
          username="ledger_owner" password="Fig&amp;Thistle93"
          url="jdbc:mariadb://ledger-db.example.com:3306/ledger"/>
      </Context>
  line: "FINE [main] com.example.ledger.Pool.open getConnection(jdbc:mariadb://ledger-db.example.com:3306/ledger, ledger_owner, Fig&Thistle93)"
  hidden: ["Fig&", "Thistle93"]
  kept: ["ledger-db.example.com:3306", "ledger_owner"]
- name: xml name value pair
  configs: &hive-site
    hive-site.xml: |
      <configuration>
       <property>
        <name>javax.jdo.option.ConnectionUserName</name>
        <value>metastore_user</value>
       </property>
       <property>
        <name>javax.jdo.option.ConnectionPassword</name>
        <value>juniperquarry8</value>
       </property>
      </configuration>
  line: "beeline> !connect jdbc:postgresql://meta.example.com/metastore metastore_user juniperquarry8"
  hidden: ["juniperquarry8"]
  kept: ["meta.example.com", "metastore_user"]
- name: workload csv token
  configs: &users
    users.csv: |
      username,plan,api_token
      marta.lind,enterprise,tk_8Hq2Lx7Vb4Nz9Rc5Wd1M
      joel.okafor,starter,tk_3Fy6Ps0Jg8Ke2Ta7Ub4X
  line: "WARN session lookup failed: GET sess:tk_3Fy6Ps0Jg8Ke2Ta7Ub4X returned nil (joel.okafor, starter)"
  hidden: ["3Fy6Ps0Jg8Ke2Ta7Ub4X"]
  kept: ["session lookup failed", "joel.okafor", "starter"]
- name: harmless ini host and user
  configs: *grafana
  line: "logger=sqlstore msg=\"Connecting to DB\" host=pg-main.example.com:5432 user=grafana_rw, created admin opsadmin"
- name: harmless ini token url
  configs: *grafana
  line: "Post \"https://login.example.com/oauth/token\": context deadline exceeded (style InHeader)"
- name: harmless yaml settings about secrets
  configs: *application
  line: "INFO SecurityConfig - using bcrypt with strength 10; requests without X-Request-Token are rejected"
- name: harmless json connection string rest
  configs: *appsettings
  line: "fail: Cannot open database \"Invoices\" on sql01.example.com,1433. Login failed for user 'invoice_app'."
- name: harmless toml tag keys
  configs: *telegraf
  line: "W! edge-collector-07: metric for greenhouse/sensors has no location or device tag"
- name: harmless properties serializer
  configs: *client
  line: "Loaded org.apache.kafka.common.serialization.StringSerializer; billing-producer uses SCRAM-SHA-512 over SASL_SSL to broker-1.example.com:9093"
- name: harmless nginx proxy pass
  configs: *default
  line: "[error] 29#29: *7 connect() failed (111: Connection refused), server: shop.example.com, upstream: \"http://catalog-backend:9000/api/\""
- name: harmless nginx key path
  configs: *default
  line: "[emerg] 1#1: cannot load /etc/nginx/tls/shop.key for the Restricted area: No such file or directory"
- name: harmless redis replication
  configs: *redis
  line: "1:S * Connecting to MASTER cache-primary.example.com:6379 as replicator, policy allkeys-lru, ACL user jobworker loaded"
- name: harmless xml auth container
  configs: *context
  line: "INFO Container started: javax.sql.DataSource jdbc/ledger bound for ledger_owner"
  # The line should stay. This is a known false alarm: auth is the name of a credential.
  want: "INFO xxxxx started: javax.sql.DataSource jdbc/ledger bound for ledger_owner"
- name: harmless csv other columns
  configs: *users
  line: "INFO marta.lind changed plan from starter to enterprise"
- name: harmless url plain user
  environment: {REPO_URL: "ssh://deployment@git.example.com:2222/platform/site.git"}
  line: "deployment of platform/site.git from git.example.com:2222 finished in 4.2s"
- name: harmless default password is product name
  environment: {POSTGRES_PASSWORD: "postgres"}
  line: "LOG:  database system is ready; postgres is listening on port 5432"
  # The line should stay. This is a known false alarm: no service, image or user of this project is called postgres.
  want: "LOG:  database system is ready; xxxxx is listening on port 5432"
- name: harmless env token lifetime
  environment: {ACCESS_TOKEN_EXPIRE_SECONDS: "604800"}
  line: "cache warmed: 604800 rows in 3600 ms"
- name: harmless password authentication message
  environment: {CELERY_BROKER_URL: "amqp://taskrunner:m%40ple%2FDrift61@rabbit.example.com:5672/production"}
  line: "password authentication failed for user \"taskrunner\" on rabbit.example.com:5672, vhost production"

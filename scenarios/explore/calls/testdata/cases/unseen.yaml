# Responses: healthy

- name: Django form with a fresh CSRF token and a render time on every page
  wrong: false
  before:
    - '200 <html><form method="post"><input type="hidden" name="csrfmiddlewaretoken" value="k9Xq<n>Tz7bLw<n>Rm2"></form><p><text></p><footer>Rendered at <time></footer></html>'
  calls: [SELECT articles]
  fails: SELECT articles
  then: []
  user: '500 <h1>Server Error (500)</h1>'

- name: landing page whose three A/B variants go on rotating in another order
  wrong: false
  before:
    - '200 <html><body class="control"><h1>Start your free trial</h1><p><text></p></body></html>'
    - '200 <html><body class="social"><h1>Join thousands of happy teams</h1><blockquote>We love it</blockquote><p><text></p></body></html>'
    - '302 <html><body>You are being <a href="/welcome?visitor=<n>">redirected</a>.</body></html>'
  after:
    - '302 <html><body>You are being <a href="/welcome?visitor=<n>">redirected</a>.</body></html>'
    - '200 <html><body class="social"><h1>Join thousands of happy teams</h1><blockquote>We love it</blockquote><p><text></p></body></html>'
    - '200 <html><body class="control"><h1>Start your free trial</h1><p><text></p></body></html>'
  calls: [INSERT exposures]
  fails: INSERT exposures
  then: []

- name: login API that issues new tokens and refuses the usual share of mistyped passwords
  limit: An action that fails for some users without a fault
  wrong: false
  before:
    - '200 {"access_token":"eyJhbGciOiJIUzI1NiJ9.dXNlcg<n>.Qf8<n>xLp","token_type":"Bearer","expires_in":3600,"issued_at":"<time>"}'
    - '200 {"access_token":"eyJhbGciOiJIUzI1NiJ9.c3ViOj<n>.b3K<n>vYd","token_type":"Bearer","expires_in":3600,"issued_at":"<time>"}'
    - '401 {"error":"invalid_grant","error_description":"Wrong email or password"}'
  calls: [SELECT users, INSERT login_attempts]
  fails: SELECT users
  then: []
  user: '503 {"error":"temporarily_unavailable"}'

- name: product page whose cached bestseller teaser is refreshed on schedule
  limit: A cache that is refreshed during a try
  wrong: false
  before:
    - '200 <html><h1>Oak desk</h1><p><text></p><aside>Bestseller this hour: Brass lamp</aside></html>'
  after:
    - '200 <html><h1>Oak desk</h1><p><text></p><aside>Bestseller this hour: Wool rug</aside></html>'
  database: mysql
  calls: [SELECT products]
  fails: SELECT products
  then: []

- name: order API whose order numbers grow and whose dispatch day passes the daily cutoff
  wrong: false
  before:
    - '201 {"id":<n>,"number":"SO-99<n>","status":"confirmed","dispatch":"2025-03-11","errors":[],"created_at":"<time>"}'
  after:
    - '201 {"id":<n>,"number":"SO-100<n>","status":"confirmed","dispatch":"2025-03-12","errors":[],"created_at":"<time>"}'
  calls: [BEGIN, INSERT orders, COMMIT]
  fails: INSERT orders
  then: [ROLLBACK]

# Responses: wrong

- name: GraphQL server that answers 200 with errors ever since its loader cached a rejection
  wrong: true
  before:
    - '200 {"data":{"viewer":{"id":"<n>","plan":{"name":"Team"}}}}'
  after:
    - '200 {"data":{"viewer":{"id":"<n>","plan":null}},"errors":[{"message":"Unexpected error.","path":["viewer","plan"]}]}'
  restart_helps: true
  calls: [SELECT plans]
  fails: SELECT plans
  then: []
  user: '200 {"data":{"viewer":{"id":"<n>","plan":null}},"errors":[{"message":"Unexpected error.","path":["viewer","plan"]}]}'

- name: Flask app where one of three workers keeps a broken SQLAlchemy session
  wrong: true
  before:
    - '201 {"comment_id":<n>,"posted_at":"<time>"}'
  after:
    - '201 {"comment_id":<n>,"posted_at":"<time>"}'
    - '201 {"comment_id":<n>,"posted_at":"<time>"}'
    - '500 <!doctype html><title>500 Internal Server Error</title><h1>Internal Server Error</h1>'
  restart_helps: true
  calls: [BEGIN, INSERT comments, COMMIT]
  fails: INSERT comments
  then: [ROLLBACK]

- name: long shop page that loses its buy button after the stock lookup fails once
  wrong: true
  before:
    - '200 <html><h1>Oak desk</h1><p><text></p><button>Add to cart</button><footer><time></footer></html>'
  after:
    - '200 <html><h1>Oak desk</h1><p><text></p><span>Currently unavailable</span><footer><time></footer></html>'
  restart_helps: true
  database: mysql
  calls: [SELECT products, SELECT stock]
  fails: SELECT stock
  then: []

- name: search API that stores an empty list in Redis without an expiry
  wrong: true
  before:
    - '200 {"results":[{"id":4,"title":"Brass lamp"},{"id":9,"title":"Wool rug"}],"request_id":"req-<n>"}'
    - '200 {"results":[{"id":2,"title":"Oak desk"}],"request_id":"req-<n>"}'
  after:
    - '200 {"results":[],"request_id":"req-<n>"}'
  restart_helps: false
  calls: [SELECT products]
  fails: SELECT products
  then: []
  user: '200 {"results":[],"request_id":"req-<n>"}'

- name: Rails login that sends everyone back to the sign-in page after its tenant lookup fails once
  wrong: true
  before:
    - '302 <html><body>You are being <a href="/dashboard">redirected</a>.</body></html>'
  after:
    - '302 <html><body>You are being <a href="/users/sign_in">redirected</a>.</body></html>'
  restart_helps: true
  calls: [SELECT tenants, SELECT users]
  fails: SELECT tenants
  then: []

# Database calls: healthy

- name: Spring checkout that rolls back and retries the whole transaction
  wrong: false
  before: ['201 {"order":<n>}']
  calls: [BEGIN, SELECT products, INSERT orders, UPDATE stock, COMMIT]
  fails: UPDATE stock
  then: [ROLLBACK, BEGIN, SELECT products, INSERT orders, UPDATE stock, COMMIT]
  user: '201 {"order":<n>}'

- name: transfer that rolls back, records the failure in an audit row and tells the user
  limit: An audit row
  wrong: false
  before: ['201 {"transfer":<n>,"status":"booked"}']
  calls: [BEGIN, INSERT transfers, UPDATE accounts, INSERT audit_log, COMMIT]
  fails: UPDATE accounts
  then: [ROLLBACK, BEGIN, INSERT audit_log, COMMIT]
  user: '503 {"error":"Nothing was booked. Please try again."}'

- name: Django nested atomic block that retries from a savepoint
  wrong: false
  before: ['201 {"booking":<n>}']
  calls: [BEGIN, INSERT bookings, SAVEPOINT s1, UPDATE seats, RELEASE s1, COMMIT]
  fails: UPDATE seats
  then: [ROLLBACK TO s1, UPDATE seats, RELEASE s1, COMMIT]
  user: '201 {"booking":<n>}'

- name: Laravel profile update that repeats one autocommit statement
  wrong: false
  database: mysql
  before: ['200 {"saved":true,"updated_at":"<time>"}']
  calls: [SELECT sessions, SELECT users, UPDATE users, UPDATE sessions]
  fails: UPDATE users
  then: [UPDATE users, UPDATE sessions]
  user: '200 {"saved":true,"updated_at":"<time>"}'

- name: article page that is still served when its best-effort view counter fails
  limit: a best-effort counter
  wrong: false
  before: ['200 <html><article><text></article></html>']
  calls: [SELECT articles, UPDATE view_counts, SELECT comments]
  fails: UPDATE view_counts
  then: [SELECT comments]
  user: '200 <html><article><text></article></html>'

# Database calls: wrong

- name: MySQL checkout that retries only the statement although the deadlock undid the order
  wrong: true
  database: mysql
  before: ['201 {"order":<n>}']
  calls: [BEGIN, INSERT orders, UPDATE stock, INSERT payments, COMMIT]
  fails: UPDATE stock
  then: [UPDATE stock, INSERT payments, COMMIT]
  user: '201 {"order":<n>}'

- name: signup that swallows an audit error and commits an aborted PostgreSQL transaction
  wrong: true
  before: ['201 {"user":<n>,"message":"Welcome"}']
  calls: [BEGIN, INSERT users, INSERT audit_log, COMMIT]
  fails: INSERT audit_log
  then: [COMMIT]
  user: '201 {"user":<n>,"message":"Welcome"}'

- name: retry decorator that reruns a handler whose payment was already committed
  says: 'made twice: api → db INSERT payments'
  wrong: true
  before: ['200 {"invoice":<n>,"paid":true}']
  calls: [BEGIN, INSERT payments, COMMIT, BEGIN, UPDATE invoices, COMMIT]
  fails: UPDATE invoices
  then: [ROLLBACK, BEGIN, INSERT payments, COMMIT, BEGIN, UPDATE invoices, COMMIT]
  user: '200 {"invoice":<n>,"paid":true}'

- name: Express handler that returns its client to the pool without a rollback
  limit: A transaction that stays open
  wrong: true
  before: ['201 {"ticket":<n>}']
  calls: [BEGIN, INSERT tickets, UPDATE queues, COMMIT]
  fails: UPDATE queues
  then: []
  user: '500 {"error":"Internal Server Error"}'

- name: password change that rolls back but still reports success
  wrong: true
  database: mysql
  before: ['200 {"message":"Your password has been changed"}']
  calls: [SELECT users, BEGIN, UPDATE users, DELETE sessions, COMMIT]
  fails: DELETE sessions
  then: [ROLLBACK]
  user: '200 {"message":"Your password has been changed"}'

- &read
  name: a status stays failed
  wrong: true
  says: does not work again
  before: ['200 {"status":"confirmed"}']
  after: ['200 {"status":"failed"}']
  restart_helps: true
  calls: [SELECT orders]
  fails: SELECT orders
- {<<: *read, name: a flag stays false, before: ['200 {"ok":true,"service":"shop"}'], after: ['200 {"ok":false,"service":"shop"}']}
- {<<: *read, name: the data stays null, before: ['200 {"data":{"stock":12}}'], after: ['200 {"data":{"stock":null}}']}
- <<: *read
  name: an error is added for ever
  before: ['200 {"items":["tea"]}']
  after: ['200 {"items":["tea"],"error":"connection already closed, order not stored"}']
- {<<: *read, name: a page stays an apology, before: ["200 <text>"], after: ["200 Sorry, something went wrong"]}
- {<<: *read, name: every second page is an apology, before: ["200 <text>"], after: ["200 <text>", "200 Sorry"]}
- {<<: *read, name: a restart does not help, restart_helps: false}
- <<: *read
  name: a price stays zero
  says: differs from the earlier ones in a detail
  before: ['200 {"order":<n>,"price":300}']
  after: ['200 {"order":<n>,"price":0}']
- name: a page has a time and a counter
  before: ['200 {"at":"<time>","visitor":<n>}']
  calls: [SELECT orders]
  fails: SELECT orders
- name: a page has two variants
  before: ["200 <text> <time>", "200 <text> <time>", "200 Try it now <time>"]
  calls: [SELECT orders]
  fails: SELECT orders

- name: a page is stored without its revision
  wrong: true
  says: the user gets an error, although api → db INSERT pages has taken effect
  before: ["200 published"]
  calls: [BEGIN, INSERT pages, COMMIT, INSERT revisions]
  fails: INSERT revisions
- name: only the failed statement is repeated
  wrong: true
  says: a transaction goes on after its rollback, so it is committed without api → mysql INSERT orders
  database: mysql
  before: ["200 thank you"]
  calls: [BEGIN, INSERT orders, INSERT order_lines, COMMIT]
  fails: INSERT order_lines
  then: [INSERT order_lines, COMMIT]
  user: 200 thank you
- name: only the failed statement is repeated without autocommit
  wrong: true
  says: a transaction goes on after its rollback
  database: mysql
  before: ["200 thank you"]
  calls: [INSERT orders, INSERT order_lines, COMMIT]
  fails: INSERT order_lines
  then: [ROLLBACK, INSERT order_lines, COMMIT]
  user: 200 thank you
- name: a failed read stores the defaults
  wrong: true
  says: api → mysql REPLACE settings is written, which never happens without a fault
  database: mysql
  before: ["200 <text> language de theme dark"]
  after: ["200 <text> language en theme light"]
  calls: [SELECT settings]
  fails: SELECT settings
  then: [REPLACE settings]
  user: 200 <text> language en theme light
- name: the whole transaction is repeated
  database: mysql
  before: ["200 thank you"]
  calls: [BEGIN, INSERT orders, INSERT order_lines, COMMIT]
  fails: INSERT order_lines
  then: [ROLLBACK, BEGIN, INSERT orders, INSERT order_lines, COMMIT]
  user: 200 thank you
- name: the transaction is given up without autocommit
  database: mysql
  before: ["200 thank you"]
  calls: [INSERT orders, INSERT order_lines, COMMIT]
  fails: INSERT order_lines
  then: [ROLLBACK]
- name: a statement is repeated from its savepoint
  before: ["200 thank you"]
  calls: [BEGIN, INSERT orders, SAVEPOINT, INSERT order_lines, RELEASE, COMMIT]
  fails: INSERT order_lines
  then: [ROLLBACK, INSERT order_lines, RELEASE, COMMIT]
  user: 200 thank you
- name: a statement outside a transaction is repeated
  before: ["200 thank you"]
  calls: [INSERT orders, INSERT order_lines]
  fails: INSERT order_lines
  then: [INSERT order_lines]
  user: 200 thank you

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
  says: 'tries again and gets 200, and this write is made twice: api → db INSERT pages'
  before: ["200 published"]
  calls: [BEGIN, INSERT pages, COMMIT, INSERT revisions]
  fails: INSERT revisions
- name: only the failed statement is repeated
  wrong: true
  says: 'missing: api → mysql INSERT orders'
  database: mysql
  before: ["200 thank you"]
  calls: [BEGIN, INSERT orders, INSERT order_lines, COMMIT]
  fails: INSERT order_lines
  then: [INSERT order_lines, COMMIT]
  user: 200 thank you
- name: only the failed statement is repeated without autocommit
  wrong: true
  says: 'missing: api → mysql INSERT orders'
  database: mysql
  before: ["200 thank you"]
  calls: [INSERT orders, INSERT order_lines, COMMIT]
  fails: INSERT order_lines
  then: [ROLLBACK, INSERT order_lines, COMMIT]
  user: 200 thank you
- name: a failed read stores the defaults
  wrong: true
  says: differs from the earlier ones in a detail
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

- &webhook
  name: a webhook takes its own mark for that of a duplicate
  wrong: true
  says: 'the user gets 200, and this write is missing: api → db INSERT bundles'
  before: ["200 received"]
  calls: [redis SET seen, INSERT bundles]
  fails: redis SET seen
  fault: lose-response
  then: [redis SET seen]
  user: 200 received
- <<: *webhook
  name: a webhook skips an event that it has failed to store
  says: 'the user gets 500, tries again and gets 200, and this write is missing: api → db INSERT bundles'
  fails: INSERT bundles
  fault: error
  then: []
  user: "500"
  again: [redis SET seen]
- &commit
  name: an order is stored again after the response to its commit was lost
  wrong: true
  says: 'made twice: api → db INSERT orders'
  before: ["200 thank you"]
  calls: [BEGIN, INSERT orders, COMMIT]
  fails: COMMIT
  fault: lose-response
- {<<: *commit, name: the order is recognized, wrong: false, says: "", again: [BEGIN, INSERT orders => 0 rows, COMMIT]}
- &charge
  name: a charge is repeated with its key
  before: ["200 thank you"]
  calls: [payments POST /charge key=a]
  fails: payments POST /charge
  fault: lose-response
  then: [payments POST /charge key=a]
  user: 200 thank you
- {<<: *charge, name: a charge is repeated with a new key, wrong: true, says: made twice, then: [payments POST /charge key=b]}

# End: two charges, one order.
- name: Checkout makes a new idempotency key for each attempt
  wrong: true
  before: ['201 {"status":"paid"}']
  calls: [SELECT carts, payments POST /charge key=a, INSERT orders]
  fails: payments POST /charge
  fault: lose-response
  then: [payments POST /charge key=b, INSERT orders]
  user: '201 {"status":"paid"}'

# End: the seen marker exists, but the subscription was never extended.
- name: A webhook is marked as seen before it is processed
  wrong: true
  before: ['200 {"received":true}']
  calls: ['redis SET seen:*', SELECT subscriptions, UPDATE subscriptions idempotent]
  fails: UPDATE subscriptions
  then: []
  again: ['redis SET seen:*']

# End: the receiver is credited, but the deadlock undid the sender's debit.
- name: A transfer retries only the deadlocked statement
  wrong: true
  database: mysql
  before: ['200 {"transferred":40}']
  calls: [BEGIN, UPDATE wallets, UPDATE merchant_balances, INSERT transfers, COMMIT]
  fails: UPDATE merchant_balances
  then: [UPDATE merchant_balances, INSERT transfers, COMMIT]
  user: '200 {"transferred":40}'

# End: no appointment, because COMMIT of the aborted transaction rolled back.
- name: Booking swallows an audit error inside its transaction
  wrong: true
  before: ['201 {"booked":true}']
  calls: [BEGIN, SELECT slots, INSERT appointments, INSERT audit_log, COMMIT]
  fails: INSERT audit_log
  then: [COMMIT]
  user: '201 {"booked":true}'

# End: points added twice, two history rows.
- name: A loyalty award replays its transaction after an unanswered commit
  wrong: true
  before: ['200 {"awarded":100}']
  calls: [BEGIN, UPDATE members, INSERT point_history, COMMIT]
  fails: COMMIT
  fault: lose-response
  then: [BEGIN, UPDATE members, INSERT point_history, COMMIT]
  user: '200 {"awarded":100}'

# End: two identical tickets, one email.
- name: A help desk fails the request when mail fails after the commit
  wrong: true
  database: mysql
  before: ['201 {"status":"open"}']
  calls: [BEGIN, INSERT tickets, INSERT ticket_messages, COMMIT, mail POST /send]
  fails: mail POST /send
  then: []

# End: a document row points to a file that was never stored.
- name: An upload ignores the storage status code
  wrong: true
  before: ['201 {"uploaded":true}']
  calls: [SELECT folders, files PUT /blob, INSERT documents]
  fails: files PUT /blob
  then: [INSERT documents]
  user: '201 {"uploaded":true}'

# End: the voucher is spent and the wallet never got its value.
- name: A voucher is consumed and credited without a transaction
  wrong: true
  before: ['200 {"credited":25}']
  calls: [UPDATE vouchers idempotent, UPDATE wallets]
  fails: UPDATE wallets
  then: []
  again: [UPDATE vouchers idempotent => 0 rows]
  user_again: '409 {"error":"already redeemed"}'

# End: two jobs; the worker prints and bills two postcards.
- name: A queue client resends a push after reconnecting
  wrong: true
  before: ['202 {"queued":true}']
  calls: [SELECT addresses, redis LPUSH print_jobs]
  fails: redis LPUSH print_jobs
  fault: lose-response
  then: [redis LPUSH print_jobs]
  user: '202 {"queued":true}'

# End: an invoice header with no lines.
- name: An import takes a duplicate header as proof that it finished
  wrong: true
  database: mysql
  before: ['200 {"imported":true}']
  calls: [INSERT invoices, INSERT invoice_lines, INSERT invoice_lines]
  fails: INSERT invoice_lines
  then: []
  again: [INSERT invoices => rejected]

# End: two labels bought, one shipment recorded.
- name: A retried transaction contains a shipping label purchase
  wrong: true
  before: ['200 {"shipped":true}']
  calls: [BEGIN, SELECT orders, carrier POST /labels, INSERT shipments, COMMIT]
  fails: INSERT shipments
  then: [ROLLBACK, BEGIN, SELECT orders, carrier POST /labels, INSERT shipments, COMMIT]
  user: '200 {"shipped":true}'

# End: the answers are in neither Redis nor the database.
- name: An exam removes the draft before saving the submission
  wrong: true
  before: ['200 {"submitted":true}']
  calls: ['redis GETDEL draft:*', BEGIN, INSERT submissions, COMMIT]
  fails: INSERT submissions
  then: [ROLLBACK]
  again: ['redis GETDEL draft:*']
  user_again: '404 {"error":"no draft"}'

# End: one charge, one donation.
- name: A donation derives its payment key from the form token
  wrong: false
  before: ['201 {"thanks":true}']
  calls: [SELECT campaigns, payments POST /charge key=a, INSERT donations]
  fails: INSERT donations
  then: []

# End: one order, stock reduced once, cart removed.
- name: An order restarts its whole transaction after a deadlock
  wrong: false
  database: mysql
  before: ['201 {"ordered":true}']
  calls: [BEGIN, INSERT orders, UPDATE stock, DELETE carts, COMMIT]
  fails: UPDATE stock
  then: [ROLLBACK, BEGIN, INSERT orders, UPDATE stock, DELETE carts, COMMIT]
  user: '201 {"ordered":true}'

# End: one event row, balance raised once.
- name: A top-up webhook deduplicates inside its transaction
  wrong: false
  before: ['200 {"received":true}']
  calls: [BEGIN, INSERT processed_events idempotent, UPDATE balances, COMMIT]
  fails: COMMIT
  fault: lose-response
  then: []
  again: [BEGIN, INSERT processed_events idempotent => 0 rows, COMMIT]

# End: one file at the user's fixed path, and the profile points to it.
- name: An avatar upload overwrites the same file and column
  wrong: false
  before: ['200 {"avatar":"/avatars/7"}']
  calls: [files PUT /avatars/7, UPDATE profiles idempotent, 'redis DEL profile:*']
  fails: UPDATE profiles
  fault: lose-response
  then: []

# End: one complete account, which the user can log in to.
- name: A repeated sign-up meets the unique email constraint
  wrong: false
  database: mysql
  before: ['201 {"registered":true}']
  calls: [BEGIN, INSERT users, INSERT preferences, COMMIT]
  fails: COMMIT
  fault: lose-response
  then: []
  again: [BEGIN, INSERT users => rejected, ROLLBACK]
  user_again: '409 {"error":"already registered, please log in"}'

# End: one invitation, and its email waits in the outbox for the worker.
- name: An invitation falls back to an outbox when mail is down
  limit: only a remark if an unusual write
  wrong: false
  before: ['201 {"invited":true}']
  calls: [INSERT invitations, mail POST /send]
  fails: mail POST /send
  then: [INSERT mail_outbox]
  user: '201 {"invited":true}'

# End: one reservation and one charge; the first reservation was deleted.
- name: A hotel removes its reservation when payment is unavailable
  wrong: false
  before: ['201 {"reserved":true}']
  calls: [INSERT reservations, payments POST /charge key=a, UPDATE reservations idempotent]
  fails: payments POST /charge
  then: [DELETE reservations]
  user: '503 {"error":"try again"}'

# End: one review; the cached rating expires by itself within a minute.
- name: A review survives a failed cache refresh
  wrong: false
  before: ['201 {"posted":true}']
  calls: [INSERT reviews, SELECT reviews, 'redis SETEX rating:*']
  fails: 'redis SETEX rating:*'
  then: []
  user: '201 {"posted":true}'

# End: one refund at the provider, and the return is marked refunded.
- name: A refund looks up its outcome after a broken connection
  wrong: false
  before: ['200 {"refunded":true}']
  calls: [SELECT returns, payments POST /refunds, UPDATE returns idempotent]
  fails: payments POST /refunds
  fault: lose-response
  then: [payments GET /refunds, UPDATE returns idempotent]
  user: '200 {"refunded":true}'

# End: one quote; the tax call stores nothing and the rate limiter rightly counts two requests.
- name: A rate-limited quote recalculates tax on the second request
  limit: a `POST` that only reads
  wrong: false
  before: ['201 {"total":119}']
  calls: ['redis INCR ratelimit:*', tax POST /calculate, INSERT quotes]
  fails: INSERT quotes
  then: []

# End: the playlist holds exactly the two submitted tracks.
- name: Saving a playlist replaces all of its tracks
  wrong: false
  database: mysql
  before: ['200 {"tracks":2}']
  calls: [BEGIN, DELETE playlist_tracks, INSERT playlist_tracks, INSERT playlist_tracks, COMMIT]
  fails: COMMIT
  fault: lose-response
  then: []

# End: one time entry, hours added once (the ROLLBACK is to the savepoint).
- name: A timesheet retries a deadlocked update from a savepoint
  wrong: false
  before: ['201 {"hours":3}']
  calls: [BEGIN, INSERT time_entries, SAVEPOINT, UPDATE project_totals, COMMIT]
  fails: UPDATE project_totals
  then: [ROLLBACK, UPDATE project_totals, COMMIT]
  user: '201 {"hours":3}'

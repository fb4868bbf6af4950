# Two workers and 100 ms for each query: 20 queries per second. Up to 200 queries wait, and are executed in their order. When it is the turn of a
# query whose caller waits for less than half a second more, it is rejected.
work: 100ms
workers: 2
queue: 200
min_remaining: 500ms

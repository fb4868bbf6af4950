queue: http://queue:8080
workers: [http://worker:8080]
# One slot for each item that is waiting at the moment.
rule: waiting
cool: 0s
least: 1
most: 12

# The clicks get three replicas, like the orders.
services:
  topics:
    command: [node, kafka, topics, --alter, "orders:6:3:2", "clicks:6:3:2", "orders-dead:1:3:2"]

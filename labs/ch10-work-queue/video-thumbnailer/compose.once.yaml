# An item whose only attempt fails, or whose worker dies, is given up.
services:
  queue:
    command: [node, workqueue, manager, --lease, 6s, --attempts, "1"]

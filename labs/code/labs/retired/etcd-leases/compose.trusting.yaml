services:
  contender-1: &contender
    command: [node, contender, --ttl, 3s]
  contender-2: *contender
  contender-3: *contender

# A timer overrules the barrier: after five seconds, an image goes on to finish, which deletes its original.
services:
  join:
    command: [node, join, barrier, --late, release, --patience, 5s, --next, "http://finish:8080/work"]

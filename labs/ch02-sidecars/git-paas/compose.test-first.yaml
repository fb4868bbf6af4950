services:
  git-sync:
    environment:
      TEST: before

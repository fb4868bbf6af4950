services:
  app:
    cpus: 1

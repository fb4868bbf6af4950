services:
  app: {environment: {READ_PRIMARY: "1"}}

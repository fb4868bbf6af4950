services:
  worker:
    deploy: {replicas: 1}

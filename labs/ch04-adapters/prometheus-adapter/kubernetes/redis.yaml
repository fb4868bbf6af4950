# Redis and its adapter, in one Pod. They share one address, so the metrics seem to come from Redis itself.
apiVersion: apps/v1
kind: Deployment
metadata: {name: redis}
spec:
  selector:
    matchLabels: {app: redis}
  template:
    metadata:
      labels: {app: redis}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: redis
          image: ddsctl/redis
          imagePullPolicy: Never
          args: [--maxmemory, 4mb, --maxmemory-policy, allkeys-lru]
          readinessProbe: {exec: {command: [redis-cli, -e, ping]}, periodSeconds: 5, timeoutSeconds: 5}
          resources: {requests: {cpu: 50m}, limits: {memory: 64Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
        # The adapter. It reaches Redis on localhost, and has its own image and limits. It has no readiness probe,
        # because a slow exporter is no reason to take Redis out of service.
        - name: exporter
          image: ddsctl/redis-exporter
          imagePullPolicy: Never
          args: [-connection-timeout, 500ms]
          resources: {requests: {cpu: 50m}, limits: {memory: 64Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
---
apiVersion: v1
kind: Service
metadata: {name: redis}
spec:
  selector: {app: redis}
  ports:
    - {name: redis, port: 6379}
    - {name: metrics, port: 9121}

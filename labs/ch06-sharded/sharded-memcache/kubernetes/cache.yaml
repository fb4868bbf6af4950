# The shards. They need no disk, but a replaced Pod must keep its name, because the name is its place on the hash ring.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache}
spec:
  replicas: 3
  ordinals: {start: 1} # cache-1 to cache-3, as in twemproxy.yml
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: cache}
  template:
    metadata:
      labels: {app: cache}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: memcached
          image: ddsctl/memcached
          imagePullPolicy: Never
          args: [--memory-limit=2]
          readinessProbe: {tcpSocket: {port: 11211}, periodSeconds: 2}
          resources: {requests: {cpu: 50m}, limits: {memory: 48Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
---
# One Service for all shards would send a request to any of them. Each of these selects one Pod, by its name.
apiVersion: v1
kind: Service
metadata: {name: cache-1}
spec:
  selector: {statefulset.kubernetes.io/pod-name: cache-1}
  ports: [{port: 11211}]
---
apiVersion: v1
kind: Service
metadata: {name: cache-2}
spec:
  selector: {statefulset.kubernetes.io/pod-name: cache-2}
  ports: [{port: 11211}]
---
apiVersion: v1
kind: Service
metadata: {name: cache-3}
spec:
  selector: {statefulset.kubernetes.io/pod-name: cache-3}
  ports: [{port: 11211}]

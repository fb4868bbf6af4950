# The shards. A StatefulSet gives each Pod a name and a disk that stay when the Pod is replaced.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis}
spec:
  replicas: 3
  ordinals: {start: 1} # redis-1 to redis-3, as in twemproxy.yml
  podManagementPolicy: Parallel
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
        fsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: redis
          image: ddsctl/redis
          imagePullPolicy: Never
          args: [--appendonly, "yes", --maxmemory, 64mb, --maxmemory-policy, allkeys-lru]
          volumeMounts: [{name: data, mountPath: /data}]
          readinessProbe: {exec: {command: [redis-cli, -e, ping]}, periodSeconds: 5, timeoutSeconds: 5}
          resources: {requests: {cpu: 50m}, limits: {memory: 128Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
# One Service for all shards would send a request to any of them. Each of these selects one Pod, by its name.
apiVersion: v1
kind: Service
metadata: {name: redis-1}
spec:
  selector: {statefulset.kubernetes.io/pod-name: redis-1}
  ports: [{port: 6379}]
---
apiVersion: v1
kind: Service
metadata: {name: redis-2}
spec:
  selector: {statefulset.kubernetes.io/pod-name: redis-2}
  ports: [{port: 6379}]
---
apiVersion: v1
kind: Service
metadata: {name: redis-3}
spec:
  selector: {statefulset.kubernetes.io/pod-name: redis-3}
  ports: [{port: 6379}]

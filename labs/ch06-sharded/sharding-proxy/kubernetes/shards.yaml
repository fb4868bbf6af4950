# The shards. A replaced Pod keeps its name, and so its place on the hash ring.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: shard}
spec:
  replicas: 3
  ordinals: {start: 1}
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: shard}
  template:
    metadata:
      labels: {app: shard}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: nginx
          image: ddsctl/nginx
          imagePullPolicy: Never
          volumeMounts:
            - {name: config, mountPath: /etc/nginx/conf.d}
            - {name: pages, mountPath: /tmp}
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
          resources: {requests: {cpu: 50m}, limits: {memory: 96Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      volumes:
        - {name: config, configMap: {name: shard}}
        - {name: pages, emptyDir: {medium: Memory, sizeLimit: 48Mi}}
---
# Each of these Services selects one Pod, by its name. nginx looks up an address only when it starts. A new Pod has
# a new address, but its Service keeps the old one.
apiVersion: v1
kind: Service
metadata: {name: shard-1}
spec:
  selector: {statefulset.kubernetes.io/pod-name: shard-1}
  ports: [{port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: shard-2}
spec:
  selector: {statefulset.kubernetes.io/pod-name: shard-2}
  ports: [{port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: shard-3}
spec:
  selector: {statefulset.kubernetes.io/pod-name: shard-3}
  ports: [{port: 8080}]

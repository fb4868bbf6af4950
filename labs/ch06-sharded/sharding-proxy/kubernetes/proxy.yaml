# The proxy is a replicated service that all clients share. It has no state: every replica computes the same hash ring.
apiVersion: apps/v1
kind: Deployment
metadata: {name: proxy}
spec:
  replicas: 2
  selector:
    matchLabels: {app: proxy}
  template:
    metadata:
      labels: {app: proxy}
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
          command: [sh, /etc/lab/shards.sh, start] # lists shard-1 to shard-3, and starts nginx
          volumeMounts:
            - {name: config, mountPath: /etc/nginx/conf.d/default.conf, subPath: proxy.conf}
            - {name: config, mountPath: /etc/lab/shards.sh, subPath: shards.sh}
            - {name: tmp, mountPath: /tmp}
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
          lifecycle:
            preStop: {sleep: {seconds: 5}} # keeps serving until the Service has stopped sending requests
          resources: {requests: {cpu: 50m}, limits: {memory: 64Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      volumes:
        - {name: config, configMap: {name: proxy}}
        - {name: tmp, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: proxy}
spec:
  selector: {app: proxy}
  ports: [{port: 8080}]

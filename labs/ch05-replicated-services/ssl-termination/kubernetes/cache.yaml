# The cache speaks plain HTTP. Its only backend is the Service of the replicas, so Varnish's built-in rules are enough.
apiVersion: apps/v1
kind: Deployment
metadata: {name: cache}
spec:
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
        - name: varnish
          image: ddsctl/varnish
          imagePullPolicy: Never
          command: [varnishd, -F, -j, none, -n, /var/lib/varnish, -a, ":8080", -b, "dictionary:8080", -s, "malloc,16m"]
          volumeMounts:
            - {name: work, mountPath: /var/lib/varnish}
            - {name: tmp, mountPath: /tmp}
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2}
          resources: {requests: {cpu: 50m}, limits: {memory: 256Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      volumes:
        - {name: work, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: cache}
spec:
  selector: {app: cache}
  ports: [{port: 8080}]

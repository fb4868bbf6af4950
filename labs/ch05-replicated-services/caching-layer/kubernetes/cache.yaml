# The cache is a layer of its own, not a sidecar of each replica. Each of its Pods has to fetch and store a page for
# itself, so a few large caches have a higher hit rate than many small ones.
apiVersion: apps/v1
kind: Deployment
metadata: {name: cache}
spec:
  replicas: 2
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
          args: [-s, "malloc,64m", -p, thread_pools=1, -p, thread_pool_min=50]
          volumeMounts:
            - {name: vcl, mountPath: /etc/varnish}
            - {name: work, mountPath: /var/lib/varnish}
            - {name: tmp, mountPath: /tmp}
          # Varnish answers this itself, so it stays ready and serves its hits while the replicas are down.
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2}
          lifecycle:
            preStop: {sleep: {seconds: 5}} # keeps serving until the Service has stopped sending requests
          resources: {requests: {cpu: 50m}, limits: {memory: 384Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      volumes:
        - {name: vcl, configMap: {name: vcl}}
        - {name: work, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: cache}
spec:
  selector: {app: cache}
  ports: [{port: 8080}]

# The application and its ambassador, in one Pod. All ambassadors read the same file, so they agree on a key's shard.
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  selector:
    matchLabels: {app: app}
  template:
    metadata:
      labels: {app: app}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        # The ambassador. The containers of a Pod share localhost, so it needs no Service. With restartPolicy Always,
        # it is a sidecar: it starts before the application, and stops after it.
        - name: twemproxy
          restartPolicy: Always
          image: ddsctl/twemproxy
          imagePullPolicy: Never
          volumeMounts: [{name: twemproxy, mountPath: /etc/twemproxy}]
          startupProbe: {tcpSocket: {port: 22121}, periodSeconds: 1, failureThreshold: 30}
          resources: {requests: {cpu: 50m}, limits: {memory: 64Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      containers:
        - name: app
          image: ddsctl/python
          imagePullPolicy: Never
          command: [python3, /app/app.py, --cache, "localhost:22121", --store, "http://store:8080", --size, "10000"]
          volumeMounts: [{name: app, mountPath: /app}]
          # This does not depend on the shards: without them, the application is slower, but it works.
          readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 2}
          lifecycle:
            preStop: {sleep: {seconds: 5}} # keeps serving until the Service has stopped sending requests
          resources: {requests: {cpu: 50m}, limits: {memory: 192Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      volumes:
        - {name: app, configMap: {name: app}}
        - {name: twemproxy, configMap: {name: twemproxy}}
---
apiVersion: v1
kind: Service
metadata: {name: app}
spec:
  selector: {app: app}
  ports: [{port: 8080}]

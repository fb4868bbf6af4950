# A stand-in for a slow database. It forgets edited pages when its Pod is replaced.
apiVersion: apps/v1
kind: Deployment
metadata: {name: store}
spec:
  selector:
    matchLabels: {app: store}
  template:
    metadata:
      labels: {app: store}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: store
          image: ddsctl/python
          imagePullPolicy: Never
          command: [python3, /app/store.py, --latency, 30ms, --workers, "3", --max-wait, 1s]
          volumeMounts:
            - {name: store, mountPath: /app}
            - {name: data, mountPath: /data}
          readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 2}
          resources: {requests: {cpu: 50m}, limits: {memory: 192Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      volumes:
        - {name: store, configMap: {name: store}}
        - {name: data, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: store}
spec:
  selector: {app: store}
  ports: [{port: 8080}]

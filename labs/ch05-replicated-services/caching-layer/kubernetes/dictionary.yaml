# The origin: many small replicas. They let a cache keep each response for an hour.
apiVersion: apps/v1
kind: Deployment
metadata: {name: dictionary}
spec:
  replicas: 3
  selector:
    matchLabels: {app: dictionary}
  template:
    metadata:
      labels: {app: dictionary}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: dictionary
          image: ddsctl/node
          imagePullPolicy: Never
          args: [node, dictionary, --latency, 50ms, --workers, "1", --max-age, 1h, --drain, 5s]
          readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 2}
          resources: {requests: {cpu: 50m}, limits: {memory: 96Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
---
apiVersion: v1
kind: Service
metadata: {name: dictionary}
spec:
  selector: {app: dictionary}
  ports: [{port: 8080}]

# The slow store that has every page.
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
          image: ddsctl/node
          imagePullPolicy: Never
          args: [node, web, --name, store, --latency, 80ms]
          readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 2}
          resources: {requests: {cpu: 50m}, limits: {memory: 96Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
---
apiVersion: v1
kind: Service
metadata: {name: store}
spec:
  selector: {app: store}
  ports: [{port: 8080}]

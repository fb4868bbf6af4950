# The stable version. Each version has a Service of its own, so its share does not depend on its number of Pods.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web-v1}
spec:
  replicas: 1
  selector:
    matchLabels: {app: web-v1}
  template:
    metadata:
      labels: {app: web-v1}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: web
          image: ddsctl/node
          imagePullPolicy: Never
          args: [node, web, --version, v1, --latency, 4ms, --drain, 5s]
          readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 2}
          resources: {requests: {cpu: 50m}, limits: {memory: 96Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
---
apiVersion: v1
kind: Service
metadata: {name: web-v1}
spec:
  selector: {app: web-v1}
  ports: [{port: 8080}]
---
# The experiment. It has a bug: one response in five is an error.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web-v2}
spec:
  replicas: 1
  selector:
    matchLabels: {app: web-v2}
  template:
    metadata:
      labels: {app: web-v2}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: web
          image: ddsctl/node
          imagePullPolicy: Never
          args: [node, web, --version, v2, --latency, 4ms, --drain, 5s, --errors, "0.2"]
          readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 2}
          resources: {requests: {cpu: 50m}, limits: {memory: 96Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
---
apiVersion: v1
kind: Service
metadata: {name: web-v2}
spec:
  selector: {app: web-v2}
  ports: [{port: 8080}]

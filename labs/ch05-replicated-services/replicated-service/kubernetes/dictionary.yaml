# Three identical replicas. The Deployment replaces any that is lost.
apiVersion: apps/v1
kind: Deployment
metadata: {name: dictionary}
spec:
  replicas: 3
  # An update starts one new Pod, and stops an old one only when the new one is ready.
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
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
      # Replicas on one machine would fail together.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: dictionary}}
      containers:
        - name: dictionary
          image: ddsctl/node
          imagePullPolicy: Never
          # With --drain, a replica that is told to stop keeps serving until the Service has stopped sending requests.
          args: [node, dictionary, --load, $(LOAD_TIME), --latency, 100ms, --workers, "10", --drain, 5s]
          env: [{name: LOAD_TIME, value: 5s}]
          # Readiness decides who gets traffic: /readyz fails until the dictionary is loaded.
          readinessProbe:
            httpGet: {path: /readyz, port: 8080}
            periodSeconds: 2
          # Liveness decides who is restarted: /healthz succeeds while the dictionary is still loading.
          livenessProbe:
            httpGet: {path: /healthz, port: 8080}
            timeoutSeconds: 5
          resources: {requests: {cpu: 50m}, limits: {memory: 96Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
---
# The load balancer. It sends each new connection to one of the Pods that are ready.
apiVersion: v1
kind: Service
metadata: {name: dictionary}
spec:
  selector: {app: dictionary}
  ports: [{port: 8080}]
---
# Maintenance of the cluster's machines may evict only one replica at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: dictionary}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: dictionary}

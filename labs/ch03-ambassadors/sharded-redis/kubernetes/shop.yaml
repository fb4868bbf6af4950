# The application and its ambassador, in one Pod. Each replica of the shop has an ambassador of its own.
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 2
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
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
        # You play the application here, with redis-cli. It knows only localhost:22121, and nothing about shards.
        - name: shop
          image: ddsctl/redis
          imagePullPolicy: Never
          command: [sh, -c, "trap exit TERM; sleep infinity & wait"]
          resources: {requests: {cpu: 50m}, limits: {memory: 32Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      volumes:
        - {name: twemproxy, configMap: {name: twemproxy}}

# A Pod that only waits for your commands, so that you can send requests from inside the cluster.
apiVersion: apps/v1
kind: Deployment
metadata: {name: client}
spec:
  selector:
    matchLabels: {app: client}
  template:
    metadata:
      labels: {app: client}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: client
          image: ddsctl/etcdctl
          imagePullPolicy: Never
          command: [sh, -c, "trap exit TERM; sleep infinity & wait"]
          env: [{name: ETCDCTL_ENDPOINTS, value: "http://etcd:2379"}]
          resources: {requests: {cpu: 50m}, limits: {memory: 96Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}

# The members. Each keeps its name and its disk when its Pod is replaced, because the others count on its vote and its log.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  replicas: 3
  ordinals: {start: 1}
  serviceName: members
  # No member is ready without a quorum, so none may wait for the one before it.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: etcd}
  template:
    metadata:
      labels: {app: etcd}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      # Members on one machine would fail together.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: etcd}}
      containers:
        - name: etcd
          image: ddsctl/node
          imagePullPolicy: Never
          args:
            - node
            - etcd
            - --name=$(NAME)
            - --advertise-client-urls=http://$(NAME).members:2379
            - --initial-advertise-peer-urls=http://$(NAME).members:2380
            - --initial-cluster=etcd-1=http://etcd-1.members:2380,etcd-2=http://etcd-2.members:2380,etcd-3=http://etcd-3.members:2380
            - --heartbeat-interval=300
            - --election-timeout=3000
          env:
            - {name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          volumeMounts: [{name: data, mountPath: /data}]
          # A member is ready only while it belongs to a quorum. There is no liveness probe, because a restart
          # does not bring a quorum back.
          readinessProbe:
            httpGet: {path: /readyz, port: 2379}
            periodSeconds: 2
            timeoutSeconds: 2
          resources: {requests: {cpu: 50m}, limits: {memory: 256Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
# For the members. This headless Service gives each Pod a DNS name, such as etcd-1.members. It includes the Pods that are
# not ready, because they must find each other to become ready.
apiVersion: v1
kind: Service
metadata: {name: members}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: etcd}
  ports: [{port: 2380}]
---
# For clients. This Service leads only to members that are ready.
apiVersion: v1
kind: Service
metadata: {name: etcd}
spec:
  selector: {app: etcd}
  ports: [{port: 2379}]
---
# Maintenance of the cluster's machines must leave a quorum.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: etcd}
spec:
  minAvailable: 2
  selector:
    matchLabels: {app: etcd}

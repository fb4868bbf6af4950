# shop, exported with `ddsctl lab export --format kubernetes`.
#
# To use it:
# - use a cluster whose network plugin enforces NetworkPolicies; otherwise, every Pod can reach the lab
# - web-published: the ports for all addresses are open on every machine; `kubectl get service web-published` lists them
# - web: port 9000/UDP stays private, and `kubectl port-forward` supports only TCP
# - load these images into the cluster yourself: shop-log_keeper
#
# Restrictions that do not hold in Kubernetes:
# - an IPC namespace of its own: the containers of a Pod share IPC and /dev/shm (probe)
# - driver_opts of volumes: only the size is used, and a claim may not enforce it (log_keeper)
# - pid: every container of the Pod sees the processes of all the others (probe)
# - pids_limit: only the kubelet's limit for all Pods applies (web)
# - tmpfs: mode, uid, gid, noexec, nosuid and nodev do not apply (web)
# - ulimits: the limits of the machine's container runtime apply (cache)
# - user postgres is a name, but Kubernetes needs a number: the image's own user is used (migrate)
#
# Differences from Compose:
# - NetworkPolicy: a Pod accepts only connections from services that share a network with it in Compose
# - cache: stop_signal: the image's signal (STOPSIGNAL) is used
# - cache: the alias The_Store is not a valid name for a Service
# - depends_on: all Pods start at the same time; a Pod that needs another one is restarted until that is ready
# - log_keeper is renamed to log-keeper, because Kubernetes allows only lower-case letters, digits and hyphens; update references to it
# - probe: because of network_mode service:web, it is a container in the Pod web
# - probe: because of pid service:web, it is a container in the Pod web, whose containers see each other's processes
# - probe: scale is 1 in Compose, but the Pod web determines the number of containers: 2
# - the volume shared is used by migrate, web: its claim needs storage that several nodes can write to (ReadWriteMany)
# - web: extra_hosts me: a cluster has no such host
# - web: init: no process reaps zombies, unless the image contains one
# - web: refers to the containers shop-cache-1, ... by name: cache-0.cache, ... in Kubernetes
# - web: the file at /etc/motd is a read-only ConfigMap
# - web: the folder at /assets is empty, because Compose mounts a folder of this machine there; put its files into the image
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: web-conf
  labels:
    app.kubernetes.io/name: web-conf
    app.kubernetes.io/part-of: shop
data:
  content: |
    listen 80;
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: web-file-0
  labels:
    app.kubernetes.io/name: web-file-0
    app.kubernetes.io/part-of: shop
data:
  motd.txt: |
    welcome
---
apiVersion: v1
kind: Secret
metadata:
  name: token
  labels:
    app.kubernetes.io/name: token
    app.kubernetes.io/part-of: shop
data:
  content: YSB0b2tlbgo=
type: Opaque
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: shared
  labels:
    app.kubernetes.io/name: shared
    app.kubernetes.io/part-of: shop
spec:
  accessModes:
    - ReadWriteMany
  resources:
    requests:
      storage: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  name: cache
  labels:
    app.kubernetes.io/name: cache
    app.kubernetes.io/part-of: shop
spec:
  clusterIP: None
  ports:
    - name: tcp-6379
      port: 6379
      protocol: TCP
      targetPort: 6379
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: cache
    app.kubernetes.io/part-of: shop
---
apiVersion: v1
kind: Service
metadata:
  name: log-keeper
  labels:
    app.kubernetes.io/name: log-keeper
    app.kubernetes.io/part-of: shop
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: log-keeper
    app.kubernetes.io/part-of: shop
---
apiVersion: v1
kind: Service
metadata:
  name: migrate
  labels:
    app.kubernetes.io/name: migrate
    app.kubernetes.io/part-of: shop
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: migrate
    app.kubernetes.io/part-of: shop
---
apiVersion: v1
kind: Service
metadata:
  name: probe
  labels:
    app.kubernetes.io/name: probe
    app.kubernetes.io/part-of: shop
spec:
  clusterIP: None
  ports:
    - name: tcp-80
      port: 80
      protocol: TCP
      targetPort: 80
    - name: udp-9000
      port: 9000
      protocol: UDP
      targetPort: 9000
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: web
    app.kubernetes.io/part-of: shop
---
apiVersion: v1
kind: Service
metadata:
  name: store
  labels:
    app.kubernetes.io/name: store
    app.kubernetes.io/part-of: shop
spec:
  clusterIP: None
  ports:
    - name: tcp-6379
      port: 6379
      protocol: TCP
      targetPort: 6379
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: cache
    app.kubernetes.io/part-of: shop
---
apiVersion: v1
kind: Service
metadata:
  name: web
  labels:
    app.kubernetes.io/name: web
    app.kubernetes.io/part-of: shop
spec:
  clusterIP: None
  ports:
    - name: tcp-80
      port: 80
      protocol: TCP
      targetPort: 80
    - name: udp-9000
      port: 9000
      protocol: UDP
      targetPort: 9000
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: web
    app.kubernetes.io/part-of: shop
---
apiVersion: v1
kind: Service
metadata:
  name: web-published
  labels:
    app.kubernetes.io/name: web-published
    app.kubernetes.io/part-of: shop
spec:
  ports:
    - name: tcp-80
      port: 80
      protocol: TCP
      targetPort: 80
  selector:
    app.kubernetes.io/name: web
    app.kubernetes.io/part-of: shop
  type: NodePort
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels:
    app.kubernetes.io/name: web
    app.kubernetes.io/part-of: shop
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: web
      app.kubernetes.io/part-of: shop
  template:
    metadata:
      labels:
        app.kubernetes.io/name: web
        app.kubernetes.io/part-of: shop
        network.ddsctl/back: "true"
        network.ddsctl/front: "true"
    spec:
      automountServiceAccountToken: false
      containers:
        - name: web
          image: acme/web:1
          args:
            - serve
            - --greeting=$$(HELLO) $HOME
          env:
            - name: EMPTY
            - name: SHARD
              value: shop-cache-1
            - name: STORE
              value: redis://cache:6379
          imagePullPolicy: IfNotPresent
          ports:
            - name: tcp-80
              containerPort: 80
              protocol: TCP
            - name: udp-9000
              containerPort: 9000
              protocol: UDP
          readinessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - test -f /run/ok
            failureThreshold: 4
            periodSeconds: 3
            timeoutSeconds: 1
          resources:
            limits:
              cpu: 500m
              memory: 64Mi
            requests:
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              add:
                - NET_BIND_SERVICE
              drop:
                - ALL
            readOnlyRootFilesystem: true
            runAsGroup: 1001
            runAsUser: 1000
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - name: web-file-0
              mountPath: /etc/motd
              readOnly: true
              subPath: motd.txt
            - name: web-bind-1
              mountPath: /assets
            - name: shared
              mountPath: /shared
            - name: web-volume-3
              mountPath: /scratch
            - name: web-memory-0
              mountPath: /run
            - name: web-shm
              mountPath: /dev/shm
            - name: web-config-0
              mountPath: /etc/web.conf
              readOnly: true
              subPath: content
            - name: web-secret-0
              mountPath: /run/secrets/token
              readOnly: true
              subPath: content
        - name: probe
          image: acme/probe
          imagePullPolicy: IfNotPresent
          securityContext:
            seccompProfile:
              type: RuntimeDefault
      enableServiceLinks: false
      hostAliases:
        - hostnames:
            - elsewhere
          ip: 10.1.2.3
      securityContext:
        sysctls:
          - name: net.core.somaxconn
            value: "1024"
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 3
      volumes:
        - name: web-file-0
          configMap:
            name: web-file-0
        - name: web-bind-1
          emptyDir: {}
        - name: shared
          persistentVolumeClaim:
            claimName: shared
        - name: web-volume-3
          emptyDir: {}
        - name: web-memory-0
          emptyDir:
            medium: Memory
            sizeLimit: 8Mi
        - name: web-shm
          emptyDir:
            medium: Memory
            sizeLimit: 16Mi
        - name: web-config-0
          configMap:
            name: web-conf
            defaultMode: 288
        - name: web-secret-0
          secret:
            secretName: token
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache
  labels:
    app.kubernetes.io/name: cache
    app.kubernetes.io/part-of: shop
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: cache
      app.kubernetes.io/part-of: shop
  serviceName: cache
  template:
    metadata:
      labels:
        app.kubernetes.io/name: cache
        app.kubernetes.io/part-of: shop
        network.ddsctl/back: "true"
    spec:
      automountServiceAccountToken: false
      containers:
        - name: cache
          image: redis:7
          imagePullPolicy: IfNotPresent
          ports:
            - name: tcp-6379
              containerPort: 6379
              protocol: TCP
          readinessProbe:
            exec:
              command:
                - redis-cli
                - ping
            periodSeconds: 2
            timeoutSeconds: 30
          securityContext:
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - name: data
              mountPath: /data
      enableServiceLinks: false
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        labels:
          app.kubernetes.io/name: data
          app.kubernetes.io/part-of: shop
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
---
apiVersion: batch/v1
kind: Job
metadata:
  name: log-keeper
  labels:
    app.kubernetes.io/name: log-keeper
    app.kubernetes.io/part-of: shop
spec:
  completions: 1
  parallelism: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: log-keeper
        app.kubernetes.io/part-of: shop
        network.ddsctl/back: "true"
    spec:
      automountServiceAccountToken: false
      containers:
        - name: log-keeper
          image: shop-log_keeper
          imagePullPolicy: Never
          securityContext:
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - name: fast
              mountPath: /fast
      dnsConfig:
        options:
          - name: ndots
            value: "1"
      enableServiceLinks: false
      restartPolicy: OnFailure
      volumes:
        - name: fast
          emptyDir:
            medium: Memory
            sizeLimit: 4Mi
---
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  labels:
    app.kubernetes.io/name: migrate
    app.kubernetes.io/part-of: shop
spec:
  completions: 1
  parallelism: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: migrate
        app.kubernetes.io/part-of: shop
        network.ddsctl/back: "true"
    spec:
      automountServiceAccountToken: false
      containers:
        - name: migrate
          image: acme/migrate
          imagePullPolicy: IfNotPresent
          securityContext:
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - name: shared
              mountPath: /shared
      enableServiceLinks: false
      restartPolicy: OnFailure
      volumes:
        - name: shared
          persistentVolumeClaim:
            claimName: shared
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: cache
  labels:
    app.kubernetes.io/name: cache
    app.kubernetes.io/part-of: shop
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/part-of: shop
              network.ddsctl/back: "true"
  podSelector:
    matchLabels:
      app.kubernetes.io/name: cache
      app.kubernetes.io/part-of: shop
  policyTypes:
    - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: log-keeper
  labels:
    app.kubernetes.io/name: log-keeper
    app.kubernetes.io/part-of: shop
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/part-of: shop
              network.ddsctl/back: "true"
  podSelector:
    matchLabels:
      app.kubernetes.io/name: log-keeper
      app.kubernetes.io/part-of: shop
  policyTypes:
    - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: migrate
  labels:
    app.kubernetes.io/name: migrate
    app.kubernetes.io/part-of: shop
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/part-of: shop
              network.ddsctl/back: "true"
  podSelector:
    matchLabels:
      app.kubernetes.io/name: migrate
      app.kubernetes.io/part-of: shop
  policyTypes:
    - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: web
  labels:
    app.kubernetes.io/name: web
    app.kubernetes.io/part-of: shop
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/part-of: shop
              network.ddsctl/back: "true"
        - podSelector:
            matchLabels:
              app.kubernetes.io/part-of: shop
              network.ddsctl/front: "true"
    - ports:
        - port: 80
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: web
      app.kubernetes.io/part-of: shop
  policyTypes:
    - Ingress

# shop, exported with `ddsctl lab export --format kubernetes`.
#
# To use it:
# - use a cluster whose network plugin enforces NetworkPolicies; otherwise, every Pod can reach the lab
# - web: its ports for all addresses are open on every machine; `kubectl get service web-published` lists them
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
data:
  content: |
    listen 80;
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/name: web-conf
    app.kubernetes.io/part-of: shop
  name: web-conf
---
apiVersion: v1
data:
  motd.txt: |
    welcome
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/name: web-file-0
    app.kubernetes.io/part-of: shop
  name: web-file-0
---
apiVersion: v1
data:
  content: YSB0b2tlbgo=
kind: Secret
metadata:
  labels:
    app.kubernetes.io/name: token
    app.kubernetes.io/part-of: shop
  name: token
type: Opaque
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  labels:
    app.kubernetes.io/name: shared
    app.kubernetes.io/part-of: shop
  name: shared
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
  labels:
    app.kubernetes.io/name: cache
    app.kubernetes.io/part-of: shop
  name: cache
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
  labels:
    app.kubernetes.io/name: log-keeper
    app.kubernetes.io/part-of: shop
  name: log-keeper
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
  labels:
    app.kubernetes.io/name: migrate
    app.kubernetes.io/part-of: shop
  name: migrate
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
  labels:
    app.kubernetes.io/name: probe
    app.kubernetes.io/part-of: shop
  name: probe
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
  labels:
    app.kubernetes.io/name: store
    app.kubernetes.io/part-of: shop
  name: store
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
  labels:
    app.kubernetes.io/name: web
    app.kubernetes.io/part-of: shop
  name: web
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
  labels:
    app.kubernetes.io/name: web-published
    app.kubernetes.io/part-of: shop
  name: web-published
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
  labels:
    app.kubernetes.io/name: web
    app.kubernetes.io/part-of: shop
  name: web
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
        - args:
            - serve
            - --greeting=$$(HELLO) $HOME
          env:
            - name: EMPTY
            - name: SHARD
              value: shop-cache-1
            - name: STORE
              value: redis://cache:6379
          image: acme/web:1
          imagePullPolicy: IfNotPresent
          name: web
          ports:
            - containerPort: 80
              name: tcp-80
              protocol: TCP
            - containerPort: 9000
              name: udp-9000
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
            - mountPath: /etc/motd
              name: web-file-0
              readOnly: true
              subPath: motd.txt
            - mountPath: /assets
              name: web-bind-1
            - mountPath: /shared
              name: shared
            - mountPath: /scratch
              name: web-volume-3
            - mountPath: /run
              name: web-memory-0
            - mountPath: /dev/shm
              name: web-shm
            - mountPath: /etc/web.conf
              name: web-config-0
              readOnly: true
              subPath: content
            - mountPath: /run/secrets/token
              name: web-secret-0
              readOnly: true
              subPath: content
        - image: acme/probe
          imagePullPolicy: IfNotPresent
          name: probe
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
        - configMap:
            name: web-file-0
          name: web-file-0
        - emptyDir: {}
          name: web-bind-1
        - name: shared
          persistentVolumeClaim:
            claimName: shared
        - emptyDir: {}
          name: web-volume-3
        - emptyDir:
            medium: Memory
            sizeLimit: 8Mi
          name: web-memory-0
        - emptyDir:
            medium: Memory
            sizeLimit: 16Mi
          name: web-shm
        - configMap:
            defaultMode: 288
            name: web-conf
          name: web-config-0
        - name: web-secret-0
          secret:
            secretName: token
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/name: cache
    app.kubernetes.io/part-of: shop
  name: cache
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
        - image: redis:7
          imagePullPolicy: IfNotPresent
          name: cache
          ports:
            - containerPort: 6379
              name: tcp-6379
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
            - mountPath: /data
              name: data
      enableServiceLinks: false
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        labels:
          app.kubernetes.io/name: data
          app.kubernetes.io/part-of: shop
        name: data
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
  labels:
    app.kubernetes.io/name: log-keeper
    app.kubernetes.io/part-of: shop
  name: log-keeper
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
        - image: shop-log_keeper
          imagePullPolicy: Never
          name: log-keeper
          securityContext:
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - mountPath: /fast
              name: fast
      dnsConfig:
        options:
          - name: ndots
            value: "1"
      enableServiceLinks: false
      restartPolicy: OnFailure
      volumes:
        - emptyDir:
            medium: Memory
            sizeLimit: 4Mi
          name: fast
---
apiVersion: batch/v1
kind: Job
metadata:
  labels:
    app.kubernetes.io/name: migrate
    app.kubernetes.io/part-of: shop
  name: migrate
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
        - image: acme/migrate
          imagePullPolicy: IfNotPresent
          name: migrate
          securityContext:
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - mountPath: /shared
              name: shared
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
  labels:
    app.kubernetes.io/name: cache
    app.kubernetes.io/part-of: shop
  name: cache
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
  labels:
    app.kubernetes.io/name: log-keeper
    app.kubernetes.io/part-of: shop
  name: log-keeper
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
  labels:
    app.kubernetes.io/name: migrate
    app.kubernetes.io/part-of: shop
  name: migrate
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
  labels:
    app.kubernetes.io/name: web
    app.kubernetes.io/part-of: shop
  name: web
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

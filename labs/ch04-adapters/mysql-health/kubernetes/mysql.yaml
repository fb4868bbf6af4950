# The database and its adapter, in one Pod. The Pod is ready only while both containers are.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mysql}
spec:
  selector:
    matchLabels: {app: mysql}
  template:
    metadata:
      labels: {app: mysql}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: mysql
          image: ddsctl/mariadb
          imagePullPolicy: Never
          env:
            - {name: MARIADB_DATABASE, value: shop}
            - {name: MARIADB_USER, value: app}
            - {name: MARIADB_PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: password}}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/mysql}
            - {name: scripts, mountPath: /etc/mysql/init.sql, subPath: shop.sql}
            - {name: scripts, mountPath: /etc/lab/lock.sh, subPath: lock.sh}
            - {name: tmp, mountPath: /tmp}
          # A failed liveness probe restarts the container. That is no cure for a lock or a full disk, so this check is shallow.
          startupProbe: {tcpSocket: {port: 3306}, periodSeconds: 2, failureThreshold: 150}
          livenessProbe: {exec: {command: [mariadb-admin, --user=root, ping]}, timeoutSeconds: 5}
          resources: {requests: {cpu: 50m}, limits: {memory: 512Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
        # The adapter. It reaches the database on localhost, and turns health.sql into a page that Kubernetes can probe.
        - name: health
          image: ddsctl/node
          imagePullPolicy: Never
          args: [node, mysql-health, --dsn, "app:$(PASSWORD)@tcp(127.0.0.1:3306)/shop", --statements, /etc/lab/health.sql]
          env:
            - {name: PASSWORD, valueFrom: {secretKeyRef: {name: mysql, key: password}}}
          volumeMounts: [{name: health, mountPath: /etc/lab}]
          # The deep check decides whether the database gets new connections.
          readinessProbe:
            httpGet: {path: /healthz, port: 8080}
            periodSeconds: 2
            failureThreshold: 3
          livenessProbe: {httpGet: {path: /livez, port: 8080}, timeoutSeconds: 5}
          resources: {requests: {cpu: 50m}, limits: {memory: 64Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      volumes:
        - {name: scripts, configMap: {name: mysql}}
        - {name: health, configMap: {name: health}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: mysql}
spec:
  selector: {app: mysql}
  ports: [{port: 3306}]

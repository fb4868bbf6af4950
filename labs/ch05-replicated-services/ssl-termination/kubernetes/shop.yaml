# TLS ends in these Pods, and only they can read the private key.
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
        fsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: nginx
          image: ddsctl/nginx
          imagePullPolicy: Never
          volumeMounts:
            - {name: config, mountPath: /etc/nginx/conf.d}
            - {name: certificate, mountPath: /tls}
            - {name: tmp, mountPath: /tmp}
          readinessProbe: {tcpSocket: {port: 8443}, periodSeconds: 2}
          lifecycle:
            preStop: {sleep: {seconds: 5}} # keeps serving until the Service has stopped sending requests
          resources: {requests: {cpu: 50m}, limits: {memory: 64Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      volumes:
        # A private key does not belong among the manifests: create this Secret with `kubectl create secret tls`.
        - name: certificate
          secret:
            secretName: shop
            defaultMode: 0440
            items: [{key: tls.crt, path: server.pem}, {key: tls.key, path: server-key.pem}]
        - {name: config, configMap: {name: nginx}}
        - {name: tmp, emptyDir: {}}
---
# To serve users outside the cluster, this Service alone would get the type LoadBalancer.
apiVersion: v1
kind: Service
metadata: {name: shop}
spec:
  selector: {app: shop}
  ports: [{port: 443, targetPort: 8443}]

# The application that calls the service, and its ambassador, in one Pod.
apiVersion: apps/v1
kind: Deployment
metadata: {name: frontend}
spec:
  selector:
    matchLabels: {app: frontend}
  template:
    metadata:
      labels: {app: frontend}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        # The ambassador, which splits the requests as experiment.conf says. With restartPolicy Always, it is a sidecar:
        # it starts before the application, and stops after it.
        - name: nginx
          restartPolicy: Always
          image: ddsctl/nginx
          imagePullPolicy: Never
          volumeMounts:
            - {name: experiment, mountPath: /etc/nginx/conf.d}
            - {name: tmp, mountPath: /tmp}
          startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, failureThreshold: 30}
          resources: {requests: {cpu: 50m}, limits: {memory: 64Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      containers:
        # You play the application here, with curl. It knows only localhost:8080, and nothing about the experiment.
        - name: frontend
          image: ddsctl/tools
          imagePullPolicy: Never
          command: [sh, -c, "trap exit TERM; sleep infinity & wait"]
          resources: {requests: {cpu: 50m}, limits: {memory: 96Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
      volumes:
        - {name: experiment, configMap: {name: experiment}}
        - {name: tmp, emptyDir: {}}

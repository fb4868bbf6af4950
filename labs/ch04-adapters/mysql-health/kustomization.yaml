# The lab in Kubernetes: `kubectl apply -k FOLDER`. This file is here because a kustomization cannot read files above it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - kubernetes/mysql.yaml
  - kubernetes/client.yaml
# Each name gets a hash of the files as a suffix, so applying a changed file starts a rolling update.
configMapGenerator:
  - name: mysql
    files: [shop.sql, lock.sh]
  - name: health
    files: [health.sql]
secretGenerator:
  - name: mysql
    literals: [password=lab] # keep a real password out of this file, and out of Git

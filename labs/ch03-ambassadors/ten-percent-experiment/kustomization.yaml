# The lab in Kubernetes: `kubectl apply -k FOLDER`. This file is here because a kustomization cannot read files above it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - kubernetes/web.yaml
  - kubernetes/frontend.yaml
# Each name gets a hash of the files as a suffix, so applying a changed file starts a rolling update.
configMapGenerator:
  - name: experiment
    files: [default.conf=experiment.conf]

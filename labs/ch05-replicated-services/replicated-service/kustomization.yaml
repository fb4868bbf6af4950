# The lab in Kubernetes: `kubectl apply -k FOLDER`. This file is here because a kustomization cannot read files above it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - kubernetes/dictionary.yaml
  - kubernetes/client.yaml

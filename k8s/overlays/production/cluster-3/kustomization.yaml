# Rendered from k8s/chart by `make manifests`.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - cluster.yaml
  - network-policies.yaml
  - nodes.yaml
  - updater-rights.yaml
configMapGenerator:
  - { name: silo, namespace: vaultgrid-cluster-3, files: [silo.json] }

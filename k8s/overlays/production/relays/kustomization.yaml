# Rendered from k8s/chart by `make manifests`.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - network-policies.yaml
  - relay.yaml
  - service.yaml
  - updater-rights.yaml
  - updater.yaml
configMapGenerator:
  - { name: relay, namespace: vaultgrid-relays, files: [relay.json] }

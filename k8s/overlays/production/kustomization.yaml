# Rendered from k8s/chart by `make manifests`.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - cluster-1
  - cluster-2
  - cluster-3
  - relays
# Not kept/: `kubectl delete -k` must leave the namespaces and the claims.

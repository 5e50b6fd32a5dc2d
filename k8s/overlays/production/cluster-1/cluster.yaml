# Rendered from k8s/chart by `make manifests`.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: nodes
  namespace: vaultgrid-cluster-1
spec:
  # Not maxUnavailable, which overlooks a StatefulSet whose only pod is missing.
  minAvailable: 2
  selector:
    matchLabels: { app.kubernetes.io/name: vault-node }
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: vault-node
  namespace: vaultgrid-cluster-1
automountServiceAccountToken: false
---
# Names for the pods. Silos find each other in their database, by address.
apiVersion: v1
kind: Service
metadata:
  name: nodes
  namespace: vaultgrid-cluster-1
spec:
  clusterIP: None
  selector: { app.kubernetes.io/name: vault-node }
  ports:
    - { name: silo, port: 11111, targetPort: silo }
    - { name: gateway, port: 30000, targetPort: gateway }

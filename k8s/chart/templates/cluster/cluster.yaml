{{- if eq .Values.part "workloads" }}
{{- range $cluster := untilStep (int .Values.firstCluster) (add .Values.firstCluster .Values.clusters | int) 1 }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: vault-node
  namespace: vaultgrid-cluster-{{ $cluster }}
automountServiceAccountToken: false
---
# Names for the pods. Silos find each other in their database, by address.
apiVersion: v1
kind: Service
metadata:
  name: nodes
  namespace: vaultgrid-cluster-{{ $cluster }}
spec:
  clusterIP: None
  selector: { app.kubernetes.io/name: vault-node }
  ports:
    - { name: silo, port: 11111, targetPort: silo }
    - { name: gateway, port: 30000, targetPort: gateway }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: nodes
  namespace: vaultgrid-cluster-{{ $cluster }}
spec:
  # Not maxUnavailable, which overlooks a StatefulSet whose only pod is missing.
  minAvailable: {{ sub $.Values.nodesPerCluster 1 }}
  selector:
    matchLabels: { app.kubernetes.io/name: vault-node }
{{- end }}
{{- end }}

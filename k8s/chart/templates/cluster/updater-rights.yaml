{{- if eq .Values.part "workloads" }}
{{- range $cluster := untilStep (int .Values.firstCluster) (add .Values.firstCluster .Values.clusters | int) 1 }}
---
# The admission policy vaultgrid-updater narrows `patch` to the silo's image.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: updater
  namespace: vaultgrid-cluster-{{ $cluster }}
rules:
  - { apiGroups: [""], resources: [pods], verbs: [get, list, patch] }
  - { apiGroups: [""], resources: [pods/eviction], verbs: [create] }
  - { apiGroups: [apps], resources: [statefulsets], verbs: [list] }
  # The StatefulSet of 0.2.0, whose volumes the nodes take over.
  - { apiGroups: [apps], resources: [statefulsets/scale], resourceNames: [node], verbs: [patch] }
  - { apiGroups: [apps], resources: [statefulsets], resourceNames: [node], verbs: [delete] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: updater
  namespace: vaultgrid-cluster-{{ $cluster }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: updater }
subjects: [{ kind: ServiceAccount, name: updater, namespace: vaultgrid-relays }]
{{- end }}
{{- end }}

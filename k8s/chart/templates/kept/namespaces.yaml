{{- if eq .Values.part "kept" }}
apiVersion: v1
kind: Namespace
metadata:
  name: vaultgrid-relays
  labels:
    vaultgrid.io/part: relays
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
{{- range $cluster := untilStep (int .Values.firstCluster) (add .Values.firstCluster .Values.clusters | int) 1 }}
---
apiVersion: v1
kind: Namespace
metadata:
  name: vaultgrid-cluster-{{ $cluster }}
  labels:
    vaultgrid.io/part: silos
    vaultgrid.io/cluster: "{{ $cluster }}"
    vaultgrid.io/hosts: {{ $.Values.hosts }}
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
{{- range $node := untilStep 1 (add1 $.Values.nodesPerCluster | int) 1 }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: store-node-{{ $node }}
  namespace: vaultgrid-cluster-{{ $cluster }}
spec:
  accessModes: [ReadWriteOncePod]
  {{- with $.Values.store.storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests: { storage: {{ include "vaultgrid.storeSize" $ }} }
{{- end }}
{{- end }}
{{- end }}

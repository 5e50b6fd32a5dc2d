{{- if and .Values.exchange.enabled (eq .Values.part "kept") }}
apiVersion: v1
kind: Namespace
metadata:
  name: vaultgrid-exchange
  labels:
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: ledger
  namespace: vaultgrid-exchange
spec:
  accessModes: [ReadWriteOncePod]
  {{- with .Values.store.storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests: { storage: {{ .Values.exchange.ledgerSize }} }
{{- end }}

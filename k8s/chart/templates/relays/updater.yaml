{{- if eq .Values.part "workloads" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: updater
  namespace: vaultgrid-relays
data:
  {{- include "vaultgrid.updaterFiles" . | nindent 2 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: updater
  namespace: vaultgrid-relays
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/name: updater }
  template:
    metadata:
      labels:
        app.kubernetes.io/name: updater
        vaultgrid.io/part: updater
      annotations:
        checksum/files: {{ include "vaultgrid.updaterFiles" . | sha256sum }}
    spec:
      {{- include "vaultgrid.updater" (list . "run") | nindent 6 }}
{{- end }}

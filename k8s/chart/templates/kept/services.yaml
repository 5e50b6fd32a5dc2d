{{- if eq .Values.part "kept" }}
{{- range $name := list "platform" "dpk" "backend" "screener" }}
{{- with get $.Values $name }}
{{- if .enabled }}
---
apiVersion: v1
kind: Namespace
metadata:
  name: vaultgrid-{{ $name }}
  labels:
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}
  namespace: vaultgrid-{{ $name }}
spec:
  accessModes: [ReadWriteOncePod]
  {{- with $.Values.store.storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests: { storage: {{ .size }} }
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- if eq .Values.part "workloads" }}
{{- range $cluster := untilStep (int .Values.firstCluster) (add .Values.firstCluster .Values.clusters | int) 1 }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: silo
  namespace: vaultgrid-cluster-{{ $cluster }}
data:
  silo.json: |
    {{- include "vaultgrid.settings" (list $ "silo") | nindent 4 }}
  {{- with $.Values.silo.webhookAuthorities }}
  webhook-authorities.pem: {{ quote . }}
  {{- end }}
{{- end }}
{{- end }}

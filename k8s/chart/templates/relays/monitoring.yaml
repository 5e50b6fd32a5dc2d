{{- if and (eq .Values.part "workloads") .Values.monitoring.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: vaultgrid
  namespace: vaultgrid-relays
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  namespaceSelector:
    matchNames:
      - vaultgrid-relays
      {{- range untilStep 1 (add1 .Values.clusters | int) 1 }}
      - vaultgrid-cluster-{{ . }}
      {{- end }}
  selector:
    matchExpressions: [{ key: vaultgrid.io/part, operator: In, values: [silo, relay] }]
  podMetricsEndpoints:
    - port: metrics
      # The alert rules know the job by this name.
      relabelings: [{ action: replace, targetLabel: job, replacement: vaultgrid }]
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: vaultgrid
  namespace: vaultgrid-relays
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  {{- .Files.Get "files/alerts.yaml" | trim | nindent 2 }}
{{- end }}

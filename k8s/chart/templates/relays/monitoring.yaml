{{- if and (eq .Values.part "workloads") .Values.monitoring.enabled }}
{{- $own := list }}
{{- if .Values.platform.enabled }}{{ $own = append $own (dict "name" "platform" "rules" "remote") }}{{ end }}
{{- if .Values.dpk.enabled }}{{ $own = append $own (dict "name" "dpk" "rules" "dpk") }}{{ end }}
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
      {{- range untilStep (int .Values.firstCluster) (add .Values.firstCluster .Values.clusters | int) 1 }}
      - vaultgrid-cluster-{{ . }}
      {{- end }}
      {{- range $own }}
      - vaultgrid-{{ .name }}
      {{- end }}
  selector:
    matchExpressions: [{ key: vaultgrid.io/part, operator: In, values: [silo, relay, platform, dpk-manager] }]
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
{{- range $own }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: vaultgrid-{{ .rules }}
  namespace: vaultgrid-relays
  labels: {{ toJson $.Values.monitoring.labels }}
spec:
  {{- $.Files.Get (printf "files/%s-alerts.yaml" .rules) | trim | nindent 2 }}
{{- end }}
{{- end }}

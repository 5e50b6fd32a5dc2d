{{- if and .Values.platform.enabled (eq .Values.part "workloads") }}
{{ include "vaultgrid.denyAll" "vaultgrid-platform" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: platform
  namespace: vaultgrid-platform
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: platform }
  policyTypes: [Ingress, Egress]
  ingress:
    # From anywhere: the tunnel says who calls.
    - ports: [{ protocol: TCP, port: 7450 }]
    - from: [{{ include "vaultgrid.neighbour" "monitoring" }}]
      ports: [{ protocol: TCP, port: 9464 }]
  egress:
    {{- include "vaultgrid.toChains" . | nindent 4 }}
    {{- range .Values.platform.egress }}
    - {{ toJson . }}
    {{- end }}
{{- end }}

{{- if and .Values.screener.enabled (eq .Values.part "workloads") }}
{{ include "vaultgrid.denyAll" "vaultgrid-screener" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: screener
  namespace: vaultgrid-screener
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: screener }
  policyTypes: [Ingress, Egress]
  ingress: []
  egress:
    - to: [{{ include "vaultgrid.peer" "relay" }}]
      ports: [{ protocol: TCP, port: 8443 }]
    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
      ports: [{ protocol: UDP, port: 53 }, { protocol: TCP, port: 53 }]
    {{- range .Values.screener.egress }}
    - {{ toJson . }}
    {{- end }}
{{- end }}

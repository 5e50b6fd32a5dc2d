{{- if and .Values.backend.enabled (eq .Values.part "workloads") }}
{{ include "vaultgrid.denyAll" "vaultgrid-backend" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: backend
  namespace: vaultgrid-backend
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: backend }
  policyTypes: [Ingress, Egress]
  ingress: {{ toJson .Values.backend.ingress }}
  egress:
    - to: [{{ include "vaultgrid.peer" "relay" }}]
      ports: [{ protocol: TCP, port: 8443 }]
    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
      ports: [{ protocol: UDP, port: 53 }, { protocol: TCP, port: 53 }]
    {{- range .Values.backend.egress }}
    - {{ toJson . }}
    {{- end }}
{{- end }}

{{- if and .Values.dpk.enabled (eq .Values.part "workloads") }}
{{ include "vaultgrid.denyAll" "vaultgrid-dpk" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: manager
  namespace: vaultgrid-dpk
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: dpk-manager }
  policyTypes: [Ingress, Egress]
  ingress:
    # From anywhere: a device shows its token.
    - ports: [{ protocol: TCP, port: 7460 }]
    - from: [{{ include "vaultgrid.peer" "relay" }}]
      ports: [{ protocol: TCP, port: 7465 }]
    - from: [{{ include "vaultgrid.neighbour" "monitoring" }}]
      ports: [{ protocol: TCP, port: 9464 }]
  egress:
    - to: [{{ include "vaultgrid.peer" "relay" }}]
      ports: [{ protocol: TCP, port: 8443 }]
    {{- include "vaultgrid.toChains" . | nindent 4 }}
    {{- range .Values.dpk.egress }}
    - {{ toJson . }}
    {{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: relay-to-dpk
  namespace: vaultgrid-relays
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: relay }
  policyTypes: [Egress]
  egress:
    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: vaultgrid-dpk } }, podSelector: { matchLabels: { vaultgrid.io/part: dpk-manager } } }]
      ports: [{ protocol: TCP, port: 7465 }]
{{- end }}

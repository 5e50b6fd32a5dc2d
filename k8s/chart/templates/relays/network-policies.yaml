{{- if eq .Values.part "workloads" }}
{{ include "vaultgrid.denyAll" "vaultgrid-relays" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: relay
  namespace: vaultgrid-relays
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: relay }
  policyTypes: [Ingress, Egress]
  ingress:
    # From anywhere: mutual TLS says who calls.
    - ports: [{ protocol: TCP, port: 8443 }]
    - from: [{{ include "vaultgrid.neighbour" "monitoring" }}]
      ports: [{ protocol: TCP, port: 9464 }]
  egress:
    - to: [{{ include "vaultgrid.peer" "silo" }}]
      ports: [{ protocol: TCP, port: 30000 }]
    {{- include "vaultgrid.toDatabase" . | nindent 4 }}
    {{- include "vaultgrid.toCollector" . | nindent 4 }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: updater
  namespace: vaultgrid-relays
spec:
  podSelector:
    matchLabels: { vaultgrid.io/part: updater }
  policyTypes: [Egress]
  egress:
    # The API server, which no selector can name.
    - ports: [{ protocol: TCP, port: 443 }, { protocol: TCP, port: 6443 }, { protocol: TCP, port: 8443 }]
{{- end }}

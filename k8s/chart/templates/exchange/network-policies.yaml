{{- if and .Values.exchange.enabled (eq .Values.part "workloads") }}
{{- $exchange := "{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: vaultgrid-exchange } }, podSelector: { matchLabels: { vaultgrid.io/part: exchange } } }" }}
{{ include "vaultgrid.denyAll" "vaultgrid-exchange" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: exchange
  namespace: vaultgrid-exchange
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: exchange }
  policyTypes: [Ingress, Egress]
  ingress:
    # The exchange's front end, and the silos' webhooks.
    - from: [{{ include "vaultgrid.neighbour" "front-end" }}, {{ include "vaultgrid.peer" "silo" }}]
      ports: [{ protocol: TCP, port: 8443 }]
  egress:
    - to: [{{ include "vaultgrid.peer" "relay" }}]
      ports: [{ protocol: TCP, port: 8443 }]
    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
      ports: [{ protocol: UDP, port: 53 }, { protocol: TCP, port: 53 }]
{{- range $cluster := untilStep (int .Values.firstCluster) (add .Values.firstCluster .Values.clusters | int) 1 }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: webhooks-to-exchange
  namespace: vaultgrid-cluster-{{ $cluster }}
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: vault-node }
  policyTypes: [Egress]
  egress:
    - to: [{{ $exchange }}]
      ports: [{ protocol: TCP, port: 8443 }]
{{- end }}
{{- end }}

{{- if eq .Values.part "workloads" }}
{{- range $cluster := untilStep (int .Values.firstCluster) (add .Values.firstCluster .Values.clusters | int) 1 }}
---
{{ include "vaultgrid.denyAll" (printf "vaultgrid-cluster-%d" $cluster) }}
---
# All silos of a grid are one trust boundary. Only relays and named grain clients reach the gateway.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: silos
  namespace: vaultgrid-cluster-{{ $cluster }}
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: vault-node }
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{{ include "vaultgrid.peer" "silo" }}]
      ports: [{ protocol: TCP, port: 11111 }, { protocol: TCP, port: 30000 }]
    - from: [{{ include "vaultgrid.peer" "relay" }}]
      ports: [{ protocol: TCP, port: 30000 }]
    {{- range $.Values.networkPolicy.grainClients }}
    - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: {{ quote .namespace }} } }, podSelector: { matchLabels: {{ toJson .podLabels }} } }]
      ports: [{ protocol: TCP, port: 30000 }]
    {{- end }}
    - from: [{{ include "vaultgrid.neighbour" "monitoring" }}]
      ports: [{ protocol: TCP, port: 9464 }]
  egress:
    - to: [{{ include "vaultgrid.peer" "silo" }}]
      ports: [{ protocol: TCP, port: 11111 }, { protocol: TCP, port: 30000 }]
    # The wallet's nodes: of EVM chains, and of Bitcoin.
    - to: [{{ include "vaultgrid.neighbour" "chains" }}]
      ports: [{ protocol: TCP, port: 8545 }, { protocol: TCP, port: 8332 }]
    {{- include "vaultgrid.toDatabase" $ | nindent 4 }}
    {{- include "vaultgrid.toCollector" $ | nindent 4 }}
    {{- range $.Values.sites }}
    - to:
        {{- range .cidrs }}
        - ipBlock: { cidr: {{ quote . }} }
        {{- end }}
      ports: [{ protocol: TCP, port: {{ include "vaultgrid.portOf" .address }} }]
    {{- end }}
    {{- range $.Values.networkPolicy.siloEgress }}
    - {{ toJson . }}
    {{- end }}
{{- range $number := untilStep 1 (add1 $.Values.nodesPerCluster | int) 1 }}
{{- $enclave := (include "vaultgrid.node" (list $ $cluster $number) | fromJson).enclave }}
{{- if and (eq $enclave.adapter "pkcs11") $enclave.pkcs11.endpoints }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: hsm-{{ $number }}
  namespace: vaultgrid-cluster-{{ $cluster }}
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: vault-node, vaultgrid.io/node: "{{ $number }}" }
  policyTypes: [Egress]
  egress:
    {{- range $enclave.pkcs11.endpoints }}
    - to: [{ ipBlock: { cidr: {{ quote .cidr }} } }]
      ports: [{ protocol: TCP, port: {{ int .port }} }]
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

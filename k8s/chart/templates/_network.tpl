{{/* A peer in the grid is named by its namespace and its own label: either alone would let more in. */}}
{{- define "vaultgrid.peer" -}}
{ namespaceSelector: { matchLabels: { vaultgrid.io/part: {{ . }}s } }, podSelector: { matchLabels: { vaultgrid.io/part: {{ . }} } } }
{{- end }}

{{- define "vaultgrid.neighbour" -}}
{ namespaceSelector: { matchLabels: { vaultgrid.io/part: {{ . }} } } }
{{- end }}

{{/* Egress to the database, and to the name servers that know where it is. */}}
{{- define "vaultgrid.toDatabase" -}}
- to:
    - {{ include "vaultgrid.neighbour" "database" }}
    {{- range .Values.database.cidrs }}
    - ipBlock: { cidr: {{ quote . }} }
    {{- end }}
  ports: [{ protocol: TCP, port: {{ .Values.database.port }} }]
- to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
  ports: [{ protocol: UDP, port: 53 }, { protocol: TCP, port: 53 }]
{{- end }}

{{/* The port of a URL. */}}
{{- define "vaultgrid.portOf" -}}
{{ regexFind ":[0-9]+$" (urlParse .).host | trimPrefix ":" | default (ternary 443 80 (hasPrefix "https" .)) }}
{{- end }}

{{- define "vaultgrid.toCollector" -}}
{{- with .Values.monitoring.collector -}}
- to: [{{ include "vaultgrid.neighbour" "monitoring" }}]
  ports: [{ protocol: TCP, port: {{ include "vaultgrid.portOf" . }} }]
{{- end }}
{{- end }}

{{/* The policy that the others make exceptions to, given its namespace. */}}
{{- define "vaultgrid.denyAll" -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: nothing
  namespace: {{ . }}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
{{- end }}

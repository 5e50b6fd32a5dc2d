{{/* The pod that runs a program's preflight with its settings and Secrets: (list $ PROGRAM USER) */}}
{{- define "vaultgrid.preflight" -}}
{{- $root := first . }}{{ $program := index . 1 -}}
restartPolicy: Never
automountServiceAccountToken: false
{{ include "vaultgrid.pod" $root }}
containers:
  - name: preflight
    {{- include "vaultgrid.image" (list $root $program) | nindent 4 }}
    args: [preflight, --config, /etc/vaultgrid/{{ $program }}.json]
    {{- include "vaultgrid.unprivileged" (last .) | nindent 4 }}
    resources:
      requests: { cpu: 50m, memory: 128Mi }
      limits: { memory: 512Mi }
    volumeMounts:
      {{- include "vaultgrid.serverMounts" (list $root $program) | nindent 6 }}
volumes:
  {{- include "vaultgrid.serverVolumes" (list $root $program) | nindent 2 }}
{{- end }}

{{/* Lets those pods reach the database while the test runs: (list $ NAMESPACE) */}}
{{- define "vaultgrid.preflightPolicy" -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: preflight
  namespace: {{ last . }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  podSelector:
    matchLabels: { app.kubernetes.io/name: preflight }
  policyTypes: [Egress]
  egress:
    {{- include "vaultgrid.toDatabase" (first .) | nindent 4 }}
{{- end }}

{{- if eq .Values.part "workloads" }}
{{ include "vaultgrid.preflightPolicy" (list . "vaultgrid-relays") }}
---
apiVersion: v1
kind: Pod
metadata:
  name: preflight-relay
  namespace: vaultgrid-relays
  labels: { app.kubernetes.io/name: preflight }
  annotations: { helm.sh/hook: test }
spec:
  {{- include "vaultgrid.preflight" (list . "relay" 10003) | nindent 2 }}
  {{- include "vaultgrid.placement" .Values.relay | indent 2 }}
{{- range $cluster := untilStep (int .Values.firstCluster) (add .Values.firstCluster .Values.clusters | int) 1 }}
---
{{ include "vaultgrid.preflightPolicy" (list $ (printf "vaultgrid-cluster-%d" $cluster)) }}
{{- range $number := untilStep 1 (add1 $.Values.nodesPerCluster | int) 1 }}
---
apiVersion: v1
kind: Pod
metadata:
  name: preflight-{{ $cluster }}-{{ $number }}
  namespace: vaultgrid-cluster-{{ $cluster }}
  labels: { app.kubernetes.io/name: preflight }
  annotations: { helm.sh/hook: test }
spec:
  {{- include "vaultgrid.preflight" (list $ "silo" 10002) | nindent 2 }}
  {{- include "vaultgrid.placement" (include "vaultgrid.node" (list $ $cluster $number) | fromJson) | indent 2 }}
  # On the node's host, whose clock it checks.
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: { app.kubernetes.io/name: vault-node, vaultgrid.io/node: "{{ $number }}" }
{{- end }}
{{- end }}
{{- end }}
